package check

import (
	"cmp"
	"sort"
)

// sequences maps a client's sequence numbers to the Judge's operation numbers.
//
// The two are often equal, but a registration uses up a sequence number, and a buggy retry may take a new one. For
// example, if a client registers with 1, sends its first operation with 2, retries it with 3, and sends its second with
// 4, the list is {2 1} {3 1} {4 2}.
type sequences struct {
	list table[sequence] // sorted by seq
	// Sequence numbers from 1 to identityUpTo map to themselves, which saves a lookup.
	identityUpTo uint64
}

type sequence struct {
	seq    uint64
	number uint32
}

func (s *sequences) at(k int) *sequence { return tableRef(&s.list, k) }

// allBelow reports whether seq is higher than all known sequence numbers.
func (s *sequences) allBelow(seq uint64) bool { return s.list.n == 0 || s.at(s.list.n-1).seq < seq }

// addHighest adds a sequence number for which allBelow holds.
func (s *sequences) addHighest(seq uint64, number uint32) {
	tableAdd(&s.list, sequence{seq, number})
	if seq == s.identityUpTo+1 && seq == uint64(number) {
		s.identityUpTo++
	}
}

// insert adds a new sequence number at its sorted position.
func (s *sequences) insert(seq uint64, number uint32) {
	added := sequence{seq, number}
	tableAdd(&s.list, added)
	for k := s.list.n - 1; k > 0 && s.at(k-1).seq > seq; k-- {
		tableSet(&s.list, k, *s.at(k - 1))
		tableSet(&s.list, k-1, added)
	}
}

// numberOf returns the operation number for seq, or 0 if it's unknown.
func (s *sequences) numberOf(seq uint64) uint32 {
	if seq-1 < s.identityUpTo { // 0 wraps around
		return uint32(seq)
	}
	return s.lookUp(seq)
}

// lookUp is the slow path of numberOf.
func (s *sequences) lookUp(seq uint64) uint32 {
	last := s.list.n - 1
	if last < 0 || s.at(last).seq < seq {
		return 0
	}

	// Sequence numbers are usually consecutive, so guess the position before searching.
	if distance := s.at(last).seq - seq; distance <= uint64(last) {
		if guess := s.at(last - int(distance)); guess.seq == seq {
			return guess.number
		}
	}

	k, found := sort.Find(s.list.n, func(k int) int { return cmp.Compare(seq, s.at(k).seq) })
	if !found {
		return 0
	}
	return s.at(k).number
}

// firstOf returns the first sequence number of an operation, or 0. window is the number of operations that the client
// may have outstanding.
func (s *sequences) firstOf(number uint32, window int) uint64 {
	// Skip the operations that are more than a window older, assuming one element each. An operation that never sent a
	// request has none, so back up if we overshot.
	older := max(int(number)-1-window, 0)
	start := min(older, s.list.n)
	for start > 0 && int(s.at(start-1).number) > older {
		start--
	}

	for k := start; k < s.list.n; k++ {
		if s.at(k).number == number {
			return s.at(k).seq
		}
	}
	return 0
}
