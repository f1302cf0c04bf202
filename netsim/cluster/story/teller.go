package story

import (
	"fmt"
	"slices"
	"strings"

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
	// Contradicted marks the event that a violation contradicts.
	Contradicted bool
}

// Kind is the type of a step.
type Kind uint8

// The kinds of steps.
const (
	Other     Kind = iota
	Asked          // a step in the tries of a client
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
	Proposed       // a leader appended the entry to its log
)

// resumed is the kind of the record that stands for the state in which a watcher begins.
const resumed = ^netsim.Kind(0)

// Teller makes the story of a subject.
type Teller struct {
	s     *cluster.Session
	until netsim.EventID
	about Subject
	view  cluster.View // after the last event, as far as [cluster.World.Refresh] updates it
	lines []Line
	fold  int  // the first line that a repetition may join
	idle  bool // the run has no further event, unless an action causes one

	w       watcher
	inquiry *inquiry // in place of w, for a violation
}

// watcher follows a subject through the events, and adds lines.
type watcher interface {
	// observe looks at an event and at the state after it.
	observe(t *Teller, r *netsim.Record)
	// over reports whether the story is complete.
	over() bool
}

// New returns a Teller for the events after the present of s, up to the event until. It takes over
// s, which must keep a trace: pass a clone. See also [Subject.Before].
func New(s *cluster.Session, about Subject, until netsim.EventID) *Teller {
	t := &Teller{s: s, until: until, about: about}
	switch {
	case about.Violation != 0:
		t.inquiry = newInquiry(s)
	case about.Event != 0:
		t.watch(s, &incident{event: about.Event})
	case about.Elected != 0:
		t.watch(s, &election{term: about.Elected})
	case about.Client != 0:
		t.watch(s, &replication{op: &operation{client: about.Client, seq: about.Seq}})
	default:
		t.watch(s, &search{})
	}
	return t
}

// watch starts a watcher at the present of a session.
func (t *Teller) watch(s *cluster.Session, w watcher) {
	t.s, t.w = s, w
	s.View(&t.view)
	w.observe(t, &netsim.Record{ID: s.Events(), At: s.Now(), Kind: resumed})
}

// Lines returns the steps in the order of their events.
func (t *Teller) Lines() []Line { return t.lines }

// At returns the number of events up to which the Teller has come. After the end of Work, it
// is less than until only if the story is final.
func (t *Teller) At() netsim.EventID {
	if q := t.inquiry; q != nil && q.violation.Event > 0 {
		return q.violation.Event - 1
	}
	if t.idle {
		return t.until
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
	t.idle = true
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
	for ; events > 0 && !t.w.over(); events-- {
		r := t.step()
		if r == nil {
			return true
		}
		t.s.Refresh(&t.view, r)
		t.w.observe(t, r)
	}
	return t.w.over()
}

// tell adds a line.
func (t *Teller) tell(r *netsim.Record, kind Kind, server raft.ID, text string) *Line {
	t.lines = append(t.lines, Line{At: r.At, Event: r.ID, Kind: kind, Server: server, Text: text, Times: 1})
	return &t.lines[len(t.lines)-1]
}

// once adds a line, unless an equal one was told since the last proposal. Then it returns that one.
func (t *Teller) once(r *netsim.Record, kind Kind, server raft.ID, text string) (earlier *Line) {
	if i := slices.IndexFunc(t.lines[t.fold:], func(l Line) bool { return l.Text == text }); i >= 0 {
		return &t.lines[t.fold+i]
	}
	t.tell(r, kind, server, text)
	return nil
}

// repeat is like once, but counts the repetitions.
func (t *Teller) repeat(r *netsim.Record, kind Kind, server raft.ID, text string) {
	if l := t.once(r, kind, server, text); l != nil {
		l.Times++
		l.Detail = "The last time is at " + seconds(r.At) + "."
	}
}

func leads(s *cluster.ServerView) bool { return s.Up && s.Raft.Role == raft.Leader }

// explain adds a sentence to the detail.
func (l *Line) explain(sentence string) { l.Detail = strings.TrimSpace(l.Detail + " " + sentence) }

// String returns the text of the line, with the number of repetitions.
func (l *Line) String() string {
	if l.Times > 1 {
		return fmt.Sprintf("%s (%d times)", l.Text, l.Times)
	}
	return l.Text
}
