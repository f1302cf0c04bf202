package travel

import (
	"runtime/metrics"
	"slices"
	"sort"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

// There are two kinds of checkpoints. A lasting one is taken every keepEvery events, when a future is
// computed, and belongs to that future. A nearby one is taken by the playhead, mostly on the last part of
// a seek, so that the next step back is fast. All of them share one budget of memory. If they exceed it,
// trimCheckpoints drops some, and a seek then replays more events.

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
	bytes       int    // estimate of its own memory
	trail       *trail // of the cursor that took it
}

// trail is the range of events that one cursor has computed. Its checkpoints share memory.
type trail struct{ from, to netsim.EventID }

func newTrail(event netsim.EventID) *trail { return &trail{event, event} }

// bytes estimates the lists of chunks that a clone copies once, when it continues.
func (t *trail) bytes() int { return int(t.from * 2 / 3) }

// lastEventKeptAlive estimates the last event whose entries a checkpoint keeps from the garbage collector.
// It shares lists with its original, which continues to fill their spare capacity.
func (c *checkpoint) lastEventKeptAlive() netsim.EventID {
	return min(c.trail.to, c.session.Events()*5/4+16*keepEvery)
}

// store has the state of the checkpoints, apart from those that the futures hold.
type store struct {
	nearby []*checkpoint // around the playhead in the current future, oldest first
	budget int           // in bytes
}

// latestCheckpoint returns the last checkpoint of a future for which ok is true, or nil. ok must be
// true up to some event, and false from there on.
func (r *Run) latestCheckpoint(f *Future, ok func(*cluster.Session) bool) (best *checkpoint) {
	lastShared := allEvents // the checkpoints of an ancestor count only up to the fork
	for holder := f.nearestForked(); holder != nil && best == nil; holder = holder.parent {
		list := holder.checkpoints
		tooLate := func(i int) bool { return list[i].session.Events() > lastShared || !ok(list[i].session) }
		if n := sort.Search(len(list), tooLate); n > 0 {
			best = list[n-1]
		}
		lastShared = holder.fork.Events
	}

	if f == r.Current() {
		for _, c := range r.nearby {
			isLater := best == nil || c.session.Events() > best.session.Events()
			if isLater && ok(c.session) {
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
			c.isClone = true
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

// takeCheckpoint takes a checkpoint at a cursor if one is due. It is a lasting one only if the future has
// none that late. Otherwise the cursor is a replay, which has its own copy of all entries since its start.
// Its checkpoints would keep that copy alive, so they are only nearby ones.
func (r *Run) takeCheckpoint(c *cursor, t *target) {
	if r.journalOnly() {
		return
	}
	event := c.session.Events()
	c.trail.to = event
	f := c.future.owner(event)
	afterAllOthers := len(f.checkpoints) == 0 || f.checkpoints[len(f.checkpoints)-1].session.Events() < event
	lasting := event%keepEvery == 0 && afterAllOthers
	if !lasting && !r.wantsNearbyCheckpoint(c, t) {
		return
	}

	c.hasClones = true
	before := allocated()
	cp := &checkpoint{session: r.timedClone(c.session), trail: c.trail}
	cp.bytes = int(allocated()-before) + pinnedBytes
	cp.fingerprint = fingerprint(c.session)
	cp.session.Follow(cp.session.Taken(), nil)

	switch {
	case r.journalOnly(): // timedClone has just given up all checkpoints
		return
	case lasting:
		f.checkpoints = append(f.checkpoints, cp)
	default:
		r.nearby = append(r.nearby, cp)
		tooLarge := func() bool { return len(r.nearby) > 1 && checkpointMemory(r.nearby) > r.budget/8 }
		for len(r.nearby) > nearCount || tooLarge() {
			r.nearby = slices.Delete(r.nearby, 0, 1)
		}
	}
	r.trimCheckpoints()
}

// wantsNearbyCheckpoint reports whether the cursor is the playhead, at an event that should have a
// checkpoint and has none.
func (r *Run) wantsNearbyCheckpoint(c *cursor, t *target) bool {
	event := c.session.Events()
	due := event%keepEvery == 0
	if r.seek != nil {
		due = event+nearEvents > t.Events || t.At.Sub(c.session.Now()) < nearTime
	}
	if c != r.head || !due {
		return false
	}
	known := r.latestCheckpoint(c.future, func(s *cluster.Session) bool { return s.Events() <= event })
	return known == nil || known.session.Events() != event
}

// allocated returns the number of bytes that the program has allocated. Only a measurement can
// tell how much the Clone of a foreign machine copies. It affects the speed of seeks, not events.
func allocated() uint64 {
	sample := [1]metrics.Sample{{Name: "/gc/heap/allocs:bytes"}}
	metrics.Read(sample[:])
	return sample[0].Value.Uint64()
}

// checkpointMemory estimates the bytes of a list of checkpoints. Neighbours from one cursor share some.
func checkpointMemory(list []*checkpoint) (bytes int) {
	for i, c := range list {
		bytes += c.bytes
		if i == 0 || c.trail != list[i-1].trail {
			bytes += c.trail.bytes()
		}
	}
	return bytes
}

func distance(a, b netsim.EventID) netsim.EventID { return max(a, b) - min(a, b) }

// trimCheckpoints drops checkpoints until the others fit the budget. The logs that checkpoints keep alive
// outside the current future should take at most a third of it.
func (r *Run) trimCheckpoints() {
	shared := map[*Future]netsim.EventID{} // the last event that each shares with the current future
	lastShared := allEvents
	for f := r.Current().nearestForked(); f != nil; f = f.parent {
		shared[f] = lastShared
		lastShared = f.fork.Events
	}

	for {
		own, foreign, largest := r.estimateMemory(shared)
		if largest != nil && foreign > r.budget/3 {
			// The newest checkpoint keeps the longest logs alive.
			n := len(largest.checkpoints)
			largest.checkpoints = slices.Delete(largest.checkpoints, n-1, n)
			continue
		}
		// The checkpoints themselves may always take a quarter of the budget.
		if own+min(foreign, r.budget*3/4) <= r.budget {
			return
		}
		if !r.dropCheckpoint(shared) {
			return
		}
	}
}

// estimateMemory returns the bytes of the checkpoints themselves (own), and those of the logs and histories
// that they keep alive outside the current future (foreign). largest is the future with the most foreign
// bytes among those that can spare their newest checkpoint, or nil. shared is as in trimCheckpoints.
func (r *Run) estimateMemory(shared map[*Future]netsim.EventID) (own, foreign int, largest *Future) {
	own = checkpointMemory(r.nearby)
	keptByChildren := map[*Future]netsim.EventID{} // the last event that checkpoints of descendants contain
	largestBytes := 0
	for _, f := range slices.Backward(r.futures) { // children come before their parents
		own += checkpointMemory(f.checkpoints)

		// The events of f after from are outside the current future, and those up to last are kept alive.
		from := max(shared[f], f.fork.Events)
		last := keptByChildren[f]
		if n := len(f.checkpoints); n > 0 {
			newest := f.checkpoints[n-1]
			last = max(last, min(newest.lastEventKeptAlive(), f.end.Events))

			inCurrentFuture := newest.session.Events() <= shared[f]
			isRootOrCurrent := f.parent == nil || shared[f] == allEvents
			nearPlayhead := distance(newest.session.Events(), r.head.session.Events()) < nearCount*keepEvery
			needed := inCurrentFuture && (isRootOrCurrent || nearPlayhead)
			if bytes := bytesOfEvents(from, last); bytes > largestBytes && !needed {
				largest = f
				largestBytes = bytes
			}
		}
		if last > 0 {
			foreign += bytesOfEvents(from, last)
			keptByChildren[f.parent] = max(keptByChildren[f.parent], f.fork.Events)
		}
	}
	return own, foreign, largest
}

// bytesOfEvents estimates the growth of logs and history after the event from, up to the event last.
func bytesOfEvents(from, last netsim.EventID) int { return int(last-min(from, last)) * eventBytes }

// dropCheckpoint drops the checkpoint that leaves the smallest gap. Gaps count more in the current
// future, and most at the playhead. It returns false if there is no checkpoint.
func (r *Run) dropCheckpoint(shared map[*Future]netsim.EventID) bool {
	const currentFutureWeight, playheadWeight = 4, 1024
	var holder *Future // of the best checkpoint to drop
	place := 0
	smallestGap := allEvents
	for _, f := range r.futures {
		previous := f.checkpointAtFork()
		for i, c := range f.checkpoints {
			event := c.session.Events()
			next := max(f.end.Events, event) + keepEvery
			if i+1 < len(f.checkpoints) {
				next = f.checkpoints[i+1].session.Events()
			}
			gap := next - previous
			previous = event

			if event <= shared[f] {
				gap *= currentFutureWeight
				if distance(event, r.head.session.Events()) < nearEvents {
					gap *= playheadWeight
				}
			}
			if gap < smallestGap {
				holder, place = f, i
				smallestGap = gap
			}
		}
	}

	if holder != nil {
		holder.checkpoints = slices.Delete(holder.checkpoints, place, place+1)
	}
	return holder != nil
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
