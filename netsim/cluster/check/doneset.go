package check

import "slices"

// doneSet is a set of one client's operation numbers: everything from 1 to max, except those in missing. Gaps arise
// only if the client has several operations outstanding. For example, if operation 5 finishes before operation 4, the
// set is {max: 5, missing: [4]}.
type doneSet struct {
	max     uint32
	missing []uint32 // in increasing order
}

func (s *doneSet) has(number uint32) bool {
	if number > s.max || len(s.missing) == 0 {
		return number <= s.max
	}
	_, missing := slices.BinarySearch(s.missing, number)
	return !missing
}

// add inserts number. Any numbers that it skips over are marked as missing if anyOrder is set, and are added too
// otherwise.
func (s *doneSet) add(number uint32, anyOrder bool) {
	if number <= s.max {
		if at, missing := slices.BinarySearch(s.missing, number); missing {
			s.missing = slices.Delete(s.missing, at, at+1)
		}
		return
	}
	if anyOrder {
		for n := s.max + 1; n < number; n++ {
			s.missing = append(s.missing, n)
		}
	}
	s.max = number
}

// addIfNext is the fast path of add. It inserts number only if it's max+1, and reports whether it did.
func (s *doneSet) addIfNext(number uint32) bool {
	isNext := number != 0 && number == s.max+1
	if isNext {
		s.max = number
	}
	return isNext
}

func (s *doneSet) clone() doneSet { return doneSet{s.max, slices.Clone(s.missing)} }
