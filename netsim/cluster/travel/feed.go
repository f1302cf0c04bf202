package travel

import (
	"slices"
	"sort"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

const (
	// feedEvents limits the events that one call of Notes computes.
	feedEvents = 768
	// feedKept is the number of events above which the cache of notes is emptied.
	feedKept = 8192
	// recordsKept is that number for records. Each keeps a chunk of messages alive.
	recordsKept = 128
)

// feed supplies the event log of the interface. The session of the playhead has only its recent notes
// and records. A second cursor recomputes the others of the current future, and the feed caches them.
type feed struct {
	reader *cursor // nil until it is needed

	// Each cache has only complete entries, and may be emptied at any time.
	notes   map[netsim.EventID][]cluster.Note
	records map[netsim.EventID]netsim.Record

	seekEvents int  // computed by the last call of Work, if no call of Notes has followed
	cutShort   bool // see NotesPending
}

// Notes returns the notes around the playhead. before and after are the numbers of narrated events up to
// the playhead and after it, and notes[next:] belong to the latter. The work of a call is limited, and none
// is done during a seek. The list may therefore have only the notes nearest to the playhead: see NotesPending.
func (r *Run) Notes(before, after int) (notes []cluster.Note, next int) {
	return r.NotesInto(nil, before, after)
}

// NotesInto is like Notes, but reuses the memory of an earlier result.
func (r *Run) NotesInto(old []cluster.Note, before, after int) (notes []cluster.Note, next int) {
	if r.notes == nil || len(r.notes)-feedKept > before+after {
		r.notes = map[netsim.EventID][]cluster.Note{}
	}

	// A frame of the interface calls Work and then Notes, so the two share a budget of events.
	budget := feedEvents - r.seekEvents
	if r.seek != nil {
		budget = 0
	}
	r.seekEvents = 0

	past, hasAllPast := r.pastNotes(old, before, &budget)
	notes, hasAllLater := r.appendLaterNotes(past, after, &budget)
	r.cutShort = !hasAllPast || !hasAllLater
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

func (r *Run) hasReader() bool { return r.reader != nil && r.usable(r.reader) }

// NotesPending reports whether the last call of Notes was cut short. Further calls complete the list.
func (r *Run) NotesPending() bool { return r.cutShort }

// notesOf returns the notes of an event, or false if the budget does not suffice.
func (r *Run) notesOf(event netsim.EventID, budget *int) ([]cluster.Note, bool) {
	if list, ok := r.notes[event]; ok {
		return list, true
	}
	list := r.head.notesOf(event)
	if list == nil && r.hasReader() {
		list = r.reader.notesOf(event)
	}
	if list == nil {
		if *budget <= 0 || !r.read(event, budget) {
			return nil, false
		}
		list = r.reader.notesOf(event)
	}
	list = slices.Clone(list) // the reader moves its notes when it continues
	r.notes[event] = list
	return list, true
}

// notesOf returns the notes that a cursor has of an event, or nil.
func (c *cursor) notesOf(event netsim.EventID) []cluster.Note {
	all, _ := c.session.Notes(0)
	from := sort.Search(len(all), func(i int) bool { return all[i].ID >= event })
	to := sort.Search(len(all), func(i int) bool { return all[i].ID > event })

	// A session drops its oldest notes, perhaps in the middle of an event. If it has kept notes of the events
	// 7, 8, 8 and 9, then event 7 may have had more. The notes of its last event are always complete.
	oldestKept := c.nextNote - len(all)
	hasDroppedNotes := oldestKept > c.firstNote
	mayBeIncomplete := hasDroppedNotes && from == 0 && event != c.session.Events()
	if from == to || mayBeIncomplete {
		return nil
	}
	return all[from:to]
}

// read lets the reader compute an event, and reports whether the budget sufficed.
func (r *Run) read(event netsim.EventID, budget *int) bool {
	before, t := eventTarget(event-1), eventTarget(event)
	r.reader = r.nearestCursor(r.reader, r.Current(), &before)
	return r.proceed(&r.reader, &t, budget)
}

// Record returns the record of any computed event of the current future. It recomputes one that
// the trace of the playhead does not have.
func (r *Run) Record(event netsim.EventID) (netsim.Record, bool) {
	if rec, ok := r.head.session.Trace(event); ok {
		return *rec, true
	}
	if rec, ok := r.records[event]; ok {
		return rec, true
	}
	if event == 0 || event > r.End().Events || r.opt.Cluster.Trace < 0 {
		return netsim.Record{}, false
	}

	var rec *netsim.Record
	if r.hasReader() {
		rec, _ = r.reader.session.Trace(event)
	}
	budget := unlimited
	if rec == nil && r.read(event, &budget) {
		rec, _ = r.reader.session.Trace(event)
	}
	if rec == nil {
		return netsim.Record{}, false
	}

	if r.records == nil || len(r.records) == recordsKept {
		r.records = map[netsim.EventID]netsim.Record{}
	}
	r.records[event] = *rec
	return *rec, true
}
