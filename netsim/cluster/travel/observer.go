package travel

import (
	"time"

	"raftarium/netsim/cluster"
)

// Batch size limits. A significant event ends a batch early.
const (
	observeEvents = 1024
	observeTime   = 250 * time.Millisecond
)

// observer grows futures in two stages. The engine stores each new event's mark immediately, while the future's end
// catches up in batches, each with a call to Options.Observe. The caller has therefore always seen everything up to
// Future.End.
type observer struct {
	observe func(*Future, *cluster.Session, []cluster.Note) // Options.Observe, or nil
	// notes accumulates the current batch's notes. A cursor must end its batch before another cursor moves, or they
	// would be reported for the wrong future.
	notes []cluster.Note
}

func (o *observer) collect(notes []cluster.Note) {
	if len(notes) > 0 {
		o.notes = append(o.notes, notes...)
	}
}

// afterEvent ends the batch if the cursor's last event is new, and is significant or fills the batch.
func (o *observer) afterEvent(c *cursor, isSignificant bool) {
	now, end := c.position(), c.future.End()
	if isNew := now.Events > end.Events; isNew {
		batchIsFull := now.Events >= end.Events+observeEvents || now.At.Sub(end.At) >= observeTime
		if batchIsFull || isSignificant {
			o.advanceEnd(c.future, c)
		}
	}
}

// advanceEnd ends the batch by advancing f's end to c and passing the new part to Options.Observe. It does nothing
// while c is replaying known events.
func (o *observer) advanceEnd(f *Future, c *cursor) {
	f = f.nearestForked() // until f reaches its fork, an ancestor stores its events
	if !f.growTo(c.position()) {
		return
	}
	if o.observe != nil {
		o.observe(f, c.session, o.notes)
	}
	o.notes = o.notes[:0]
}
