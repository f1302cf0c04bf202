package failure

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/story"
)

// A replay describes an event in two ways. Its trace record holds the raw message or timer. Its notes, if any, are
// the narration's sentences about it: Note.Says identifies the sentence, and Note.Kind its topic.

// longNoteLen is the length at which a note would wrap, so we prefer its brief form.
const longNoteLen = 64

// eventStore turns a replay's trace records and notes into report Events.
type eventStore struct {
	session   *cluster.Session
	notes     []cluster.Note
	nextNote  int
	lastPrune netsim.EventID // the event count when notes was last pruned
}

// collectNotes appends the session's new notes. It periodically prunes notes older than lookbackEvents, except
// election wins, faults and notes about the contradicted event.
func (st *eventStore) collectNotes(contradicted netsim.EventID) {
	var notes []cluster.Note
	notes, st.nextNote = st.session.Notes(st.nextNote)
	st.notes = append(st.notes, notes...)
	now := st.session.Events()
	if now < st.lastPrune+lookbackEvents {
		return
	}
	st.lastPrune = now
	st.notes = slices.DeleteFunc(st.notes, func(n cluster.Note) bool {
		return n.ID+lookbackEvents < now && !n.Fault && n.Says != cluster.SaysWin && n.ID != contradicted
	})
}

// event describes an event using its note, falling back to its trace record. Text is empty if both have been
// discarded.
func (st *eventStore) event(id netsim.EventID) Event {
	n := st.note(id)
	record, inTrace := st.session.Trace(id)
	// When a server steps down for a higher term, the message carrying that term is more informative than the note.
	sideEffect := n != nil && n.Kind == cluster.NoteStepDown && n.Because == cluster.BecauseHigherTerm
	switch {
	case inTrace && (n == nil || sideEffect):
		return eventFromRecord(record)
	case n != nil:
		return eventFromNote(n)
	}
	return Event{}
}

// note returns an event's note, preferring a Notable one, or nil.
func (st *eventStore) note(id netsim.EventID) (best *cluster.Note) {
	for i := range st.notes {
		n := &st.notes[i]
		if n.ID == id && describesEvent(n) && (best == nil || outranks(n, best)) {
			best = n
		}
	}
	return best
}

// outranks reports whether n says more about its event than an earlier note does. For example, a leader that ignores a
// higher term matters more than the end of its transfer in the old term.
func outranks(n, earlier *cluster.Note) bool {
	sameTopic := n.Kind == earlier.Kind && n.Server == earlier.Server
	reachesNewTerm := sameTopic && earlier.Term != 0 && n.Term > earlier.Term
	return !earlier.Notable() && (n.Notable() || reachesNewTerm)
}

// latest returns up to n events with a matching note, newest first.
func (st *eventStore) latest(n int, wanted func(*cluster.Note) bool) []Event {
	var list eventSet
	for i := len(st.notes) - 1; i >= 0 && len(list) < n; i-- {
		if wanted(&st.notes[i]) {
			list.add(eventFromNote(&st.notes[i]))
		}
	}
	return list
}

// relevantFaults returns the faults needed to understand the failure. In a run with few faults, such as a minimised
// one, that's all of them. Otherwise it's the last membership change, whose effect outlasts later faults.
func (st *eventStore) relevantFaults() []Event {
	if faults := st.latest(maxListedFaults+1, isFault); len(faults) <= maxListedFaults {
		return faults
	}
	return st.latest(1, func(n *cluster.Note) bool {
		return n.Fault && slices.Contains([]string{"add", "promote", "demote", "remove"}, n.Action)
	})
}

// faultsGroupedByTime merges simultaneous faults into one event, since tests often cut many links at once.
func (st *eventStore) faultsGroupedByTime() (events []Event) {
	var groups [][]Event
	for i := range st.notes {
		if !isFault(&st.notes[i]) {
			continue
		}
		e := eventFromNote(&st.notes[i])
		if last := len(groups) - 1; last >= 0 && groups[last][0].At == e.At {
			groups[last] = append(groups[last], e)
		} else {
			groups = append(groups, []Event{e})
		}
	}

	for _, faults := range groups {
		e := faults[0]
		if len(faults) == 2 {
			e.Text += ". " + faults[1].Text
		} else if len(faults) > 2 {
			e.Text += fmt.Sprintf(", with %d more changes", len(faults)-1)
		}
		events = append(events, e)
	}
	return events
}

// writeStartEvent returns the event that started the disk write completed by the given event, or 0 if that isn't a
// write completion. That's when the server made its decision, although its messages waited for the disk.
func (st *eventStore) writeStartEvent(id netsim.EventID) netsim.EventID {
	if record, ok := st.session.Trace(id); ok && record.Kind == netsim.Written {
		return record.Cause
	}
	return 0
}

// chain returns the last maxChain links of an event's causal chain, ending with the event itself. It's empty for id
// 0.
func (st *eventStore) chain(id netsim.EventID) (events []Event) {
	causes, _ := story.Chain(st.session.Causes(id, story.ChainReach), nil)
	for _, cause := range causes[max(len(causes)-maxChain, 0):] {
		e := eventFromRecord(&cause.Records[len(cause.Records)-1])
		if len(cause.Records) > 1 {
			e.Text += fmt.Sprintf(" (%d times since %s)", len(cause.Records), FormatTime(cause.Records[0].At))
		}
		events = append(events, e)
	}
	return events
}

func eventFromNote(n *cluster.Note) Event {
	text := n.Text
	if len(text) >= longNoteLen && n.Says != cluster.SaysWin { // keep a win's list of voters
		text = cmp.Or(n.Brief, text)
	}
	return Event{At: n.At, ID: n.ID, Text: strings.TrimSuffix(text, ".")}
}

func eventFromRecord(record *netsim.Record) Event {
	return Event{At: record.At, ID: record.ID, Text: cluster.Describe(record)}
}

func isWin(n *cluster.Note) bool { return n.Says == cluster.SaysWin }

// isFault reports whether n describes an injected fault. Forced timeouts and disabled rules don't count, because
// the report shows their effects instead.
func isFault(n *cluster.Note) bool { return n.Fault && n.Action != "timeout" && n.Action != "without" }

// describesEvent reports whether n says what happened, as opposed to being a violation or lesson text.
func describesEvent(n *cluster.Note) bool {
	return n.Kind != cluster.NoteViolation && n.Says != cluster.SaysCommentary
}
