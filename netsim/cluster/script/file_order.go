package script

import "raftarium/netsim"

// stepOrder checks that step times and event numbers never decrease.
//
// It compares each step only with its predecessor, even if that was rejected. The times 1s, 20s, 3s, 4s therefore cause
// one error at 3s, but not another at 4s.
type stepOrder struct {
	previous Step
	numbered Step        // the last step with a valid time and an event number
	now      netsim.Time // the last valid time
}

// orderAfter returns the initial state for a future that inherits the steps before the given time.
func orderAfter(inherited []Step, from netsim.Time, line int) stepOrder {
	o := stepOrder{previous: Step{At: from, Line: line}, now: from}
	for _, st := range inherited {
		if st.Event != 0 {
			o.numbered = st
		}
	}
	return o
}

// add records step s, parsed from l, and returns an error if it's out of order.
func (o *stepOrder) add(s Step, l *parsedLine) *Error {
	before := o.previous
	o.previous = s
	if s.At < before.At {
		return l.errorAt(l.time.atToken, "line %d is already at %s, and steps must be in order of time", before.Line, durationString(before.At.Duration()))
	}
	o.now = s.At
	if s.Event == 0 {
		return nil
	}

	before = o.numbered
	o.numbered = s
	if s.At == before.At && s.Event < before.Event {
		return l.errorAt(l.time.eventToken, "line %d is already at event %d, and event numbers must not decrease", before.Line, before.Event)
	}
	return nil
}
