package origin

import (
	"iter"
	"math/bits"
)

// set is a bitmask of numbers below 64, so | is union, & is intersection and &^ is difference.
type set uint64

// logSet is a set of logIDs.
type logSet = set

// serverSet is a set of zero-based server numbers.
type serverSet = set

// setCapacity limits the size of the tree.
const setCapacity = 64

const everything = ^set(0)

func singleton(i int) set { return 1 << i }

func (s set) has(i int) bool            { return s&singleton(i) != 0 }
func (s set) subsetOf(other set) bool   { return s&^other == 0 }
func (s set) intersects(other set) bool { return s&other != 0 }
func (s set) size() int                 { return bits.OnesCount64(uint64(s)) }

// first returns the lowest element.
func (s set) first() int { return bits.TrailingZeros64(uint64(s)) }

// all returns the elements in increasing order.
func (s set) all() iter.Seq[int] {
	return func(yield func(int) bool) {
		for rest := s; rest != 0; rest &= rest - 1 {
			if !yield(rest.first()) {
				return
			}
		}
	}
}
