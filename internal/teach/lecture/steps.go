package lecture

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
)

// IsStop reports whether a is a note or a question.
func IsStop(a script.Action) bool {
	switch a.(type) {
	case script.Note, script.Ask:
		return true
	}
	return false
}

// Has reports whether a scenario may have any stops, and any questions, without running it.
func Has(sc *script.Scenario) (stop, question bool) {
	for _, b := range sc.Branches() {
		for _, st := range b.Steps {
			a := script.Final(st.Action)
			if _, ok := a.(script.Ask); ok {
				return true, true
			}
			stop = stop || IsStop(a)
		}
	}
	return stop, false
}

// defaultPictureTime is late enough for a scenario with no steps to have elected a leader.
const defaultPictureTime = netsim.Time(time.Second)

// PictureAt returns the time to show in an image of a scenario: its first question, or else its last note, or else its
// last step.
func PictureAt(sc *script.Scenario) netsim.Time {
	at := defaultPictureTime
	hasNote := false
	for _, st := range sc.Steps {
		switch st.Action.(type) {
		case script.Ask:
			return st.At
		case script.Note:
			at = st.At
			hasNote = true
		default:
			if !hasNote {
				at = st.At
			}
		}
	}
	return at
}

// countPlainStops counts the notes and questions that aren't inside a "when".
func countPlainStops(steps []script.Step) (n int) {
	for _, st := range steps {
		if IsStop(st.Action) {
			n++
		}
	}
	return n
}
