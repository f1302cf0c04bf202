package travel

import (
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

// keepEvery must be a multiple of nearEvery, or isCheckpointEvent would miss lasting checkpoints.
const (
	// keepEvery is the number of events between checkpoints, before any is dropped.
	keepEvery = 4096
	// A seek leaves a checkpoint every nearEvery events, within nearEvents or nearTime of its
	// target. The newest nearCount of them stay. For example, a seek from the lasting checkpoint at
	// event 4096 to event 7000 leaves nearby ones at 5120 and 6144, and by stepEvery at 6400, 6656 and 6912.
	nearEvery  = 1024
	nearEvents = 2 * keepEvery
	nearTime   = 5 * time.Second
	nearCount  = 12
	// stepEvery is the distance between checkpoints just before a target event, for steps back.
	stepEvery = 256
	// restoreEvents is the number of events that take about as long as restoring a checkpoint.
	restoreEvents = 256
	// playheadRange is the distance from the playhead, in events, within which a checkpoint may soon be needed.
	playheadRange = nearCount * keepEvery
)

// checkpoint is a clone directly after an event. It never moves, and has no plan, trace or
// notes. So it serves every future that shares the event.
type checkpoint struct {
	session     *cluster.Session
	fingerprint uint64 // of the original
	bytes       int    // estimate of its own memory
	trail       *trail // of the cursor that took it
}

func (c *checkpoint) event() netsim.EventID { return c.session.Events() }

// newestCheckpoint returns the last lasting checkpoint after the fork of f, or nil.
func (f *Future) newestCheckpoint() *checkpoint {
	if len(f.checkpoints) == 0 {
		return nil
	}
	return f.checkpoints[len(f.checkpoints)-1]
}

// store holds the nearby checkpoints. The lasting ones are in Future.checkpoints.
type store struct {
	nearby []*checkpoint // all of the current future, in the order in which they were taken
	budget int           // in bytes, for the checkpoints of both kinds
}

// addNearby adds a nearby checkpoint, and drops the oldest ones if they are too many or too large.
func (s *store) addNearby(c *checkpoint) {
	s.nearby = append(s.nearby, c)
	maxBytes := s.budget / 8
	for len(s.nearby) > 1 && (len(s.nearby) > nearCount || checkpointMemory(s.nearby) > maxBytes) {
		s.nearby = slices.Delete(s.nearby, 0, 1)
	}
}

// dropFarFrom drops the nearby checkpoints that the playhead has left behind.
func (s *store) dropFarFrom(playhead netsim.EventID) {
	s.nearby = slices.DeleteFunc(s.nearby, func(c *checkpoint) bool { return distance(c.event(), playhead) > playheadRange })
}

// latestCheckpoint returns the last checkpoint of a future for which ok is true, or nil. ok must be
// true up to some event, and false from there on.
func (r *Run) latestCheckpoint(f *Future, ok func(*cluster.Session) bool) (best *checkpoint) {
	lastShared := allEvents // the checkpoints of an ancestor count only up to the fork
	for holder := f.nearestForked(); holder != nil && best == nil; holder = holder.parent {
		list := holder.checkpoints
		tooLate := func(i int) bool { return list[i].event() > lastShared || !ok(list[i].session) }
		if n := sort.Search(len(list), tooLate); n > 0 {
			best = list[n-1]
		}
		lastShared = holder.fork.Events
	}

	if f == r.Current() {
		for _, c := range r.nearby {
			isLater := best == nil || c.event() > best.event()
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

// isCheckpointEvent reports whether an event on the way to t may get a checkpoint. Such events are denser just
// before the target of a seek, because the user often steps back from there.
func (r *Run) isCheckpointEvent(event netsim.EventID, t *target) bool {
	closeToTarget := event%stepEvery == 0 && r.seek != nil && t.Events-event < nearEvery
	return closeToTarget || event%nearEvery == 0
}

// takeCheckpoint runs after each event that isCheckpointEvent selects, and takes a checkpoint if one is due. It is
// a lasting one only if the future has none that late. Otherwise the cursor is a replay, which has its own copy of
// all entries since its start. Its checkpoints would keep that copy alive, so they are only nearby ones.
func (r *Run) takeCheckpoint(c *cursor, t *target) {
	if r.journalOnly() {
		return
	}
	event := c.session.Events()
	c.trail.to = event
	f := c.future.owner(event)
	newest := f.newestCheckpoint()
	lasting := event%keepEvery == 0 && (newest == nil || newest.event() < event)
	if !lasting && !r.wantsNearbyCheckpoint(c, t) {
		return
	}

	cp := r.newCheckpoint(c)
	switch {
	case r.journalOnly(): // this clone was too slow, so the run has just given up all checkpoints
		return
	case lasting:
		f.checkpoints = append(f.checkpoints, cp)
	default:
		r.addNearby(cp)
	}
	r.trimCheckpoints()
}

// newCheckpoint clones the session of a cursor, and measures the size of the clone.
func (r *Run) newCheckpoint(c *cursor) *checkpoint {
	c.hasClones = true
	before := allocated()
	cp := &checkpoint{session: r.timedClone(c.session), trail: c.trail}
	cp.bytes = int(allocated()-before) + pinnedBytes
	cp.fingerprint = fingerprint(c.session)
	cp.session.Follow(cp.session.Taken(), nil) // removes the plan
	return cp
}

// wantsNearbyCheckpoint reports whether the cursor is the playhead, at an event that should have a
// checkpoint and has none.
// During a seek, these are the events near its target. Otherwise they are the multiples of keepEvery.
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
