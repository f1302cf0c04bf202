package travel

import (
	"time"

	"raftarium/netsim/cluster"
)

// The limits of a batch. A significant event ends it earlier.
const (
	observeEvents = 1024
	observeTime   = 250 * time.Millisecond
)

// observer lets futures grow in two stages. The engine stores the mark of each new event at once. The end of
// the future follows in batches, together with a call of Options.Observe, so the caller has seen everything
// up to Future.End.
type observer struct {
	observe func(*Future, *cluster.Session, []cluster.Note) // Options.Observe, or nil
	// notes belong to the new events since the last batch. A cursor must end its batch before another one
	// moves, or they would be passed on with the wrong future.
	notes []cluster.Note
}

// collect adds the notes of a new event to the batch.
func (o *observer) collect(notes []cluster.Note) {
	if len(notes) > 0 {
		o.notes = append(o.notes, notes...)
	}
}

// afterEvent ends the batch if the cursor's last event is new, and is significant or fills the batch.
func (o *observer) afterEvent(c *cursor, isSignificant bool) {
	now, end := c.moment(), c.future.End()
	if isNew := now.Events > end.Events; isNew {
		batchIsFull := now.Events >= end.Events+observeEvents || now.At.Sub(end.At) >= observeTime
		if batchIsFull || isSignificant {
			o.advanceEnd(c.future, c)
		}
	}
}

// advanceEnd ends the batch: it moves the end of a future up to a cursor, and passes the new part to
// Options.Observe. It does nothing while the cursor replays known events.
func (o *observer) advanceEnd(f *Future, c *cursor) {
	f = f.nearestForked() // until f reaches its fork, an ancestor stores its events
	if !f.growTo(c.moment()) {
		return
	}
	if o.observe != nil {
		o.observe(f, c.session, o.notes)
	}
	o.notes = o.notes[:0]
}
