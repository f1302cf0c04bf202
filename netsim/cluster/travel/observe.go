package travel

import "time"

// A future grows in two steps. Each new event is recorded at once. The end of the future follows in batches,
// together with a call of Options.Observe, so the caller has seen everything up to Future.End.

// The limits of a batch. A significant event ends it earlier.
const (
	observeEvents = 1024
	observeTime   = 250 * time.Millisecond
)

// storeEvent records the event that a cursor has just made on its way to t, and may take a checkpoint.
// Both can reveal a wrong Clone, after which the run no longer trusts the cursor.
func (r *Run) storeEvent(c *cursor, t *target, made progress) (isNotable bool) {
	m := r.record(c)

	now, end := c.moment(), c.future.End()
	if isNew := now.Events > end.Events; isNew {
		batchIsFull := now.Events >= end.Events+observeEvents || now.At.Sub(end.At) >= observeTime
		if batchIsFull || made == significantEvent {
			r.advanceEnd(c.future, c)
		}
	}

	if r.isCheckpointEvent(now.Events, t) {
		r.takeCheckpoint(c, t)
		if now.Events == cloneTestEvent {
			r.advanceEnd(c.future, c) // the test replays only up to the end
			r.testClone(c.future.nearestForked())
		}
	}
	return m&markNotable != 0
}

// advanceEnd moves the end of a future up to a cursor, and passes the new part to Options.Observe. It does
// nothing while the cursor replays known events.
func (r *Run) advanceEnd(f *Future, c *cursor) {
	f = f.nearestForked() // until f reaches its fork, an ancestor stores its events
	now := c.moment()
	if now.Before(f.end) || now == f.observed {
		return
	}
	f.end, f.observed = now, now
	if r.opt.Observe != nil {
		r.opt.Observe(f, c.session, r.unobservedNotes)
	}
	r.unobservedNotes = r.unobservedNotes[:0]
}
