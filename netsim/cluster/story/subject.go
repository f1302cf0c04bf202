// Package story explains, step by step, what happened to a log entry, a client operation or an election, or what led to
// an event or violation.
//
// A [Subject] says what to explain, and a [Teller] produces the explanation (the "story") as a list of [Line] values.
// It replays the run from a clone or a scenario and observes it from outside, so it works for any Raft and needs
// nothing recorded during the original run. Start with teller.go.
package story

import (
	"fmt"
	"strconv"
	"strings"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// Subject identifies what to explain. Exactly one of Index, Client, Elected, Violation and Event is set, except that
// Index may accompany Client to select one of the operation's entries, and Event may accompany Violation.
type Subject struct {
	// Index and Term identify a log entry. A Term of 0 selects the first entry to appear at Index.
	Index raft.Index
	Term  raft.Term
	// Client and Seq identify an operation.
	Client kv.ClientID
	Seq    uint64
	// Elected selects a term's election.
	Elected raft.Term
	// Violation is a violation's number in time order, starting at 1. If Event is set too, the event decides, and the
	// number chooses among its violations. A number that is none of them selects the first.
	Violation int
	// Event selects an event, whose causes and direct effects are explained.
	Event netsim.EventID
}

// Title returns a heading, such as "Explanation of entry 4".
func (s Subject) Title() string {
	switch {
	case s.Violation != 0:
		return fmt.Sprintf("Explanation of violation %d", s.Violation)
	case s.Event != 0:
		return fmt.Sprintf("Explanation of event %d", s.Event)
	case s.Client != 0:
		return fmt.Sprintf("Explanation of %s's request %d", words.Upper(s.Client), s.Seq)
	case s.Elected != 0:
		return fmt.Sprintf("Explanation of term %d", s.Elected)
	}
	return fmt.Sprintf("Explanation of entry %d", s.Index)
}

// Before reports whether the session is definitely early enough for a Teller to start from. It's always false for a
// violation, whose causes may go back to the start of the run.
func (s Subject) Before(at *cluster.Session) bool {
	if s.Violation != 0 {
		return false
	}
	if s.Event != 0 {
		return at.Events()+eventReach <= s.Event
	}
	var v cluster.View
	at.View(&v)
	return !s.mayHaveBegun(&v)
}

// entryMargin is how many entries early an entry's explanation starts, in order to catch its operation's first
// attempts.
const entryMargin = 256

// highestUsedSeq returns the highest sequence number that a client may have used. Each operation takes one number, and
// one more if it registers a session.
func highestUsedSeq(c *cluster.ClientView) uint64 {
	n := uint64(c.Completed + len(c.Outstanding))
	if c.Window > 1 {
		return 2 * n
	}
	return n
}

// mayHaveBegun reports whether the subject may already have appeared in the run.
func (s Subject) mayHaveBegun(v *cluster.View) bool {
	if s.Client != 0 {
		// With several outstanding operations, a later one may be complete and no longer shown.
		c := v.Client(s.Client)
		return c == nil || max(c.Seq, c.Last.Seq, c.Registration.Seq) >= s.Seq || highestUsedSeq(c) >= s.Seq
	}
	for i := range v.Servers {
		st := &v.Servers[i].Raft
		if s.Elected != 0 && st.Term >= s.Elected {
			return true
		}
		pastItsTerm := s.Term != 0 && st.Term > s.Term
		if s.Index != 0 && (st.Last()+entryMargin >= s.Index || pastItsTerm) {
			return true
		}
	}
	return false
}

// String formats s in the syntax that [ParseSubject] accepts, such as "entry:4".
func (s Subject) String() string {
	switch {
	case s.Violation != 0 && s.Event != 0:
		return fmt.Sprintf("violation:%d@%d", s.Violation, s.Event)
	case s.Violation != 0:
		return fmt.Sprintf("violation:%d", s.Violation)
	case s.Event != 0:
		return fmt.Sprintf("event:%d", s.Event)
	case s.Client != 0:
		return fmt.Sprintf("operation:%s:%d", s.Client, s.Seq)
	case s.Elected != 0:
		return fmt.Sprintf("term:%d", s.Elected)
	case s.Term != 0:
		return fmt.Sprintf("entry:%d:%d", s.Index, s.Term)
	}
	return fmt.Sprintf("entry:%d", s.Index)
}

const subjectSyntax = "write `entry:4` for the entry at index 4, `entry:4:2` for the entry at index 4 from term 2, `operation:c1:3` for C1's third operation, `term:5` for the election in term 5, `event:120` for one event, or `violation:1` for the first violation"

// ParseSubject parses a subject, ignoring case: "entry:4", "entry:4:2" (index 4, term 2), "operation:c1:3" (C1's
// sequence number 3), "term:5", "event:120", "violation:1" or "violation:1@120" (a violation in event 120).
func ParseSubject(text string) (Subject, error) {
	name, event, hasEvent := strings.Cut(text, "@")
	s := parseName(name)
	if hasEvent {
		id, err := strconv.ParseUint(strings.TrimSpace(event), 10, 63)
		s.Event = netsim.EventID(id)
		if err != nil || id == 0 || s.Violation == 0 {
			s = Subject{}
		}
	}

	if s == (Subject{}) {
		return s, fmt.Errorf("%q is not something that can be explained: %s", text, subjectSyntax)
	}
	return s, nil
}

// parseName parses a subject without an "@". It returns the zero value for invalid text.
func parseName(text string) Subject {
	parts := strings.Split(strings.ToLower(strings.TrimSpace(text)), ":")
	// number parses parts[i], returning 0 if it's missing or invalid.
	number := func(i int) uint64 {
		if i >= len(parts) {
			return 0
		}
		n, err := strconv.ParseUint(strings.TrimSpace(parts[i]), 10, 63)
		if err != nil {
			return 0
		}
		return n
	}

	const maxNumber = 1 << 15 // limit for violation and client numbers
	var s Subject
	switch {
	case parts[0] == "entry" && len(parts) == 2, parts[0] == "entry" && len(parts) == 3 && number(2) > 0:
		s = Subject{Index: raft.Index(number(1)), Term: raft.Term(number(2))}
	case parts[0] == "violation" && len(parts) == 2 && number(1) <= maxNumber:
		s = Subject{Violation: int(number(1))}
	case parts[0] == "event" && len(parts) == 2:
		s = Subject{Event: netsim.EventID(number(1))}
	case parts[0] == "term" && len(parts) == 2:
		s = Subject{Elected: raft.Term(number(1))}
	case (parts[0] == "operation" || parts[0] == "op") && len(parts) == 3:
		parts[1] = strings.TrimPrefix(strings.TrimSpace(parts[1]), "c")
		if n := number(1); n <= maxNumber {
			s = Subject{Client: kv.ClientID(n), Seq: number(2)}
		}
		if s.Client == 0 || s.Seq == 0 {
			s = Subject{}
		}
	}
	return s
}

// entryIn returns a server that has the subject's entry, and the entry itself, or nil for both.
func (s Subject) entryIn(v *cluster.View) (*cluster.ServerView, *raft.Entry) {
	for i := range v.Servers {
		if e := v.Servers[i].Raft.Entry(s.Index); e != nil && (s.Term == 0 || e.Term == s.Term) {
			return &v.Servers[i], e
		}
	}
	return nil, nil
}
