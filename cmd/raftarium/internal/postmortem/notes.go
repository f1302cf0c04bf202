package postmortem

import (
	"cmp"
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// A replay has two descriptions of an event. Its record in the trace has the message or the timer. Its notes, if it has
// any, are the sentences of the narration: Note.Says identifies the sentence, such as that for a won election, and
// Note.Kind is its topic. This file finds both, and turns them into the events of a report.

// longNote is the length from which the short form of a note is better: it needs a second row.
const longNote = 64

// event describes an event by its note, or else by its message or timer. The text is "" for an event
// that is too old for both.
func (r *replay) event(id netsim.EventID) Event {
	n := r.note(id)
	record, kept := r.session.Trace(id)
	// If a server steps down for a higher term, the message with that term says more than the note.
	sideEffect := n != nil && n.Kind == cluster.NoteStepDown && n.Because == cluster.BecauseHigherTerm
	switch {
	case kept && (n == nil || sideEffect):
		return described(record)
	case n != nil:
		return noted(n)
	}
	return Event{}
}

// note returns the most notable note of an event, or nil.
func (r *replay) note(id netsim.EventID) (best *cluster.Note) {
	for i := range r.notes {
		n := &r.notes[i]
		if n.ID == id && tellsEvent(n) && (best == nil || (n.Notable() && !best.Notable())) {
			best = n
		}
	}
	return best
}

// latest returns up to n events with a wanted note, the newest first.
func (r *replay) latest(n int, wanted func(*cluster.Note) bool) []Event {
	var list selection
	for i := len(r.notes) - 1; i >= 0 && len(list) < n; i-- {
		if wanted(&r.notes[i]) {
			list.add(noted(&r.notes[i]))
		}
	}
	return list
}

func noted(n *cluster.Note) Event {
	text := n.Text
	if len(text) >= longNote && n.Says != cluster.SaysWin { // the votes explain a win
		text = cmp.Or(n.Brief, text)
	}
	return Event{At: n.At, ID: n.ID, Text: strings.TrimSuffix(text, ".")}
}

func described(record *netsim.Record) Event {
	return Event{At: record.At, ID: record.ID, Text: cluster.Describe(record)}
}

func isWin(n *cluster.Note) bool { return n.Says == cluster.SaysWin }

// isFault reports whether a note tells of a fault. A forced timeout has the note of its election, and
// a disabled rule has the remark at its effect.
func isFault(n *cluster.Note) bool { return n.Fault && n.Action != "timeout" && n.Action != "without" }

// tellsEvent reports whether a note describes its event, and is no verdict and no text of a lesson.
func tellsEvent(n *cluster.Note) bool {
	return n.Kind != cluster.NoteViolation && n.Says != cluster.SaysCommentary
}

// concernsStall reports whether a note tells of the servers. If one server has stalled, the note must
// involve it or be a fault.
func (r *replay) concernsStall(n *cluster.Note) bool {
	aboutClient := n.Client != 0 || n.Kind == cluster.NoteClient || n.Kind == cluster.NoteDuplicate
	switch {
	case n.Fault:
		return true
	case aboutClient || !tellsEvent(n) || n.Says == cluster.SaysOperationBegins || n.Says == cluster.SaysOperationWaits:
		return false
	}
	stalled := r.Violation.Server
	return stalled == raft.None || n.Server == stalled || n.Peer == stalled
}
