package story

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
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
	Departed       // the run departs from Raft: a disabled rule would have changed this cause of a violation
	Proposed       // a leader appended the entry to its log
)

// kindInitialState is the kind of a made-up record, which a watcher gets before the first real event.
// It lets the watcher see the state in which it begins.
const kindInitialState = ^netsim.Kind(0)

// Teller makes the story of a subject. It steps a session of its own, and shows each event to a watcher,
// which adds lines. There is one watcher for each kind of subject: election, eventWatcher, entryWatcher and
// operationWatcher. A violation needs several passes over the run, and has an inquiry instead.
type Teller struct {
	session *cluster.Session
	until   netsim.EventID // the last event to look at
	about   Subject
	view    cluster.View // after the last event, as far as [cluster.World.Refresh] updates it
	lines   []Line
	// firstRepeatable is the first line that a repetition may join. It follows the last proposal, so
	// that each entry of an operation has its own lines.
	firstRepeatable int
	idle            bool // the run has no further event, unless an action causes one

	watcher watcher
	inquiry *inquiry // in place of the watcher, for a violation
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
	t := &Teller{session: s, until: until, about: about}
	switch {
	case about.Violation != 0:
		t.inquiry = newInquiry(s)
	case about.Event != 0:
		t.watch(s, &eventWatcher{event: about.Event})
	case about.Elected != 0:
		t.watch(s, &election{term: about.Elected})
	case about.Client != 0:
		t.watch(s, newOperationWatcher(about))
	default:
		t.watch(s, &search{})
	}
	return t
}

// watch starts a watcher at the present of a session.
func (t *Teller) watch(s *cluster.Session, w watcher) {
	t.session = s
	t.watcher = w
	s.View(&t.view)
	w.observe(t, &netsim.Record{ID: s.Events(), At: s.Now(), Kind: kindInitialState})
}

// completeView updates all of t.view. That is too slow for each event, so call it before a line that needs more
// than the clients and the status of the nodes, such as the configuration, a store or the links.
func (t *Teller) completeView() { t.session.View(&t.view) }

// Lines returns the steps in the order of their events.
func (t *Teller) Lines() []Line { return t.lines }

// At returns the number of events up to which the Teller has come. After the end of Work, it is less than
// the argument until of New only if the story is final: later events would add no line.
func (t *Teller) At() netsim.EventID {
	if q := t.inquiry; q != nil && q.violation.Event > 0 {
		return q.violation.Event - 1
	}
	if t.idle {
		return t.until
	}
	return t.session.Events()
}

// step returns the next event, or nil at the end.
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

// cloneSession returns a copy of the session without its trace.
func (t *Teller) cloneSession() *cluster.Session {
	c := t.session.Clone()
	c.KeepLast(0)
	return c
}

// Work continues for a number of events. It reports whether the story is complete.
func (t *Teller) Work(events int) (done bool) {
	if t.inquiry != nil {
		return t.inquiry.work(t, events)
	}
	for ; events > 0 && !t.watcher.over(); events-- {
		r := t.step()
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

// tellOnce adds a line, unless an equal one was told since the last proposal. Then it returns that one.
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

// lastTime returns the detail of a line with repetitions, because the line itself has the time of the first.
func lastTime(r *netsim.Record) string {
	return "The last time is at " + words.InSeconds(r.At.Duration()) + "."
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

// actor returns the server that handles an event. For an event of a client, it is the sender.
func actor(r *netsim.Record) raft.ID {
	for _, n := range [2]netsim.NodeID{r.Node, r.Peer} {
		if n > 0 && n <= script.MaxServers {
			return raft.ID(n)
		}
	}
	return raft.None
}
