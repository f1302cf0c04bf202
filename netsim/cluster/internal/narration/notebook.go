package narration

import (
	"raftarium/netsim"
	"raftarium/raft"
)

// Notebook receives the notes of a narrator. They are numbered from 0 over the whole run.
type Notebook interface {
	// Write adds a note. The narrator reuses the memory of its argument.
	Write(*Note)
	// Next returns the number of the next note.
	Next() int
	// DropLast removes the newest note.
	DropLast()
	// Replace replaces the note with a number.
	Replace(number int, note *Note)
	// PrecedeEffects moves the newest note before the other notes of an event about a server. A commit
	// is noticed only after its entries are applied, but the reader must learn of it first.
	PrecedeEffects(netsim.EventID, raft.ID)
}
