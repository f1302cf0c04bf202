package postmortem

import (
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/story"
)

const (
	// stallNotes is the number of notes before a stall.
	stallNotes = 4
	// fewFaults is the number of faults up to which a report has room for all of them.
	fewFaults = 3
)

// selection is a list of events in which each event appears once, at the place where it was first added.
// It ignores an Event without a text, which the functions below return for "none".
type selection []Event

func (s *selection) add(events ...Event) {
	for _, e := range events {
		if e.Text != "" && !slices.ContainsFunc(*s, func(old Event) bool { return old.ID == e.ID }) {
			*s = append(*s, e)
		}
	}
}

// events returns the decisive events. A report has room for about five and drops the last ones, so the order is: the
// cause if it is known, the failure itself, and then its background.
func (r *replay) events() []Event {
	var list selection
	list.add(r.disabledRule())
	list.add(r.wrongResult()...)

	v := &r.Violation
	switch testBlamesEntry := r.Remark != ""; {
	case testBlamesEntry: // as in "committed with only 2 of 5 copies", so show that commit and its leader
		list.add(r.latest(1, func(n *cluster.Note) bool { return n.Says == cluster.SaysCommit && n.Index == v.Index })...)
		list.add(r.latest(1, isWin)...)
		list.add(r.latest(fewFaults, isFault)...)
	case r.stalled(): // no event shows the failure, so the last activity takes its place
		list.add(r.latest(1, r.concernsStall)...)
		list.add(r.decisiveActions()...)
		list.add(r.latest(stallNotes, r.concernsStall)...)
	default: // the event of the violation contradicts an earlier one
		list.add(r.event(v.Event), r.contradicted())
		list.add(r.event(r.beforeWrite(v.Event)))
		list.add(r.decisiveActions()...)
		list.add(r.retryOrElection()...)
		list.add(r.latest(2, isFault)...)
	}
	return list
}

// decisiveActions returns the actions without which a reader cannot understand the failure. If a run has
// few faults, as a reduced one does, each of them is a cause. Otherwise the result is the last change of
// membership, because its effect lasts while later faults come and go.
func (r *replay) decisiveActions() []Event {
	if faults := r.latest(fewFaults+1, isFault); len(faults) <= fewFaults {
		return faults
	}
	return r.latest(1, func(n *cluster.Note) bool {
		return n.Fault && slices.Contains([]string{"add", "promote", "demote", "remove"}, n.Action)
	})
}

// beforeWrite returns the event at which a server began to wait for its disk, if id is the end of that
// write, and otherwise 0. The server has decided there, although its messages leave only now.
func (r *replay) beforeWrite(id netsim.EventID) netsim.EventID {
	if record, ok := r.session.Trace(id); ok && record.Kind == netsim.Written {
		return record.Cause
	}
	return 0
}

// contradicted returns the earlier event that the violation contradicts.
func (r *replay) contradicted() Event {
	a := &r.Violation.Against
	if n := r.note(a.Event); n != nil && r.namesContradiction(n) {
		return noted(n)
	}

	text := a.Text
	if decided := r.beforeWrite(a.Event); decided != 0 && r.Violation.Property == check.ElectionSafety {
		text += fmt.Sprintf(" (decided at #%d, and saved now)", decided)
	}
	return Event{At: a.At, ID: a.Event, Text: text}
}

// namesContradiction reports whether a note of the contradicted event can replace the checker's text. If one event
// commits the entries 4 to 6, its note names only entry 6, and would mislead in a violation about entry 5.
func (r *replay) namesContradiction(n *cluster.Note) bool {
	index := r.Violation.Index
	if repeat := repeatAt(&r.view, &r.Violation); repeat != nil {
		index = repeat.First
	}
	switch n.Says {
	case cluster.SaysCommit:
		return n.Index == index
	case cluster.SaysWin:
		return index == 0 // the violation is about no entry
	}
	return n.Says == cluster.SaysResult
}

// retryOrElection returns the usual background of a violation. For a command that ran twice, that is the lost reply
// and the request that has put the command into the log again. Otherwise it is the last election.
func (r *replay) retryOrElection() []Event {
	repeat := repeatAt(&r.view, &r.Violation)
	if repeat == nil {
		return r.latest(1, isWin)
	}
	lostReply := r.latest(1, func(n *cluster.Note) bool {
		return n.Says == cluster.SaysReplyLost && n.Client == repeat.Client && n.Op == repeat.Op
	})
	for _, record := range slices.Backward(r.session.Causes(r.Violation.Event, story.ChainReach)) {
		if request, ok := record.Payload.(*kv.Request); ok && request.Client == repeat.Client && request.Seq == repeat.Seq {
			return append(lostReply, described(&record))
		}
	}
	return lostReply
}
