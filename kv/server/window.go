package server

import (
	"cmp"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// Clients with a window: they have several outstanding operations, which can take effect in any
// order. Each command names the lowest one that its client still waits for (dissertation 6.3).

// window is the part of a session that only such a client needs.
type window struct {
	// lowest is the lowest operation that the client waits for, or 0 if it has one
	// outstanding at a time.
	lowest uint64
	// kept lists the operations from lowest on that took effect, by increasing number. It
	// omits the last one of the session.
	kept []savedResult
}

// inWindow reports whether the client may still wait for an operation before its last one.
func (w *window) inWindow(seq uint64) bool { return w.lowest != 0 && seq >= w.lowest }

// lookUpInWindow implements lookUp for such an operation.
func (w *window) lookUpInWindow(seq uint64) (opState, savedResult) {
	if at, found := findResult(w.kept, seq); found {
		return opRepeated, w.kept[at]
	}
	return opNew, savedResult{}
}

// recordInWindow implements record for a client with several outstanding operations.
func (s *session) recordInWindow(rules raft.RuleSet, c *decodedCommand, a savedResult) {
	lowest := c.lowest
	if lowest == 0 {
		lowest = c.seq
	}
	s.lowest = max(s.lowest, lowest)
	switch at, found := findResult(s.kept, c.seq); {
	case c.seq == s.last.seq || found:
	case c.seq > s.last.seq:
		if s.last.seq > 0 {
			s.kept = append(s.kept, s.last)
		}
		s.last = a
	default:
		s.kept = slices.Insert(s.kept, at, a)
	}
	answered, _ := findResult(s.kept, s.lowest)
	if !rules.On(keepAnswers) {
		answered = len(s.kept)
	}
	s.kept = slices.Delete(s.kept, 0, answered)
}

// findResult searches the results of a session for a sequence number.
func findResult(kept []savedResult, seq uint64) (at int, found bool) {
	return slices.BinarySearchFunc(kept, seq, func(a savedResult, seq uint64) int { return cmp.Compare(a.seq, seq) })
}

// admitInWindow implements admit for a client with several outstanding operations.
func (s *machine) admitInWindow(req *kv.Request) bool {
	for _, list := range [...]*waiters{&s.proposed, &s.waiting} {
		for i := 0; i < len(*list); i++ {
			switch w := &(*list)[i]; {
			case w.client != req.Client:
			case w.seq == req.Seq:
				return false
			case w.seq < req.Lowest:
				list.take(i)
				i--
			}
		}
	}
	return true
}
