package script

import (
	"sort"
	"strconv"

	"raftarium/netsim"
)

// Step is an action scheduled at a position in a run.
type Step struct {
	// At is when the action runs. It precedes all events at that time, unless Event is set. A scenario's steps are
	// sorted by time.
	At netsim.Time
	// Event, if not 0, orders the action among the events at time At, by deferring it until the run has had this many
	// events. It never changes the time. A run's journal (its list of performed actions) sets it so that it replays
	// byte for byte.
	Event netsim.EventID
	// Action is the action to carry out.
	Action Action
	// Line is the step's line number in its file, from 1, or 0 if there is no file.
	Line int
}

// String returns the step as a scenario line: "at 1.5s crash s1" or, with an exact position, "at 1.5s event 8123 crash
// s1".
func (s Step) String() string {
	line := "at " + durationString(s.At.Duration()) + " "
	if s.Event != 0 {
		line += "event " + strconv.FormatUint(uint64(s.Event), 10) + " "
	}
	return line + s.Action.String()
}

// In reports whether steps, which must be sorted by time, contains the same action at the same time.
func (s Step) In(steps []Step) bool {
	for i := StepsBefore(steps, s.At); i < len(steps) && steps[i].At == s.At; i++ {
		if steps[i].Action.String() == s.Action.String() {
			return true
		}
	}
	return false
}

// StepsBefore counts the steps before time t. They must be sorted by time.
func StepsBefore(steps []Step, t netsim.Time) int {
	return sort.Search(len(steps), func(i int) bool { return steps[i].At >= t })
}

// SharedSteps returns the length of the common prefix of a and b.
func SharedSteps(a, b []Step) int {
	n := 0
	for n < min(len(a), len(b)) && sameStep(a[n], b[n]) {
		n++
	}
	return n
}

// sameStep reports whether two steps are equal apart from their line numbers.
func sameStep(a, b Step) bool {
	return a.At == b.At && a.Event == b.Event && a.Action.String() == b.Action.String()
}
