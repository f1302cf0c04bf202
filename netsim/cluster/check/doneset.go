package check

import "slices"

// doneSet is a set of a client's operations, by number. It has all numbers from 1 to max, except the
// missing ones. A client with one outstanding operation at a time has no missing numbers. With several,
// operation 5 can finish before operation 4, and the set is then {max: 5, missing: [4]}.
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

// add adds a number. If it is more than one above the maximum, anyOrder decides about the numbers in
// between: with it they are missing, and without it they are added too.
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

// addIfNext adds the number that follows the maximum, which is the most common case. It reports false for any other.
func (s *doneSet) addIfNext(number uint32) bool {
	isNext := number != 0 && number == s.max+1
	if isNext {
		s.max = number
	}
	return isNext
}

func (s *doneSet) clone() doneSet { return doneSet{s.max, slices.Clone(s.missing)} }
