package outline

import (
	"slices"

	"raftarium/netsim"
)

// These functions extract an element's time, for cloneUntil and thinOut.
func derefTime(at *netsim.Time) netsim.Time { return *at }
func commitTime(c *Commit) netsim.Time      { return c.At }
func spanTime(s *Span) netsim.Time          { return s.From }
func sampleTimeOf(s *Sample) netsim.Time    { return s.At }

// cloneUntil copies a chronological list up to and including the given time.
func cloneUntil[T any](list []T, at netsim.Time, timeOf func(*T) netsim.Time) []T {
	n := len(list)
	for n > 0 && timeOf(&list[n-1]) > at {
		n--
	}
	return slices.Clone(list[:n])
}

// thinOut downsamples a chronological list in place, to bound the size of a long run's summary. It drops elements that
// follow the previous survivor too closely, doubling the minimum gap until at most half remain or the gap exceeds now,
// the length of the run. It keeps the first and last elements.
func thinOut[T any](list []T, now netsim.Time, timeOf func(*T) netsim.Time) []T {
	const finest = 4096 // the initial gap is 1/finest of the run
	half := len(list) / 2
	for gap := max(now/finest, 1); ; gap *= 2 {
		kept := list[:1]
		for i := 1; i < len(list); i++ {
			if i == len(list)-1 || timeOf(&list[i])-timeOf(&kept[len(kept)-1]) >= gap {
				kept = append(kept, list[i])
			}
		}
		list = kept
		if len(list) <= half || gap > now {
			return list
		}
	}
}
