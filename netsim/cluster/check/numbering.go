package check

import (
	"slices"

	"raftarium/netsim"
)

// This file finds the violation that a flag, a link or a failed test names.
//
// A violation's number is its position in a verdict, counting from 1. The end of a run can reveal an earlier violation,
// and so raise the later numbers (see [Judge.Settled]). Its event never changes, so the visualizer names both, as
// in "violation:2@282".

// FindViolation returns a violation's index in a verdict's list, or -1. If event isn't 0, it decides, and number only
// chooses among that event's violations. A number that is none of them selects the first.
func FindViolation(list []Violation, number int, event netsim.EventID) int {
	matches := func(v Violation) bool { return event == 0 || v.Event == event || RevealedBy(&v) == event }
	if number >= 1 && number <= len(list) && matches(list[number-1]) {
		return number - 1
	}
	if event == 0 {
		return -1
	}
	// The event's own violations come before a stall that it merely reveals.
	if i := slices.IndexFunc(list, func(v Violation) bool { return v.Event == event }); i >= 0 {
		return i
	}
	return slices.IndexFunc(list, matches)
}

// RevealedBy returns the event after which a run shows v. A stall is attributed to the event before that one.
func RevealedBy(v *Violation) netsim.EventID {
	if v.Property == Progress || v.Property == ChangeEnds {
		return v.Event + 1
	}
	return v.Event
}

// FindFailure returns the index of the violation of p that a test or hunt reports, or -1.
func FindFailure(list []Violation, p Property) int {
	for _, v := range ByPriority(list) {
		if v.Property == p {
			return slices.Index(list, v)
		}
	}
	return -1
}
