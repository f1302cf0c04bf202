package cluster

import (
	"fmt"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
)

// Stop is a note or question in a run, at which a lecture pauses.
type Stop struct {
	Event     netsim.EventID // equals World.Events directly after it
	At        netsim.Time
	Text      string       // the note or question, formatted by script.Caption
	Ask       *script.Ask  // nil for a note; read-only
	Triggered bool         // a "when" triggered it
	Hidden    script.Parts // see View.Hidden
}

// Expectation is the result of an "expect".
type Expectation struct {
	Event  netsim.EventID
	At     netsim.Time
	Fact   script.Fact
	OK     bool
	Actual string // see World.Holds
}

// Trigger is the state of a "when", an action that waits for a fact to hold.
type Trigger struct {
	When  script.When
	Since netsim.Time // when it was armed
	// Event and At say when the trigger fired. Event is 0 until then.
	Event netsim.EventID
	At    netsim.Time
	Err   error // why the action was refused, or nil

	cause netsim.EventID // the event after which the fact held
}

// scriptState is the state of the verbs note, ask, hide, expect and when. Clones share the lists,
// so their elements never change. A trigger moves from armed to ready to triggered.
type scriptState struct {
	stops        []Stop
	expectations []Expectation
	armed        []Trigger      // the fact has not held yet
	ready        []Trigger      // the fact has held: these actions are the next events
	triggered    []Trigger      // the action was performed or refused
	cause        netsim.EventID // the event that triggered the current action, or 0
	hidden       script.Parts
}

func (state *scriptState) clone() scriptState {
	return scriptState{
		stops:        slices.Clip(state.stops),
		expectations: slices.Clip(state.expectations),
		armed:        slices.Clip(state.armed),
		ready:        slices.Clip(state.ready),
		triggered:    slices.Clip(state.triggered),
		hidden:       state.hidden,
	}
}

// appendState appends each "when" that has yet to perform its action.
func (state *scriptState) appendState(b []byte) []byte {
	for i := range state.ready {
		b = fmt.Appendln(b, state.ready[i].When.Action)
	}
	for i := range state.armed {
		b = fmt.Appendln(b, state.armed[i].When)
	}
	return b
}

// addStop records the current action as a stop, and returns its caption.
func (state *scriptState) addStop(sys *system, text string, ask *script.Ask) string {
	text = script.Caption(text)
	state.stops = append(state.stops, Stop{Event: sys.event, At: sys.sim.Now(), Text: text, Ask: ask, Triggered: state.cause != 0, Hidden: state.hidden})
	return text
}

// hasPendingTrigger reports whether a "when" has yet to perform its action.
func (state *scriptState) hasPendingTrigger() bool { return len(state.armed)+len(state.ready) > 0 }

// arm adds a trigger. If its fact holds already, it is ready at once.
func (state *scriptState) arm(t Trigger, holds bool) {
	if holds {
		state.ready = append(state.ready, t)
	} else {
		state.armed = append(state.armed, t)
	}
}

// checkTriggers marks the triggers whose facts now hold as ready. They fire in the order they were armed, even if one's
// action undoes another's fact.
func (state *scriptState) checkTriggers(sys *system, facts *factReader) {
	// Usually no fact holds, and the list needs no copy.
	first := 0
	for first < len(state.armed) && !facts.holds(sys, &state.armed[first].When.Fact) {
		first++
	}
	if first == len(state.armed) {
		return
	}

	rest := state.armed[first:]
	state.armed = slices.Clone(state.armed[:first])
	for _, t := range rest {
		t.cause = sys.event
		state.arm(t, facts.holds(sys, &t.When.Fact))
	}
}

// beginTrigger removes and returns the next ready trigger. Its action is the current one until endTrigger.
func (state *scriptState) beginTrigger() Trigger {
	t := state.ready[0]
	state.ready = state.ready[1:]
	state.cause = t.cause
	return t
}

// endTrigger records the result of a trigger.
func (state *scriptState) endTrigger(t Trigger) {
	state.triggered = append(state.triggered, t)
	state.cause = 0
}
