package replay

import (
	"slices"

	"raftarium/kv/live/internal/record"
	"raftarium/raft"
)

// cursor is a position in one server's records.
type cursor struct {
	files  []file // not yet opened, oldest first
	number int    // the most recently opened record

	// process is nil between records, in which case next is empty, and offset and awaited are stale.
	process *process
	offset  int64       // see file.offset
	next    record.Step // already run on the machines, but not yet reported
	awaited messageID   // the message that the next step delivers, if any
}

func (c *cursor) atEnd() bool { return c.process == nil && len(c.files) == 0 }

// due returns the next step's time on the run's clock. The cursor must not be at the end.
func (c *cursor) due() int64 {
	if c.process == nil {
		return c.files[0].startTime + c.files[0].offset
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

// advance moves to the open record's next step, or returns io.EOF.
func (c *cursor) advance() (err error) {
	c.next, err = c.process.Next()
	if d, ok := c.next.Event.(*raft.Deliver); ok {
		c.awaited = newMessageID(d.From, c.process.Server, c.next.Sent, d.Msg)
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

// scheduler decides which server takes the next step. It has no side effects.
type scheduler struct {
	servers  []server // shared with merger
	inFlight inFlight
}

// earliest returns the server that should step next, or nil when all are finished. highest is the run's largest server
// ID.
func (sc *scheduler) earliest(highest raft.ID) (next *server) {
	for i := range sc.servers[:highest] {
		s := &sc.servers[i]
		if !s.atEnd() && (next == nil || sc.precedes(s, next)) {
			next = s
		}
	}
	return next
}

// precedes reports whether a's next step comes before b's. Timestamps aren't enough, because a message that waits for
// the disk is sent after its timestamp, and a restart can set a clock back.
//
// For example, S1 receives a vote at 12 ms, but S2, whose clock is slightly ahead, finishes saving that vote at 13 ms.
// S1 has to wait for the sender, so S2's step comes first.
func (sc *scheduler) precedes(a, b *server) bool {
	aWaits, bWaits := sc.awaitsSender(a), sc.awaitsSender(b)
	if aWaits != bWaits {
		return bWaits
	}
	return a.due() < b.due()
}

// awaitsSender reports whether s is about to receive a message that hasn't been sent yet but still could be.
func (sc *scheduler) awaitsSender(s *server) bool {
	d, ok := s.next.Event.(*raft.Deliver)
	if !ok || !validID(d.From) || sc.inFlight.has(s.awaited) {
		return false
	}

	// All these times are on the sender's clock.
	sender, sent := &sc.servers[d.From-1], s.next.Sent
	inLaterStep := sender.process != nil && sender.next.Time <= sent
	waitsForDisk := func(h heldSend) bool { return h.time == sent }
	inLaterRecord := func(f file) bool { return f.startTime <= sent }
	return inLaterStep || slices.ContainsFunc(sender.held, waitsForDisk) || slices.ContainsFunc(sender.files, inLaterRecord)
}
