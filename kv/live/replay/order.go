package replay

import (
	"slices"

	"raftarium/kv/live/internal/record"
	"raftarium/raft"
)

// This file decides in which order the merger plays the steps of different servers.

// cursor is a position in the records of one server.
type cursor struct {
	files  []file // not yet opened, oldest first
	number int    // of the last record that was opened

	// process is nil between two records. next is then empty, and the other fields mean nothing.
	process *process
	offset  int64       // from the clock of the process to that of the run
	next    record.Step // the machines have taken this step already, but the judge has not seen it
	awaited messageID   // the message of next, if that is a Deliver
}

func (c *cursor) atEnd() bool { return c.process == nil && len(c.files) == 0 }

// due returns the time of the next step on the clock of the run. The cursor must not be at its end.
func (c *cursor) due() int64 {
	if c.process == nil {
		return c.files[0].begins + c.files[0].offset
	}
	return c.next.Time + c.offset
}

// openRecord moves to the first step of the next record.
func (c *cursor) openRecord() (err error) {
	f := c.files[0]
	c.files = c.files[1:]
	c.number = f.Number
	c.offset = f.offset
	if c.process, err = f.open(); err != nil {
		return err
	}
	return c.advance()
}

// advance moves to the next step of the open record. After its last step, the error is io.EOF.
func (c *cursor) advance() (err error) {
	c.next, err = c.process.Next()
	if d, ok := c.next.Event.(*raft.Deliver); ok {
		c.awaited = identify(d.From, c.process.Server, c.next.Sent, d.Msg)
	}
	return err
}

func (c *cursor) closeRecord() {
	if c.process != nil {
		c.process.Close()
	}
	c.process = nil
	c.next = record.Step{}
}

// order decides which server takes the next step. It changes nothing.
type order struct {
	servers []server // by ID-1, for all possible IDs
	flying  inFlight
}

// earliest returns the server with the next step, or nil at the end. The run has no ID above highest.
func (o *order) earliest(highest raft.ID) (next *server) {
	for i := range o.servers[:highest] {
		s := &o.servers[i]
		if !s.atEnd() && (next == nil || o.precedes(s, next)) {
			next = s
		}
	}
	return next
}

// precedes reports whether the next step of a comes before that of b. Times alone do not decide: a
// message that waits for the disk leaves after its timestamp, and a restart can set a clock back.
//
// For example, S1 receives a vote at 12 ms, but S2 finishes saving that vote at 13 ms, because its clock is
// a little ahead. S1 then awaits its sender, so the step of S2 comes first.
func (o *order) precedes(a, b *server) bool {
	aWaits, bWaits := o.awaitsSender(a), o.awaitsSender(b)
	if aWaits != bWaits {
		return bWaits
	}
	return a.due() < b.due()
}

// awaitsSender reports whether a server's next step receives a message that its sender may yet send.
func (o *order) awaitsSender(s *server) bool {
	d, ok := s.next.Event.(*raft.Deliver)
	if !ok || !validID(d.From) || o.flying.has(s.awaited) {
		return false
	}

	// All these times are on the sender's clock.
	sender, sent := &o.servers[d.From-1], s.next.Sent
	inLaterStep := sender.process != nil && sender.next.Time <= sent
	waitsForDisk := func(h heldSend) bool { return h.time == sent }
	inLaterRecord := func(f file) bool { return f.begins <= sent }
	return inLaterStep || slices.ContainsFunc(sender.held, waitsForDisk) || slices.ContainsFunc(sender.files, inLaterRecord)
}
