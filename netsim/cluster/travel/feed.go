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
	// notes has either all notes of an event, or no entry for it. It may be emptied at any time.
	notes map[netsim.EventID][]cluster.Note

	// A frame of the interface calls Work and then Notes, and the two share feedEvents. If Work has ended a
	// seek with 500 events, 268 remain. Work sets spentBySeek, and Notes resets it.
	spentBySeek int
	cutShort    bool // see NotesPending
}

// Notes returns the notes around the playhead. before and after are the numbers of narrated events up to
// the playhead and after it, and notes[next:] belong to the latter. The work of a call is limited, and none
// is done during a seek. The list may therefore have only the notes nearest to the playhead: see NotesPending.
func (r *Run) Notes(before, after int) (notes []cluster.Note, next int) {
	return r.NotesInto(nil, before, after)
}

// NotesInto is like Notes, but reuses the memory of an earlier result.
func (r *Run) NotesInto(old []cluster.Note, before, after int) (notes []cluster.Note, next int) {
	if r.feed.notes == nil || len(r.feed.notes)-feedKept > before+after {
		r.feed.notes = map[netsim.EventID][]cluster.Note{}
	}

	budget := feedEvents - r.feed.spentBySeek
	if r.seek != nil {
		budget = 0
	}
	r.feed.spentBySeek = 0

	past, hasAllPast := r.pastNotes(old, before, &budget)
	notes, hasAllLater := r.appendLaterNotes(past, after, &budget)
	r.feed.cutShort = !hasAllPast || !hasAllLater
	return notes, len(past)
}

// pastNotes overwrites buffer with the notes of the last n narrated events up to the playhead. It works
// backwards, so that a small budget goes to the nearest events.
func (r *Run) pastNotes(buffer []cluster.Note, n int, budget *int) (notes []cluster.Note, complete bool) {
	notes, complete = buffer[:0], true
	f := r.Current()
	event := f.previous(r.head.session.Events(), markNoted)
	for ; n > 0 && event != 0 && complete; n-- {
		var list []cluster.Note
		list, complete = r.notesOf(event, budget)
		for i := range slices.Backward(list) {
			notes = append(notes, list[i])
		}
		event = f.previous(event-1, markNoted)
	}
	slices.Reverse(notes)
	return notes, complete
}

// appendLaterNotes appends the notes of the first n narrated events after the playhead.
func (r *Run) appendLaterNotes(notes []cluster.Note, n int, budget *int) (_ []cluster.Note, complete bool) {
	f := r.Current()
	event := f.following(r.head.session.Events(), markNoted)
	for ; n > 0 && event != 0; n-- {
		list, ok := r.notesOf(event, budget)
		if !ok {
			return notes, false
		}
		notes = append(notes, list...)
		event = f.following(event, markNoted)
	}
	return notes, true
}

// NotesPending reports whether the last call of Notes was cut short. Further calls complete the list.
func (r *Run) NotesPending() bool { return r.feed.cutShort }

// notesOf returns the notes of an event, or false if the budget does not suffice. It tries the cheap sources
// first: the cache, the playhead, and the reader where it stands.
func (r *Run) notesOf(event netsim.EventID, budget *int) ([]cluster.Note, bool) {
	if list, ok := r.feed.notes[event]; ok {
		return list, true
	}
	list, ok := r.head.keptNotes(event)
	if !ok && r.hasReader() {
		list, ok = r.reader.cursor.keptNotes(event)
	}
	if !ok {
		if *budget <= 0 || !r.read(event, budget) {
			return nil, false
		}
		list, _ = r.reader.cursor.keptNotes(event) // a cursor has all notes of its last event
	}
	list = slices.Clone(list) // the reader moves its notes when it continues
	r.feed.notes[event] = list
	return list, true
}
