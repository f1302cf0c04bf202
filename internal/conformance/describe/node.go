// Package describe puts a Raft node's events, effects and changes of state into words, for tests that drive a machine
// one step at a time. It uses the Go names of types and fields, so that readers can search their code for them.
package describe

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"raftarium/internal/words"
	"raftarium/raft"
)

// Event describes a node's event, as in "Saved with Seq 3".
func Event(ev raft.Event) string { return NewNarrator().Event(ev) }

// EventAfter is like [Event], but numbers requests as a [Narrator] does for a node that got the given
// handles since it started.
func EventAfter(handles []raft.Handle, ev raft.Event) string {
	n := NewNarrator()
	for _, h := range handles {
		n.number(h)
	}
	return n.Event(ev)
}

// Effects returns one phrase for each effect of a step.
func Effects(out *raft.Effects) []string { return NewNarrator().Effects(out) }

// Narrator describes one node's steps, in order.
type Narrator struct {
	// requests renumbers handles from 1, because a probe's handles have 13 digits.
	requests map[raft.Handle]int
	// hasRead is set by the first Read, after which a Round of 0 is worth showing.
	hasRead bool
}

// NewNarrator returns a Narrator for a node that has just started.
func NewNarrator() *Narrator { return &Narrator{requests: map[raft.Handle]int{}} }

// number returns h's request number, assigning one if necessary.
func (n *Narrator) number(h raft.Handle) int {
	if n.requests[h] == 0 {
		n.requests[h] = len(n.requests) + 1
	}
	return n.requests[h]
}

func (n *Narrator) requestName(h raft.Handle) string {
	if n.requests[h] == 0 {
		return fmt.Sprintf("Handle %d", h)
	}
	return fmt.Sprintf("request %d", n.requests[h])
}

// Event describes the node's next event.
func (n *Narrator) Event(ev raft.Event) string {
	switch ev := ev.(type) {
	case *raft.Start:
		return describeStart(ev)
	case *raft.Deliver:
		return fmt.Sprintf("%v from %s: %s", ev.Msg.Kind(), Server(ev.From), n.fields(ev.Msg)) + earlyReplyNote(ev)
	case *raft.TimerFired:
		return "TimerFired for " + timerName(ev.Key)
	case *raft.Saved:
		return fmt.Sprintf("Saved with Seq %d", ev.Seq)
	case *raft.Propose:
		return n.describePropose(ev)
	case *raft.Read:
		n.hasRead = true
		return fmt.Sprintf("Read (request %d)", n.number(ev.Handle))
	case *raft.Compact:
		return fmt.Sprintf("Compact with Index %d", ev.Index)
	case *raft.ChangeMembership:
		return fmt.Sprintf("ChangeMembership with the Voters %s (request %d)", Servers(ev.Voters), n.number(ev.Handle))
	}
	return TypeName(ev)
}

// earlyReplyNote explains a reply with both Success and a ConflictIndex (see [raft.AppendEntriesReply]), and returns ""
// for other messages. The course doesn't teach such replies, so they would look like a bug in the test.
func earlyReplyNote(ev *raft.Deliver) string {
	reply, ok := ev.Msg.(*raft.AppendEntriesReply)
	if !ok || !reply.Success || reply.ConflictIndex == 0 {
		return ""
	}
	return fmt.Sprintf(" (an early reply: %s is still storing entry %d)", Server(ev.From), reply.ConflictIndex-1)
}

func (n *Narrator) describePropose(ev *raft.Propose) string {
	var numbers []int
	for _, p := range ev.Proposals {
		numbers = append(numbers, n.number(p.Handle))
	}
	switch len(numbers) {
	case 0:
		return "Propose without commands"
	case 1:
		return fmt.Sprintf("Propose with one command (request %d)", numbers[0])
	}
	return fmt.Sprintf("Propose with %d commands (requests %d to %d)", len(numbers), numbers[0], numbers[len(numbers)-1])
}

func describeStart(ev *raft.Start) string {
	text := fmt.Sprintf("Start as %s, with Term %d, Vote %d", Server(ev.ID), ev.State.Term, ev.State.Vote)
	if ev.Snapshot != nil {
		text += ", " + describeSnapshot(ev.Snapshot)
	}
	return text + ", " + Entries(ev.Log)
}

// Effects returns one phrase for each effect of a step.
func (n *Narrator) Effects(out *raft.Effects) (did []string) {
	for _, s := range out.Saves {
		did = append(did, describeSave(s))
	}
	for _, t := range out.Timers {
		did = append(did, Timer(timerName(t.Key), t.Cancel, t.Min, t.Max))
	}
	for _, a := range out.Applies {
		if a.Snapshot != nil {
			did = append(did, "Apply "+describeSnapshot(a.Snapshot)+afterSave(a.After))
		}
		if a.Snapshot == nil || len(a.Entries) > 0 {
			did = append(did, "Apply "+Entries(a.Entries)+afterSave(a.After))
		}
	}
	for _, a := range out.Answers {
		did = append(did, "Answer "+Answer(a, n.requestName(a.Handle))+afterSave(a.After))
	}
	return append(did, n.describeSends(out.Sends)...)
}

// describeSends merges consecutive identical messages into one phrase that lists their receivers.
func (n *Narrator) describeSends(sends []raft.Send) (did []string) {
	var receivers []raft.ID
	for i, s := range sends {
		receivers = append(receivers, s.To)
		nextIsEqual := i+1 < len(sends) && sends[i+1].After == s.After && reflect.DeepEqual(sends[i+1].Msg, s.Msg)
		if nextIsEqual && s.To != raft.None { // a message to ID 0 is a mistake, so it gets its own phrase
			continue
		}
		did = append(did, fmt.Sprintf("send %s to %s%s: %s", TypeName(s.Msg), Servers(receivers), afterSave(s.After), n.fields(s.Msg)))
		receivers = nil
	}
	return did
}

func describeSave(s raft.Save) string {
	text := fmt.Sprintf("Save %d: Term %d, Vote %d", s.Seq, s.State.Term, s.State.Vote)
	if s.Snapshot != nil {
		text += ", " + describeSnapshot(s.Snapshot)
	}
	if s.From != 0 || len(s.Entries) > 0 {
		text += fmt.Sprintf(", From %d, %s", s.From, Entries(s.Entries))
	}
	if s.Quiet {
		text += ", Quiet"
	}
	return text
}

func afterSave(seq raft.SaveSeq) string {
	if seq == 0 {
		return ""
	}
	return fmt.Sprintf(" after Save %d", seq)
}

// Timer describes how a step sets or cancels the named timer.
func Timer(name string, cancel bool, shortest, longest time.Duration) string {
	switch {
	case cancel:
		return "cancel " + name
	case shortest == longest:
		return fmt.Sprintf("set %s to %v", name, shortest)
	}
	return fmt.Sprintf("set %s to between %v and %v", name, shortest, longest)
}

// Answer returns text like "Accepted for request 1, Index 2, Term 1".
func Answer(a raft.Answer, request string) string {
	text := GoName(a.Outcome) + " for " + request
	if a.Outcome == raft.Accepted || a.Index != 0 {
		text += fmt.Sprintf(", Index %d", a.Index)
	}
	if a.Outcome == raft.Accepted || a.Term != 0 {
		text += fmt.Sprintf(", Term %d", a.Term)
	}
	if a.Outcome == raft.NotLeader || a.Leader != raft.None {
		text += fmt.Sprintf(", Leader %d", a.Leader)
	}
	return text
}

func describeSnapshot(s *raft.Snapshot) string {
	return fmt.Sprintf("a snapshot up to entry %d of term %d", s.Index, s.Term)
}

// Entries returns text like "entry 1 of term 1, entries 2 to 4 of term 3".
func Entries(entries []raft.Entry) string {
	const maxRuns = 5
	var runs []string
	for len(entries) > 0 && len(runs) < maxRuns {
		first := entries[0]
		n := 1
		for n < len(entries) && entries[n].Term == first.Term && entries[n].Index == first.Index+raft.Index(n) {
			n++
		}
		if n == 1 {
			runs = append(runs, fmt.Sprintf("entry %d of term %d", first.Index, first.Term))
		} else {
			runs = append(runs, fmt.Sprintf("entries %d to %d of term %d", first.Index, entries[n-1].Index, first.Term))
		}
		entries = entries[n:]
	}
	switch {
	case len(runs) == 0:
		return "no entries"
	case len(entries) > 0:
		runs = append(runs, fmt.Sprintf("and %d more", len(entries)))
	}
	return strings.Join(runs, ", ")
}

// optionalFields lists message fields that the course teaches late or never. They're normally omitted when zero.
var optionalFields = []string{"Round", "ConflictTerm", "ConflictIndex", "Transfer", "Config", "Offset"}

// Fields returns text like "Term 1, Granted true".
func Fields(m raft.Message) string { return NewNarrator().fields(m) }

func (n *Narrator) fields(m raft.Message) string {
	message := reflect.Indirect(reflect.ValueOf(m))
	if !message.IsValid() {
		return "nil"
	}
	var fields []string
	for field, value := range message.Fields() {
		isNeeded := field.Name == "Round" && n.hasRead
		if value.IsZero() && slices.Contains(optionalFields, field.Name) && !isNeeded {
			continue
		}
		switch value := value.Interface().(type) {
		case []raft.Entry:
			fields = append(fields, Entries(value))
		case []byte:
			fields = append(fields, fmt.Sprintf("%d bytes of %s", len(value), field.Name))
		case raft.Config:
			fields = append(fields, "the Voters "+Servers(value.Voters))
		default:
			fields = append(fields, fmt.Sprintf("%s %v", field.Name, value))
		}
	}
	return strings.Join(fields, ", ")
}

func timerName(key raft.TimerKey) string {
	if key > raft.TimerLeaseB {
		return fmt.Sprintf("the timer with the Key %d", key)
	}
	return "Timer" + GoName(key)
}

// GoName derives a constant's Go name from its String: "not leader" becomes "NotLeader".
func GoName(constant fmt.Stringer) string {
	var name strings.Builder
	for word := range strings.FieldsSeq(constant.String()) {
		name.WriteString(words.Capitalize(word))
	}
	return name.String()
}

// TypeName returns the name of a pointer's element type.
func TypeName(pointer any) string {
	if pointer == nil {
		return "nil"
	}
	return reflect.TypeOf(pointer).Elem().Name()
}

// Server returns a name such as "S1", or "nobody".
func Server(id raft.ID) string {
	if id == raft.None {
		return "nobody"
	}
	return words.Name(id)
}

// Servers returns a list such as "S1 S2", or "none".
func Servers(ids []raft.ID) string {
	if len(ids) == 0 {
		return "none"
	}
	var names []string
	for _, id := range ids {
		if id == raft.None {
			names = append(names, "0 (not a server)")
		} else {
			names = append(names, Server(id))
		}
	}
	return strings.Join(names, " ")
}
