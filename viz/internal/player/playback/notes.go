package playback

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/travel"
)

// Notes returns up to notesBefore notes before the playhead, and up to notesAhead after it.
const (
	notesBefore = 500
	notesAhead  = 16
)

// noteCache holds the notes around the playhead. A note is the simulator's record of a significant event.
type noteCache struct {
	key     noteKey
	notes   []cluster.Note
	next    int  // notes[next:] are after the playhead
	pending bool // some notes are not computed yet
}

// noteKey is noteCache's cache key.
type noteKey struct {
	future      *travel.Future
	events, end netsim.EventID
}

// around returns the notes on either side of the playhead, which is at the given event count.
func (c *noteCache) around(t *travel.Run, events netsim.EventID) (past, ahead []cluster.Note) {
	if key := (noteKey{t.Current(), events, t.End().Events}); key != c.key {
		c.key = key
		c.notes, c.next = t.NotesInto(c.notes, notesBefore, notesAhead)
		c.pending = t.NotesPending()
	}
	return c.notes[:c.next], c.notes[c.next:]
}
