// Package entrytext words the card of a log entry: how things stand, and why, in at most three sentences.
//
// Each sentence is true of the instant of the view. If a fact is unknown or a claim has no proof, the text says
// less. In particular, the number of copies decides nothing: an entry on a majority can still be lost, and one
// that the leader lacks can come back (Figure 8).
package entrytext

import (
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/known"
	"raftarium/viz/internal/names"
)

// Subject is an entry in the row of a server. It stays the same when the server overwrites the entry.
type Subject struct {
	Server raft.ID
	Index  raft.Index
	Term   raft.Term
}

// Find returns the entry, or nil if the row does not have it. overwritten reports that the server has replaced
// or removed it.
func (s Subject) Find(v *cluster.View) (e *raft.Entry, overwritten bool) {
	server := v.Server(s.Server)
	if server == nil || s.Index < server.Raft.FirstIndex() {
		return nil, false
	}
	if e := server.Raft.Entry(s.Index); e != nil && e.Term == s.Term {
		return e, false
	}
	if e := overwrittenAt(server, s.Index); e != nil && e.Term == s.Term {
		return e, true
	}
	return nil, false
}

// At returns the entry that a server has at an index or, with overwritten, the last one that it has overwritten
// there. The term is 0 if there is no such entry.
func At(v *cluster.View, id raft.ID, index raft.Index, overwritten bool) Subject {
	subject := Subject{Server: id, Index: index}
	server := v.Server(id)
	if server == nil {
		return subject
	}
	e := server.Raft.Entry(index)
	if overwritten {
		e = overwrittenAt(server, index)
	}
	if e != nil {
		subject.Term = e.Term
	}
	return subject
}

func overwrittenAt(s *cluster.ServerView, index raft.Index) *raft.Entry {
	for i := range s.Overwritten {
		if s.Overwritten[i].Index == index {
			return &s.Overwritten[i]
		}
	}
	return nil
}

// Secrecy is the reason why a lesson limits the text.
type Secrecy uint8

// The degrees of secrecy.
const (
	NoSecrets   Secrecy = iota
	AnswerAhead         // a question or a task is still to come, so the text only repeats the row
	AtQuestion          // a question is open, and any fact could be its answer
)

// In has the state of the run at the playhead.
type In struct {
	Run  *cluster.Session
	View *cluster.View
	// Notes are the latest notes up to the playhead, oldest first. AllNotes reports that there are no earlier ones.
	Notes    []cluster.Note
	AllNotes bool
	// Foreign reports that a machine is not ours, so it may have any bug.
	Foreign bool
	// DoubtfulLogs reports that the run starts from given logs that Raft may be unable to produce.
	DoubtfulLogs bool
	Secrecy      Secrecy
	HidesTerms   bool
}

// Text is the content of a card.
type Text struct {
	Title string
	// Verdict begins the first sentence, and Rest follows it directly, with its punctuation.
	Verdict, Rest string
}

// String returns the sentences of the text.
func (t Text) String() string { return t.Verdict + t.Rest }

// describer has an entry with its surroundings.
type describer struct {
	In
	server      *cluster.ServerView
	entry       *raft.Entry
	overwritten bool // on server
	promises    bool // see [In.keepsGuarantees]
}

// Describe returns the text for an entry. It is the zero value if [Subject.Find] finds none.
func Describe(in In, subject Subject) Text {
	d := describer{In: in, server: in.View.Server(subject.Server)}
	d.entry, d.overwritten = subject.Find(in.View)
	if d.entry == nil {
		return Text{}
	}
	d.promises = in.keepsGuarantees()

	t := d.sentences()
	t.Title = "Entry " + number(subject.Index) + " of " + d.name()
	if d.overwritten {
		t.Title = "Old entry " + number(subject.Index) + " of " + d.name()
	}
	return t
}

func (d *describer) sentences() Text {
	v := d.View
	switch {
	case d.Secrecy == AtQuestion:
		return compose("Answer the question first", "", "This card could give the answer away.")
	case d.Secrecy == AnswerAhead:
		return compose(d.stateInRow(), "", d.origin(), "To keep the lesson's answers secret, the card says no more for now.")
	case !v.Verdict.Safety: // an index and a term no longer identify an entry
		return compose(d.stateInRow(), "", d.origin(), "This run has a violation, so the servers may disagree.")
	case d.HidesTerms || !known.ExactState(v):
		return compose(d.stateInRow(), "", d.origin())
	case v.Ledger.CommittedTerm(d.entry.Index) == d.entry.Term:
		return d.committed()
	case !known.WholeRun(v): // the commit may be missing from the records
		return compose(d.stateInRow(), "", d.origin())
	}
	if reason := d.exclusion(); reason != "" {
		return d.excluded(reason)
	}
	return d.undecided()
}

// stateInRow returns the verdict that needs only the server's own row.
func (d *describer) stateInRow() string {
	switch s := d.server; {
	case d.overwritten:
		return d.name() + " has overwritten this entry"
	case !s.Up || !known.Field(d.View, "commitIndex"):
		return "This entry is in the log of " + d.name()
	case d.entry.Index <= s.Raft.Commit:
		return d.name() + " has marked this entry as committed"
	}
	return d.name() + " has not marked this entry as committed"
}

// compose joins a verdict, the end of its sentence, and those further sentences that are not empty.
func compose(verdict, end string, further ...string) Text {
	t := Text{Verdict: verdict, Rest: end + "."}
	for _, sentence := range further {
		t.Rest = strings.TrimSpace(t.Rest + " " + sentence)
	}
	return t
}

// name returns the name of the server whose row has the entry.
func (d *describer) name() string { return names.Server(d.server.ID) }
