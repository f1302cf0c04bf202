package modelcheck

import "math/bits"

// maxFacts limits the number of different facts in all the executions of a model.
const maxFacts = 512

// factSet is a bitmask of facts, which the cache numbers.
type factSet [maxFacts / 64]uint64

func (s *factSet) add(n int) { s[n/64] |= 1 << (n % 64) }

func (s *factSet) has(n int) bool { return s[n/64]&(1<<(n%64)) != 0 }

func (s *factSet) addAll(other *factSet) {
	for i := range s {
		s[i] |= other[i]
	}
}

func (s *factSet) hasAll(other *factSet) bool {
	for i := range s {
		if other[i]&^s[i] != 0 {
			return false
		}
	}
	return true
}

func (s *factSet) intersection(other *factSet) (both factSet) {
	for i := range s {
		both[i] = s[i] & other[i]
	}
	return both
}

// all yields the facts' numbers in increasing order.
func (s *factSet) all(yield func(int) bool) {
	for i, word := range s {
		for ; word != 0; word &= word - 1 {
			if !yield(64*i + bits.TrailingZeros64(word)) {
				return
			}
		}
	}
}
