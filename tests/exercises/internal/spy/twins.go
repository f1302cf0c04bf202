package spy

// Twins are two machines with a common past, which then get different events. They test the two methods that each
// new field needs. Clone must not share the field, and AppendState must show it.

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/raft"
)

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

func (p *Probe) state() encoder                { return p.machine }
func (p *Probe) describe(ev raft.Event) string { return DescribeEvent(ev) }

// visible has only the fields that every node reports. The others may be statistics, which AppendState can omit.
func (p *Probe) visible() []string {
	st := p.Status()
	state := raft.Status{Role: st.Role, Term: st.Term, Vote: st.Vote, Leader: st.Leader, Snapshot: st.Snapshot, Log: st.Log, Commit: st.Commit}
	return nodeStep{out: new(raft.Effects), before: new(raft.Status), after: &state}.describeChanges()
}

func (p *Probe) react(ev raft.Event) []string {
	if compact, ok := ev.(*raft.Compact); ok && compact.Index > p.applied {
		return nil // the node applies later, so no service could ask for this yet
	}
	return DescribeEffects(&p.Step(ev).Effects)
}

func (s *Service) clone() *Service                   { return &Service{server: s.server.Clone()} }
func (s *Service) state() encoder                    { return s.server }
func (s *Service) describe(ev kv.ServerEvent) string { return describeServerEvent(ev) }
func (s *Service) react(ev kv.ServerEvent) []string  { return describeServerEffects(s.step(ev)) }

func (s *Service) visible() []string { return describeNewValues(nil, valuesOf(s.Status())) }

func (c *Client) clone() *Client                    { return &Client{client: c.client.Clone()} }
func (c *Client) state() encoder                    { return c.client }
func (c *Client) describe(ev kv.ClientEvent) string { return describeClientEvent(ev) }
func (c *Client) visible() []string                 { return nil }

func (c *Client) react(ev kv.ClientEvent) []string {
	requests := len(c.Requests)
	results := len(c.Results)
	c.Step(ev)
	return describeClientEffects(&kv.ClientEffects{Sends: c.Requests[requests:], Done: c.Results[results:]})
}
