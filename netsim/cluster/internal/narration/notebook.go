package narration

import (
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

// Notebook receives the notes of a narrator. They are numbered from 0 over the whole run.
type Notebook interface {
	Write(Note)
	// Next returns the number of the next note.
	Next() int
	// DropLast removes the newest note.
	DropLast()
	// Fill completes the note of an action.
	Fill(number int, text string, fault bool)
	// About names the operation in the notes from a number on.
	About(from int, client kv.ClientID, seq uint64, try uint32)
	// PrecedeEffects moves the newest note before the other notes of an event about a server.
	PrecedeEffects(netsim.EventID, raft.ID)
}

// Note is a sentence about an event.
type Note struct {
	ID     netsim.EventID
	At     netsim.Time
	Kind   NoteKind
	Text   string
	Server raft.ID // its subject, or None
	Term   raft.Term
}

// NoteKind sorts notes.
type NoteKind uint8

// The kinds of notes. Package cluster describes them.
const (
	NoteOther NoteKind = iota
	NoteAction
	NoteElection
	NoteLeader
	NoteStepDown
	NoteCommit
	NoteClient
	NoteDuplicate
	NoteViolation
	NoteConflict
)
