package travel

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

// A seek replays the events after the nearest checkpoint. There are two kinds. A lasting checkpoint is taken
// when a future is computed, and belongs to that future. A nearby one is taken by the playhead, so that the
// next step back is fast. Any of them may be dropped to save memory, which only makes seeks slower.

// lastingEvery is the number of events between lasting checkpoints, before any is dropped.
const lastingEvery = 4096

// checkpoint is a clone directly after an event. It never moves, and has no plan, trace or
// notes. So it serves every future that shares the event.
type checkpoint struct {
	session     *cluster.Session
	fingerprint uint64 // of the original
	bytes       int    // estimate of its own memory
	trail       *trail // the events that its cursor has computed, for estimates of memory
}

func (c *checkpoint) event() netsim.EventID { return c.session.Events() }

// newestCheckpoint returns the last lasting checkpoint after the fork of f, or nil.
func (f *Future) newestCheckpoint() *checkpoint {
	if len(f.checkpoints) == 0 {
		return nil
	}
	return f.checkpoints[len(f.checkpoints)-1]
}

// takeCheckpoint runs after each event that isCheckpointEvent selects, and takes a checkpoint if one is due. It is
// a lasting one only if the future has none that late. Otherwise the cursor is a replay, which has its own copy of
// all entries since its start. Its checkpoints would keep that copy alive, so they are only nearby ones.
func (r *Run) takeCheckpoint(c *cursor, t *target) {
	if !r.health.allowsClones() {
		return
	}
	event := c.session.Events()
	c.trail.to = event
	f := c.future.owner(event)
	newest := f.newestCheckpoint()
	lasting := event%lastingEvery == 0 && (newest == nil || newest.event() < event)
	if !lasting && !r.wantsNearbyCheckpoint(c, t) {
		return
	}

	cp := r.newCheckpoint(c)
	switch {
	case !r.health.allowsClones(): // this clone was too slow, so the run has just given up all checkpoints
		return
	case lasting:
		f.checkpoints = append(f.checkpoints, cp)
	default:
		r.nearby = r.nearby.with(cp, r.checkpointBudget/8)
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

// detachFromCheckpoints is for a cursor that has started a new future. The checkpoints that it has left in the
// old one share their logs with its session. If it continued to fill those logs, they would keep the new
// future's entries in memory. So it continues on a clone, but only after Clone has been tested.
func (r *Run) detachFromCheckpoints(c *cursor) {
	c.trail = newTrail(c.session.Events())
	if c.hasClones && r.health.cloneTested {
		c.session = c.session.Clone()
		c.isClone = true
	}
}
