package outline

import (
	"slices"

	"raftarium/netsim"
)

// These functions return the time of an element, for the lists in order of time.
func itself(at *netsim.Time) netsim.Time { return *at }
func commitTime(c *Commit) netsim.Time   { return c.At }
func spanTime(s *Span) netsim.Time       { return s.From }
func sampleTimeOf(s *Sample) netsim.Time { return s.At }

// cloneUntil returns a copy of the first elements of a list, up to a time.
func cloneUntil[T any](list []T, at netsim.Time, timeOf func(*T) netsim.Time) []T {
	n := len(list)
	for n > 0 && timeOf(&list[n-1]) > at {
		n--
	}
	return slices.Clone(list[:n])
}

// thinOut shrinks a list in order of time, so that the summary of a long run has a limited size. It removes each
// element that follows its predecessor within a gap, and doubles the gap until at most half of the list remains,
// or the gap exceeds the run. It keeps the first and the last element, and overwrites the list. now is the length
// of the run.
func thinOut[T any](list []T, now netsim.Time, timeOf func(*T) netsim.Time) []T {
	const finest = 4096 // the first gap is this fraction of the run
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
