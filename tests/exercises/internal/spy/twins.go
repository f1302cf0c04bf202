package spy

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/raft"
)

// Twins are two machines with a common past, which then get different events. They test the two methods that each
// new field needs. Clone must not share the field, and AppendState must show it.

// Twins describes a test of Clone and AppendState. P is *[Probe], *[Service] or *[Client], and E the type of its events.
type Twins[P twin[P, E], E any] struct {
	// Begin returns a new machine after the common past, and Had describes its state.
	Begin func() P
	Had   string
	// One and Other are the events of the two machines. They should lead to states that differ in one field only.
	One, Other []E
	// Then has events to which these states react differently. It may be empty if Inspect shows the difference.
	Then []E
}

// The twins of each kind of machine.
type (
	NodeTwins   = Twins[*Probe, raft.Event]
	ServerTwins = Twins[*Service, kv.ServerEvent]
	ClientTwins = Twins[*Client, kv.ClientEvent]
)

// twin is a machine outside a run.
type twin[P, E any] interface {
	clone() P
	state() encoder
	describe(E) string
	// react gives the machine an event, and returns its effects in words.
	react(E) []string
	// visible returns the state that Inspect reports, in words.
	visible() []string
}

// Check fails if a machine shares memory with its clone, or if AppendState hides a difference that matters.
func (t Twins[P, E]) Check() {
	t.checkClone()
	t.checkAppendState()
}

// checkClone lets the two machines take turns, because a slice is shared only until it outgrows its memory.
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

// checkAppendState uses no clone, so that a mistake in Clone cannot hide the difference.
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
		Got:      fmt.Sprintf("%s. A second machine got %s", describeAll(one, t.Other), describeAll(one, t.One)),
		Expected: "different bytes from AppendState",
		Found:    fmt.Sprintf("equal bytes, although %sonly one of the two has this result: %s", when, firstDifference(ofOther, ofOne)),
		Rule:     "Machines with equal bytes must behave alike. So AppendState appends each field that can affect a later step.",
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
