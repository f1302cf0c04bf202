package spy

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/raft"
)

// Twins tests Clone and AppendState by giving different events to two machines with a common history. Every new field
// affects both methods: Clone must not share it, and AppendState must include it.
//
// P is *[Probe], *[Service] or *[Client], and E is its event type.
type Twins[P twin[P, E], E any] struct {
	// Begin returns a new machine in the common state, which Had describes.
	Begin func() P
	Had   string
	// One and Other are the two machines' events. They should lead to states that differ in one field only.
	One, Other []E
	// Then lists events that tell the two states apart. It may be empty if Inspect shows the difference.
	Then []E
}

// Twins for each kind of machine.
type (
	NodeTwins   = Twins[*Probe, raft.Event]
	ServerTwins = Twins[*Service, kv.ServerEvent]
	ClientTwins = Twins[*Client, kv.ClientEvent]
)

// twin is a machine outside a run.
type twin[P, E any] interface {
	clone() P
	state() stateEncoder
	describe(E) string
	// react gives the machine an event and describes its effects.
	react(E) []string
	// visible describes the state that Inspect reports.
	visible() []string
}

// Check fails if a machine shares memory with its clone, or if AppendState hides a difference that matters.
func (t Twins[P, E]) Check() {
	t.checkClone()
	t.checkAppendState()
}

// checkClone interleaves the two machines' events, because a slice is only shared until it outgrows its capacity.
func (t Twins[P, E]) checkClone() {
	original := t.Begin()
	clone := original.clone()
	got := fmt.Sprintf("%s. The clone got %s", describeAll(original, t.One), describeAll(original, t.Other))
	for i := range max(len(t.One), len(t.Other)) {
		turn := func(machine P, events []E) branch {
			return branch{machine.state(), func() {
				if i < len(events) {
					machine.react(events[i])
				}
			}}
		}
		expectIndependent(t.Had, got, turn(original, t.One), turn(clone, t.Other))
	}
}

// checkAppendState avoids Clone, so that a bug there can't hide the difference.
func (t Twins[P, E]) checkAppendState() {
	one := t.Begin()
	reactToAll(one, t.One)
	other := t.Begin()
	reactToAll(other, t.Other)
	if !bytes.Equal(one.state().AppendState(nil), other.state().AppendState(nil)) {
		return
	}

	ofOne := slices.Concat(one.visible(), reactToAll(one, t.Then), one.visible())
	ofOther := slices.Concat(other.visible(), reactToAll(other, t.Then), other.visible())
	if slices.Equal(ofOne, ofOther) {
		return
	}
	when := ""
	if len(t.Then) > 0 {
		when = "after " + describeAll(one, t.Then) + ", "
	}
	Fail(Mismatch{
		Mistake:  "AppendState gave the same bytes for two different states",
		Had:      t.Had,
		Got:      fmt.Sprintf("%s. A second machine, starting from the same state, got %s", describeAll(one, t.Other), describeAll(one, t.One)),
		Expected: "different bytes from AppendState",
		Found:    fmt.Sprintf("the same bytes, although %sthe machines differ. Only one of them shows this: %s", when, firstDifference(ofOther, ofOne)),
		Rule:     "If AppendState gives the same bytes for two machines, they must behave the same. So AppendState must include every field that can affect a later step.",
	})
}

func reactToAll[P twin[P, E], E any](machine P, events []E) (did []string) {
	for _, ev := range events {
		did = append(did, machine.react(ev)...)
	}
	return did
}

func describeAll[P twin[P, E], E any](machine P, events []E) string {
	if len(events) == 0 {
		return "no event"
	}
	var phrases []string
	for _, ev := range events {
		phrases = append(phrases, machine.describe(ev))
	}
	return strings.Join(phrases, "; then ")
}

// firstDifference returns the first phrase in which two lists differ. They must not be equal.
func firstDifference(a, b []string) string {
	for i, phrase := range a {
		if i >= len(b) || phrase != b[i] {
			return phrase
		}
	}
	return b[len(a)]
}
