package travel

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

const (
	// notesBudget limits the events that one call to Run.Notes computes.
	notesBudget = 768
	// notesCacheLimit is the number of surplus cached events above which the cache is cleared.
	notesCacheLimit = 8192
)

// eventLog supplies the narration's notes for the interface's event log. The playhead only has its recent notes, so the
// reader recomputes the current future's others, and eventLog caches them.
type eventLog struct {
	playhead *cursor // read-only
	health   *health // read-only
	reader   *reader

	// cache maps events to their complete lists of notes. It may be cleared at any time.
	cache    map[netsim.EventID][]cluster.Note
	trouble  string // health.trouble when the cache was filled
	cutShort bool   // see Run.NotesPending
}

// dropCache must be called when the computed events of the current future change.
func (l *eventLog) dropCache() { l.cache = nil }

// dropPending forgets that the last list was cut short.
func (l *eventLog) dropPending() { l.cutShort = false }

// dropSuspectNotes clears the cache whenever a new defect is found, because a faulty clone may have filled it.
func (l *eventLog) dropSuspectNotes() {
	if l.trouble != l.health.trouble {
		l.trouble = l.health.trouble
		clear(l.cache)
	}
}

// around overwrites buffer with the result of Run.Notes. It computes at most budget events.
func (l *eventLog) around(buffer []cluster.Note, before, after, budget int) (notes []cluster.Note, next int) {
	l.dropSuspectNotes()
	if l.cache == nil || len(l.cache)-notesCacheLimit > before+after {
		l.cache = map[netsim.EventID][]cluster.Note{}
	}

	past, hasAllPast := l.pastNotes(buffer, before, &budget)
	notes, hasAllLater := l.appendLaterNotes(past, after, &budget)
	l.cutShort = !hasAllPast || !hasAllLater
	return notes, len(past)
}

// pastNotes overwrites buffer with the notes of the last n narrated events up to the playhead. It works
// backwards, so that a small budget goes to the nearest events.
func (l *eventLog) pastNotes(buffer []cluster.Note, n int, budget *int) (notes []cluster.Note, complete bool) {
	notes, complete = buffer[:0], true
	current := l.playhead.future
	event := current.previous(l.playhead.session.Events(), markNoted)
	for ; n > 0 && event != 0 && complete; n-- {
		var list []cluster.Note
		list, complete = l.notesOf(event, budget)
		for i := range slices.Backward(list) {
			notes = append(notes, list[i])
		}
		event = current.previous(event-1, markNoted)
	}
	slices.Reverse(notes)
	return notes, complete
}

// appendLaterNotes appends the notes of the first n narrated events after the playhead.
func (l *eventLog) appendLaterNotes(notes []cluster.Note, n int, budget *int) (_ []cluster.Note, complete bool) {
	current := l.playhead.future
	event := current.following(l.playhead.session.Events(), markNoted)
	for ; n > 0 && event != 0; n-- {
		list, ok := l.notesOf(event, budget)
		if !ok {
			return notes, false
		}
		notes = append(notes, list...)
		event = current.following(event, markNoted)
	}
	return notes, true
}

// notesOf returns an event's notes, or false if the budget runs out.
func (l *eventLog) notesOf(event netsim.EventID, budget *int) ([]cluster.Note, bool) {
	if list, ok := l.cache[event]; ok {
		return list, true
	}
	list, ok := l.reader.notes(event, budget)
	l.dropSuspectNotes() // a replay can reveal a defect
	if ok {
		l.cache[event] = list
	}
	return list, ok
}
