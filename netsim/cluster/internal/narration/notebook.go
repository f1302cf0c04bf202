package narration

import (
	"raftarium/netsim"
	"raftarium/raft"
)

// Notebook receives a Narrator's notes, which are numbered from 0 across the whole run.
type Notebook interface {
	// Write adds a note. It must not retain the pointer, which the narrator reuses.
	Write(*Note)
	// Next returns the number of the next note.
	Next() int
	// DropLast removes the newest note.
	DropLast()
	// Replace overwrites the note with the given number.
	Replace(number int, note *Note)
	// PrecedeEffects moves the newest note ahead of the event's other notes about the server. A commit is noticed only
	// after its entries are applied, but the reader should see it first.
	PrecedeEffects(netsim.EventID, raft.ID)
}
