package repeat

import (
	"fmt"

	"raftarium/internal/conformance/describe"
	"raftarium/raft"
)

// Symptom classifies a [Fault].
type Symptom int

// The symptoms.
const (
	RunsPart   Symptom = iota // two runs with the same input diverge
	ClonesPart                // a clone behaves differently from its original, or affects it
	StateHides                // AppendState omits part of the state
)

// Fault reports that a machine is not deterministic, or that its Clone or AppendState is wrong.
type Fault struct {
	Symptom Symptom
	Finding string // what the machine did, without a final period
	// If two copies of a Raft node reacted differently, Event describes the event and Reactions lists each copy's
	// effects. Otherwise Event is "".
	Event     string
	Reactions [2][]string
}

func faultf(kind Symptom, format string, args ...any) *Fault {
	return &Fault{Symptom: kind, Finding: fmt.Sprintf(format, args...)}
}

// withSteps sets Event and Reactions if ev is a Raft node's event, and returns f.
func (f *Fault) withSteps(ev, first, second any) *Fault {
	if ev, ok := ev.(raft.Event); ok {
		narrator := describe.NewNarrator()
		f.Event = narrator.Event(ev)
		f.Reactions = [2][]string{narrator.Effects(first.(*raft.Effects)), narrator.Effects(second.(*raft.Effects))}
	}
	return f
}

// Advice explains the symptom's usual causes, without a final period. It's "" if Finding already does.
func (f *Fault) Advice() string {
	switch f.Symptom {
	case RunsPart:
		return "A machine must produce the same effects whenever it gets the same events. So it must not depend on " +
			"the order of a map, a clock (time.Now), random numbers, goroutines or package variables"
	case ClonesPart:
		return "A clone must behave like its original, and they must not share anything that either one changes. Clone must copy each field: " +
			"with slices.Clone or maps.Clone if Step writes to its elements, or with slices.Clip if Step only appends to it. " +
			"Package variables must never change, because all machines share them"
	}
	return ""
}

// Error returns the finding and the advice.
func (f *Fault) Error() string {
	if advice := f.Advice(); advice != "" {
		return f.Finding + ". " + advice
	}
	return f.Finding
}
