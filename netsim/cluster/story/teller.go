package story

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/searchwork"
	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Line is one step in an explanation.
type Line struct {
	At    netsim.Time
	Event netsim.EventID
	Kind  Kind
	// Server is the server that took the step, or None.
	Server raft.ID
	Text   string
	// Detail explains the consequence, if it is not obvious: "A majority has it, but ...".
	Detail string
	// Times is how many identical steps the line represents, at least 1. At and Event refer to the first.
	Times int
	// Contradicted marks the event that a violation contradicts.
	Contradicted bool
}

// Kind is the type of a step.
type Kind uint8

// The kinds of steps.
const (
	Other     Kind = iota
	Asked          // part of a client's attempts
	Stored         // a server has the entry on its disk
	Dropped        // an entry was replaced or lost, or a message was lost
	Stopped        // a server crashed or stepped down, or a client gave up
	Voted          // a server granted or refused a vote
	Elected        // a candidate won
	Committed      // the entry is committed
	Applied        // a server applied the entry
	Answered       // the client has its reply
	Violated       // a checker found a violation
	Departed       // a disabled rule would have changed this cause of a violation
	Proposed       // a leader appended the entry; also marks an explained event
)

// kindInitialState marks a synthetic record that lets a watcher see the initial state before the first real event.
const kindInitialState = ^netsim.Kind(0)

// Teller builds the explanation of a [Subject] by replaying its own session. Call [Teller.Work] until it returns true,
// then read [Teller.Lines].
type Teller struct {
	session *cluster.Session
	until   netsim.EventID // the last event to look at
	about   Subject
	view    cluster.View // the state after the last event; only partly updated, see completeView
	lines   []Line
	// firstRepeatable is the first line that a repeat may be merged into. It advances with each proposal, so that each
	// of an operation's entries gets its own lines.
	firstRepeatable int
	idle            bool // step has run out of events

	watcher watcher
	tracer  *violationTracer // used instead of watcher for a violation, which needs several passes
}

// watcher follows a subject from event to event, adding lines to the Teller. Each kind of subject except a violation
// has its own implementation.
type watcher interface {
	// observe is called after each event.
	observe(t *Teller, r *netsim.Record)
	// over reports whether the explanation is complete.
	over() bool
}

// New returns a Teller that covers the events from s's current position up to and including until. It takes ownership
// of s, so pass a clone, which must keep a trace. See also [Subject.Before].
func New(s *cluster.Session, about Subject, until netsim.EventID) *Teller {
	t := &Teller{session: s, until: until, about: about}
	switch {
	case about.Violation != 0:
		t.tracer = newViolationTracer(s)
	case about.Event != 0:
		t.watch(s, &eventWatcher{event: about.Event})
	case about.Elected != 0:
		t.watch(s, &electionWatcher{term: about.Elected})
	case about.Client != 0:
		t.watch(s, newOperationWatcher(about))
	default:
		t.watch(s, &entrySearch{})
	}
	return t
}

// watch starts w at s's current position.
func (t *Teller) watch(s *cluster.Session, w watcher) {
	t.session = s
	t.watcher = w
	s.View(&t.view)
	w.observe(t, &netsim.Record{ID: s.Events(), At: s.Now(), Kind: kindInitialState})
}

// completeView refreshes all of t.view, which is too slow to do for every event. Call it before reading anything other
// than the clients and node statuses, such as the configuration, stores or links.
func (t *Teller) completeView() { t.session.View(&t.view) }

// Lines returns the lines so far, in event order.
func (t *Teller) Lines() []Line { return t.lines }

// At returns the last event that the Teller has covered. Once Work is done, a result below the until passed to New
// means that the explanation is final: later events would add nothing.
func (t *Teller) At() netsim.EventID {
	if vt := t.tracer; vt != nil && vt.violation.Event > 0 && !vt.provisional {
		return vt.violation.Event - 1
	}
	if t.idle {
		return t.until
	}
	return t.session.Events()
}

// step runs the next event and returns its record, or nil at the end.
func (t *Teller) step() *netsim.Record {
	for before := t.session.Events(); before < t.until && t.session.Step(); {
		if t.session.Events() > before {
			r, _ := t.session.Trace(t.session.Events())
			return r
		}
	}
	t.idle = true
	return nil
}

// Work processes up to the given number of events, and reports whether the explanation is complete.
func (t *Teller) Work(events int) (done bool) {
	if t.tracer != nil {
		return t.tracer.work(t, events)
	}
	for events > 0 && !t.watcher.over() {
		var r *netsim.Record
		events -= searchwork.Cost(t.session.Judge(), func() { r = t.step() })
		if r == nil {
			return true
		}
		t.session.Refresh(&t.view, r)
		t.watcher.observe(t, r)
	}
	return t.watcher.over()
}

// tell adds a line. The result is valid until the next line is added.
func (t *Teller) tell(r *netsim.Record, kind Kind, server raft.ID, text string) *Line {
	t.lines = append(t.lines, Line{At: r.At, Event: r.ID, Kind: kind, Server: server, Text: text, Times: 1})
	return &t.lines[len(t.lines)-1]
}

// tellOnce adds a line and returns nil. If the same text has appeared since the last proposal, it returns that line
// instead.
func (t *Teller) tellOnce(r *netsim.Record, kind Kind, server raft.ID, text string) (earlier *Line) {
	if i := slices.IndexFunc(t.lines[t.firstRepeatable:], func(l Line) bool { return l.Text == text }); i >= 0 {
		return &t.lines[t.firstRepeatable+i]
	}
	t.tell(r, kind, server, text)
	return nil
}

// tellRepeated is like tellOnce, but counts the repetitions.
func (t *Teller) tellRepeated(r *netsim.Record, kind Kind, server raft.ID, text string) {
	if l := t.tellOnce(r, kind, server, text); l != nil {
		l.Times++
		l.Detail = lastTime(r)
	}
}

// lastTime returns the Detail for a repeated line, whose own timestamp shows only the first occurrence.
func lastTime(r *netsim.Record) string {
	return "The last of these is at " + words.InSeconds(r.At.Duration()) + "."
}

// explain appends a sentence to Detail.
func (l *Line) explain(sentence string) { l.Detail = strings.TrimSpace(l.Detail + " " + sentence) }

// String returns the line's text, followed by its repeat count if that is above 1.
func (l *Line) String() string {
	if l.Times > 1 {
		return fmt.Sprintf("%s (%d times)", l.Text, l.Times)
	}
	return l.Text
}

// actor returns the server that handles an event or, if a client handles it, the server that sent the message.
func actor(r *netsim.Record) raft.ID {
	for _, n := range [2]netsim.NodeID{r.Node, r.Peer} {
		if n > 0 && n <= script.MaxServers {
			return raft.ID(n)
		}
	}
	return raft.None
}
