package node

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"raftarium/raft"
)

// history holds all events since the last Start. A RawNode's state is private, so these events stand in for it in Clone
// and AppendState.
type history struct {
	events []raft.Event
	hashed int // how many events sum covers
	sum    [sha256.Size]byte
}

// add appends a copy of ev, because the driver reuses the original.
func (h *history) add(ev raft.Event) {
	switch e := ev.(type) {
	case *raft.Start:
		c := *e
		c.Servers, c.Without = slices.Clone(e.Servers), nil
		ev = &c
	case *raft.Propose:
		ev = &raft.Propose{Proposals: slices.Clone(e.Proposals)}
	case *raft.Deliver:
		ev = new(*e)
	case *raft.TimerFired:
		ev = new(*e)
	case *raft.Saved:
		ev = new(*e)
	case *raft.Read:
		ev = new(*e)
	case *raft.Compact:
		ev = new(*e)
	case *raft.ChangeMembership:
		ev = new(*e)
	case *raft.TransferLeadership:
		ev = new(*e)
	}
	h.events = append(h.events, ev)
}

// appendHash folds any new events into the hash and appends it to b.
func (h *history) appendHash(b []byte) []byte {
	var buf []byte
	for ; h.hashed < len(h.events); h.hashed++ {
		buf = appendEvent(append(buf[:0], h.sum[:]...), h.events[h.hashed])
		h.sum = sha256.Sum256(buf)
	}
	return append(b, h.sum[:]...)
}

func appendEvent(b []byte, ev raft.Event) []byte {
	switch e := ev.(type) {
	case *raft.Deliver:
		return e.Msg.AppendTo(append(b, 0, byte(e.From)))
	case *raft.Start: // fmt would print the address of a nested snapshot
		return fmt.Append(b, e.ID, e.Servers, e.Timing, e.Limits, e.State, e.Log, e.Snapshot, e.Extra)
	case *raft.Compact:
		return fmt.Appendf(b, "%T %d %s", e, e.Index, e.State)
	}
	return fmt.Appendf(b, "%T %v", ev, ev)
}
