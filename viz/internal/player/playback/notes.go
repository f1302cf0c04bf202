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

// noteCache has the notes around the playhead. A note is the simulator's record of an event that is worth telling.
type noteCache struct {
	key     noteKey
	notes   []cluster.Note
	next    int  // notes[next:] are after the playhead
	pending bool // some notes are not computed yet
}

// noteKey has the values that determine the notes around the playhead.
type noteKey struct {
	future      *travel.Future
	events, end netsim.EventID
}

// Notes returns the notes up to the playhead and after it, oldest first. They are valid until the
// next call.
func (p *Player) Notes() (past, ahead []cluster.Note) {
	if p.Dragging { // a frame of a drag has no time to compute older notes
		past, _ = p.World.Notes(0)
		return past[max(len(past)-notesBefore, 0):], nil
	}
	c := &p.notes
	if key := (noteKey{p.Travel.Current(), p.View.Events, p.Travel.End().Events}); key != c.key {
		c.key = key
		c.notes, c.next = p.Travel.NotesInto(c.notes, notesBefore, notesAhead)
		c.pending = p.Travel.NotesPending()
	}
	return c.notes[:c.next], c.notes[c.next:]
}

// NotesPending reports whether the last result of Notes lacks some notes. [Player.Survey] then clears the cache, so
// that the next call of Notes computes more of them.
func (r *Run) NotesPending() bool { return r.notes.pending }
