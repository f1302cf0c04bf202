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
	// omits the last one of the session, so lowest <= seq < last.seq holds for each.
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

// lowestAwaited returns the lowest operation that the client of a command waits for. A command
// without a window has 0 as its lowest, and its client waits only for the command itself.
func lowestAwaited(lowest, seq uint64) uint64 { return cmp.Or(lowest, seq) }

// recordInWindow records that the operation of c took effect, and forgets the results that its client
// has received. For example, these commands are applied in this order:
//
//	operation 3, lowest 1   last is 3, and nothing is kept
//	operation 1, lowest 1   last is 3, and 1 is kept; 2 is still new
//	operation 4, lowest 2   last is 4, and 3 is kept; 1 is now stale
func (s *session) recordInWindow(rules raft.RuleSet, c *decodedCommand, res savedResult) {
	s.addResult(res)

	s.lowest = max(s.lowest, lowestAwaited(c.lowest, c.seq)) // a delayed command must not lower it
	forgotten, _ := findResult(s.kept, s.lowest)
	if !rules.On(keepAnswers) {
		forgotten = len(s.kept)
	}
	s.kept = slices.Delete(s.kept, 0, forgotten)
}

// addResult stores a result in last or in kept. A repeated operation keeps its first result.
func (s *session) addResult(res savedResult) {
	switch {
	case res.seq > s.last.seq:
		if s.last.seq > 0 {
			s.kept = append(s.kept, s.last)
		}
		s.last = res
	case res.seq < s.last.seq:
		if at, found := findResult(s.kept, res.seq); !found {
			s.kept = slices.Insert(s.kept, at, res)
		}
	}
}

// findResult returns the position that a sequence number has in kept, or would have.
func findResult(kept []savedResult, seq uint64) (at int, found bool) {
	return slices.BinarySearchFunc(kept, seq, func(a savedResult, seq uint64) int { return cmp.Compare(a.seq, seq) })
}

// admitInWindow returns false if the server should ignore a request, because it already works on that operation.
// While it searches, it drops the client's requests below req.Lowest, for which the client no longer waits.
func (s *machine) admitInWindow(req *kv.Request) bool {
	return s.proposed.admitInWindow(req) && s.waiting.admitInWindow(req)
}

func (l *waiters) admitInWindow(req *kv.Request) bool {
	for i := 0; i < len(*l); {
		w := &(*l)[i]
		switch sameClient := w.client == req.Client; {
		case sameClient && w.seq == req.Seq:
			return false
		case sameClient && w.seq < req.Lowest:
			l.take(i)
		default:
			i++
		}
	}
	return true
}
