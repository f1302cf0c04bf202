package travel

import (
	"sort"

	"raftarium/netsim/cluster"
)

// restoreEvents is the number of events that take about as long as restoring a checkpoint.
const restoreEvents = 256

// nearestCursor returns the cursor with the shortest way to a target in f: c, which may be nil, or a new one.
func (r *Run) nearestCursor(c *cursor, f *Future, t *target) *cursor {
	from := r.latestCheckpoint(f, t.allows)
	if c != nil && c.future == f && r.health.trusts(c) && c.canReach(t) {
		checkpointIsNearer := from != nil && from.event() > c.session.Events()+restoreEvents
		if !checkpointIsNearer {
			return c
		}
	}
	return r.restore(f, from)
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
	plan := r.head.plan
	if f != r.Current() {
		plan = r.plan(f)
	}

	if from != nil {
		if s := from.session.Clone(); fingerprint(s) == from.fingerprint {
			c := newCursor(s, f, plan)
			c.isClone = true
			return c
		}
		r.wrongClone(from.session.Events())
	}
	s, err := cluster.Open(r.code, &r.base, r.opt.Cluster)
	if err != nil {
		panic(err) // Open has succeeded with the same arguments
	}
	return newCursor(s, f, plan)
}
