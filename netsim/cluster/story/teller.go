package story

import (
	"fmt"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// Line is one step of a story.
type Line struct {
	At    netsim.Time
	Event netsim.EventID
	Kind  Kind
	// Server took the step; None if no server did.
	Server raft.ID
	Text   string
	// Detail explains the consequence, if it is not obvious: "A majority has it, but ...".
	Detail string
	// Times is the number of equal steps that the line stands for, at least 1. At and Event belong
	// to the first one.
	Times int
}

// Kind is the type of a step.
type Kind uint8

// The kinds of steps.
const (
	Other     Kind = iota
	Asked          // a client sent a request
	Stored         // a server has the entry on its disk
	Dropped        // a server replaced the entry, or lost it
	Stopped        // a server crashed or stepped down
	Voted          // a server granted or refused a vote
	Elected        // a candidate won
	Committed      // the entry is committed
	Applied        // a server applied the entry
	Answered       // the client has its reply
	Violated       // a checker found a violation
	Departed       // a disabled rule would have changed this cause of a violation
)

// stride is the number of events between two copies of the session during the search. The story
// begins at most two strides before the first message about its subject.
const stride = 2048

// Teller makes the story of a subject.
type Teller struct {
	s     *cluster.Session
	until netsim.EventID
	about Subject
	found bool
	// kept and older are copies of the session, to which the Teller returns when it finds the
	// subject.
	kept, older *cluster.Session
	view        cluster.View
	lines       []Line
	request     Line // the last request of a client, before the entry is known
	w           watcher
	inquiry     *inquiry // in place of w, for a violation
}

// watcher compares the states before and after an event, and adds lines.
type watcher interface {
	// record looks at the event itself, such as a message that arrived. The view of t is older.
	record(t *Teller, r *netsim.Record)
	// observe looks at the state after an event.
	observe(t *Teller, v *cluster.View, r *netsim.Record)
	// over reports whether nothing more can happen.
	over() bool
}

// New returns a Teller for the events after the present of s, up to the event until. It takes over
// s, which must keep a trace: pass a clone.
func New(s *cluster.Session, about Subject, until netsim.EventID) *Teller {
	if about.Violation != 0 {
		return &Teller{s: s, until: until, about: about, inquiry: newInquiry(s)}
	}
	t := &Teller{s: s, until: until, about: about, kept: s.Clone()}
	t.kept.KeepLast(0)
	if about.Elected != 0 {
		t.w = &election{term: about.Elected}
	} else {
		t.w = &entry{index: about.Index, term: about.Term, client: about.Client, seq: about.Seq}
	}
	return t
}

// Lines returns the steps in the order of their events.
func (t *Teller) Lines() []Line { return t.lines }

// At returns the number of events up to which the Teller has come.
func (t *Teller) At() netsim.EventID {
	if q := t.inquiry; q != nil && q.violation.Event > 0 {
		return q.violation.Event - 1
	}
	return t.s.Events()
}

// step returns the next event, or nil at the end.
func (t *Teller) step() *netsim.Record {
	for before := t.s.Events(); before < t.until && t.s.Step(); {
		if t.s.Events() > before {
			r, _ := t.s.Trace(t.s.Events())
			return r
		}
	}
	return nil
}

// copy returns a copy of the session without its trace.
func (t *Teller) copy() *cluster.Session {
	c := t.s.Clone()
	c.KeepLast(0)
	return c
}

// Work continues for a number of events. It reports whether the story is complete.
func (t *Teller) Work(events int) (done bool) {
	if t.inquiry != nil {
		return t.inquiry.work(t, events)
	}
	for range events {
		if t.s.Events() >= t.until || t.w.over() {
			return true
		}
		if !t.s.Step() {
			return true
		}
		r, ok := t.s.Trace(t.s.Events())
		if !ok {
			continue // the step was not carried out
		}
		if !t.found {
			t.search(r)
			continue
		}
		t.w.record(t, r)
		t.s.View(&t.view)
		t.w.observe(t, &t.view, r)
	}
	return t.s.Events() >= t.until || t.w.over()
}

// search looks for the first message about the subject, and returns to a copy before it.
func (t *Teller) search(r *netsim.Record) {
	if mentions(t.about, r.Payload) || t.alone() {
		from := t.older
		if from == nil {
			from = t.kept
		}
		t.s, t.kept, t.older, t.found = from, nil, nil, true
		t.s.View(&t.view)
		t.w.observe(t, &t.view, nil)
		return
	}
	if t.s.Events()%stride == 0 {
		t.older, t.kept = t.kept, t.s.Clone()
		t.kept.KeepLast(0)
	}
}

// alone reports whether the cluster has one server, which sends no message about its entries.
func (t *Teller) alone() bool { return t.s.Config().Servers == 1 }

// mentions reports whether a message is about the subject.
func mentions(s Subject, payload any) bool {
	switch m := payload.(type) {
	case *raft.AppendEntries:
		for i := range m.Entries {
			if e := &m.Entries[i]; s.Index != 0 && e.Index == s.Index && (s.Term == 0 || e.Term == s.Term) {
				return true
			}
		}
	case *kv.Request:
		return s.Client != 0 && m.Client == s.Client && m.Seq == s.Seq
	case *raft.RequestVote:
		return s.Elected != 0 && m.Term == s.Elected
	}
	return false
}

// tell adds a line. An equal step with only requests, or with nothing, in between counts as a
// repetition.
func (t *Teller) tell(r *netsim.Record, kind Kind, server raft.ID, text string) *Line {
	for i := len(t.lines) - 1; i >= 0; i-- {
		l := &t.lines[i]
		if l.Text == text {
			l.Times++
			return l
		}
		if kind != Asked || l.Kind == Asked || l.Kind == Answered {
			break
		}
	}
	t.lines = append(t.lines, Line{At: r.At, Event: r.ID, Kind: kind, Server: server, Text: text, Times: 1})
	return &t.lines[len(t.lines)-1]
}

// String returns the text of the line, with the number of repetitions.
func (l *Line) String() string {
	if l.Times > 1 {
		return fmt.Sprintf("%s (%d times)", l.Text, l.Times)
	}
	return l.Text
}
