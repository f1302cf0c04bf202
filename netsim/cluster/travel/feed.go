package travel

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

const (
	// feedEvents limits the events that one call of Notes computes.
	feedEvents = 768
	// feedKept is the number of events above which the cache of notes is emptied.
	feedKept = 8192
)

// feed supplies the notes, the sentences of the narration, for the event log of the interface. The playhead has
// only its recent notes. The reader recomputes the others of the current future, and the feed caches them.
type feed struct {
	playhead *cursor // read-only
	health   *health // read-only
	reader   *reader

	// cache has either all notes of an event, or no entry for it. It may be emptied at any time.
	cache    map[netsim.EventID][]cluster.Note
	trouble  string // health.trouble when the cache was filled
	cutShort bool   // see Run.NotesPending
}

// dropCache must be called when the computed events of the current future change.
func (f *feed) dropCache() { f.cache = nil }

// dropPending forgets that the last list was cut short.
func (f *feed) dropPending() { f.cutShort = false }

// dropSuspectNotes empties the cache after each new defect, because a wrong clone may have filled it.
func (f *feed) dropSuspectNotes() {
	if f.trouble != f.health.trouble {
		f.trouble = f.health.trouble
		clear(f.cache)
	}
}

// around overwrites buffer with the result of Run.Notes. It computes at most budget events.
func (f *feed) around(buffer []cluster.Note, before, after, budget int) (notes []cluster.Note, next int) {
	f.dropSuspectNotes()
	if f.cache == nil || len(f.cache)-feedKept > before+after {
		f.cache = map[netsim.EventID][]cluster.Note{}
	}

	past, hasAllPast := f.pastNotes(buffer, before, &budget)
	notes, hasAllLater := f.appendLaterNotes(past, after, &budget)
	f.cutShort = !hasAllPast || !hasAllLater
	return notes, len(past)
}

// pastNotes overwrites buffer with the notes of the last n narrated events up to the playhead. It works
// backwards, so that a small budget goes to the nearest events.
func (f *feed) pastNotes(buffer []cluster.Note, n int, budget *int) (notes []cluster.Note, complete bool) {
	notes, complete = buffer[:0], true
	current := f.playhead.future
	event := current.previous(f.playhead.session.Events(), markNoted)
	for ; n > 0 && event != 0 && complete; n-- {
		var list []cluster.Note
		list, complete = f.notesOf(event, budget)
		for i := range slices.Backward(list) {
			notes = append(notes, list[i])
		}
		event = current.previous(event-1, markNoted)
	}
	slices.Reverse(notes)
	return notes, complete
}

// appendLaterNotes appends the notes of the first n narrated events after the playhead.
func (f *feed) appendLaterNotes(notes []cluster.Note, n int, budget *int) (_ []cluster.Note, complete bool) {
	current := f.playhead.future
	event := current.following(f.playhead.session.Events(), markNoted)
	for ; n > 0 && event != 0; n-- {
		list, ok := f.notesOf(event, budget)
		if !ok {
			return notes, false
		}
		notes = append(notes, list...)
		event = current.following(event, markNoted)
	}
	return notes, true
}

// notesOf returns the notes of an event, or false if the budget does not suffice.
func (f *feed) notesOf(event netsim.EventID, budget *int) ([]cluster.Note, bool) {
	if list, ok := f.cache[event]; ok {
		return list, true
	}
	list, ok := f.reader.notes(event, budget)
	f.dropSuspectNotes() // a replay can reveal a defect
	if ok {
		f.cache[event] = list
	}
	return list, ok
}
