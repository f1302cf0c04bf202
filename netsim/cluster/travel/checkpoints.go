package travel

import (
	"runtime/metrics"
	"slices"
	"sort"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

const (
	// keepEvery is the number of events between checkpoints, before any is dropped.
	keepEvery = 4096
	// A seek leaves a checkpoint every nearEvery events, within nearEvents or nearTime of its
	// target. The newest nearCount of them stay.
	nearEvery  = 1024
	nearEvents = 2 * keepEvery
	nearTime   = 5 * time.Second
	nearCount  = 12
	// stepEvery is the distance between checkpoints just before a target event, for steps back.
	stepEvery = 256
	// restoreEvents is the number of events that take about as long as restoring a checkpoint.
	restoreEvents = 256

	// checkpointBytes limits the estimated memory of all checkpoints.
	checkpointBytes = 52 << 20
	// pinnedBytes estimates the memory that a checkpoint keeps alive beside its own: chunks of
	// messages, tables and executions that the original has left behind, and the old messages
	// that `resend` can repeat.
	pinnedBytes = 288 << 10
	// eventBytes estimates the growth of logs and history with each event.
	eventBytes = 48
)

// checkpoint is a clone directly after an event. It never moves, and has no plan, trace or
// notes. So it serves every future that shares the event.
type checkpoint struct {
	session     *cluster.Session
	fingerprint uint64 // of the original
	bytes       int    // estimate
	trail       *trail
}

// trail is the range of events that one cursor has computed. Its checkpoints share memory.
type trail struct{ from, to netsim.EventID }

func newTrail(event netsim.EventID) *trail { return &trail{event, event} }

// bytes estimates the lists of chunks that a clone copies once, when it continues.
func (t *trail) bytes() int { return int(t.from * 2 / 3) }

// reach estimates the last event whose entries a checkpoint keeps alive. It shares lists with its
// original, which continues to fill their spare capacity.
func (c *checkpoint) reach() netsim.EventID {
	return min(c.trail.to, c.session.Events()*5/4+16*keepEvery)
}

// store has the state of the checkpoints, apart from those that the futures hold.
type store struct {
	near   []*checkpoint // around the playhead in the current future, oldest first
	budget int           // in bytes
}

// latest returns the last checkpoint of a future for which ok is true, or nil.
func (r *Run) latest(f *Future, ok func(*cluster.Session) bool) (best *checkpoint) {
	for p, last := f.computed(), allEvents; p != nil && best == nil; p, last = p.parent, p.fork.Events {
		list := p.checkpoints
		if n := sort.Search(len(list), func(i int) bool { return list[i].session.Events() > last || !ok(list[i].session) }); n > 0 {
			best = list[n-1]
		}
	}
	if f == r.Current() {
		for _, c := range r.near {
			if (best == nil || c.session.Events() > best.session.Events()) && ok(c.session) {
				best = c
			}
		}
	}
	return best
}

// restore returns a cursor at a checkpoint, or at the start if from is nil or a wrong copy.
func (r *Run) restore(f *Future, from *checkpoint) *cursor {
	if from != nil {
		if s := from.session.Clone(); fingerprint(s) == from.fingerprint {
			c := r.newCursor(f, s)
			c.cloned = true
			return c
		}
		r.wrongClone(from.session.Events())
	}
	s, err := cluster.Open(r.code, &r.base, r.opt.Cluster)
	if err != nil {
		panic(err) // Open has succeeded with the same arguments
	}
	return r.newCursor(f, s)
}

// keep takes a checkpoint at a cursor if one is due. A replay has its own copy of all entries
// since its start. Its checkpoints would keep that copy alive, so they stay only for a while.
func (r *Run) keep(c *cursor, t *target) {
	if r.journalOnly() {
		return
	}
	event := c.session.Events()
	c.trail.to = event
	f := c.future.owner(event)
	regular := event%keepEvery == 0
	lasting := regular && (len(f.checkpoints) == 0 || f.checkpoints[len(f.checkpoints)-1].session.Events() < event)
	if !lasting {
		wanted := regular
		if r.seek != nil {
			wanted = event+nearEvents > t.Events || t.At.Sub(c.session.Now()) < nearTime
		}
		if c != r.head || !wanted {
			return
		}
		if known := r.latest(c.future, func(s *cluster.Session) bool { return s.Events() <= event }); known != nil && known.session.Events() == event {
			return
		}
	}
	c.copied = true
	before := allocated()
	cp := &checkpoint{session: r.timedClone(c.session), trail: c.trail}
	cp.bytes = int(allocated()-before) + pinnedBytes
	cp.fingerprint = fingerprint(c.session)
	cp.session.Follow(cp.session.Taken(), nil)
	switch {
	case r.journalOnly():
		return
	case lasting:
		f.checkpoints = append(f.checkpoints, cp)
	default:
		r.near = append(r.near, cp)
		tooLarge := func() bool { return len(r.near) > 1 && weight(r.near) > r.budget/8 }
		for len(r.near) > nearCount || tooLarge() {
			r.near = slices.Delete(r.near, 0, 1)
		}
	}
	r.thin()
}

// allocated returns the number of bytes that the program has allocated. Only a measurement can
// tell how much the Clone of a foreign machine copies. It affects the speed of seeks, not events.
func allocated() uint64 {
	sample := [1]metrics.Sample{{Name: "/gc/heap/allocs:bytes"}}
	metrics.Read(sample[:])
	return sample[0].Value.Uint64()
}

func weight(list []*checkpoint) (bytes int) {
	for i, c := range list {
		bytes += c.bytes
		if i == 0 || c.trail != list[i-1].trail {
			bytes += c.trail.bytes()
		}
	}
	return bytes
}

func distance(a, b netsim.EventID) netsim.EventID { return max(a, b) - min(a, b) }

// thin drops checkpoints until the others fit the budget.
func (r *Run) thin() {
	shared := map[*Future]netsim.EventID{} // the last event that each shares with the current future
	for f, last := r.Current().computed(), allEvents; f != nil; f, last = f.parent, f.fork.Events {
		shared[f] = last
	}
	for {
		own, foreign, largest := r.weigh(shared)
		switch {
		case largest != nil && foreign > r.budget/3:
			n := len(largest.checkpoints)
			largest.checkpoints = slices.Delete(largest.checkpoints, n-1, n)
		case own+min(foreign, r.budget*3/4) <= r.budget || !r.dropOne(shared):
			return
		}
	}
}

// weigh estimates the memory of the checkpoints themselves, and that of the logs and histories
// that they keep alive outside the current future. largest has the most of the latter.
func (r *Run) weigh(shared map[*Future]netsim.EventID) (own, foreign int, largest *Future) {
	own = weight(r.near)
	reach := map[*Future]netsim.EventID{} // the last event that checkpoints of descendants contain
	most := 0
	for _, f := range slices.Backward(r.futures) {
		own += weight(f.checkpoints)
		from, last := max(shared[f], f.fork.Events), reach[f]
		if n := len(f.checkpoints); n > 0 {
			newest := f.checkpoints[n-1]
			last = max(last, min(newest.reach(), f.end.Events))
			needed := newest.session.Events() <= shared[f] && (f.parent == nil || shared[f] == allEvents ||
				distance(newest.session.Events(), r.head.session.Events()) < nearCount*keepEvery)
			if bytes := int(last-min(from, last)) * eventBytes; bytes > most && !needed {
				most, largest = bytes, f
			}
		}
		if last > 0 {
			foreign += int(last-min(from, last)) * eventBytes
			reach[f.parent] = max(reach[f.parent], f.fork.Events)
		}
	}
	return own, foreign, largest
}

// dropOne drops the checkpoint that leaves the smallest gap. Gaps count more in the current
// future, and most at the playhead. It returns false if there is no checkpoint.
func (r *Run) dropOne(shared map[*Future]netsim.EventID) bool {
	var from *Future
	place, least := 0, allEvents
	for _, f := range r.futures {
		before, current := f.checkpointAtFork(), shared[f]
		for i, c := range f.checkpoints {
			gap := max(f.end.Events, c.session.Events()) + keepEvery - before
			if i+1 < len(f.checkpoints) {
				gap = f.checkpoints[i+1].session.Events() - before
			}
			if before = c.session.Events(); before <= current {
				gap *= 4
				if distance(before, r.head.session.Events()) < nearEvents {
					gap *= 1024
				}
			}
			if gap < least {
				from, place = f, i
				least = gap
			}
		}
	}
	if from != nil {
		from.checkpoints = slices.Delete(from.checkpoints, place, place+1)
	}
	return from != nil
}

// checkpointAtFork returns the event of the last checkpoint up to the fork of f, or 0.
func (f *Future) checkpointAtFork() netsim.EventID {
	for ; f.parent != nil; f = f.parent {
		for _, c := range slices.Backward(f.parent.checkpoints) {
			if c.session.Events() <= f.fork.Events {
				return c.session.Events()
			}
		}
	}
	return 0
}
