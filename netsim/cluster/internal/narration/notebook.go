package narration

import (
	"cmp"
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

// Note is one sentence of the narration.
type Note struct {
	ID     netsim.EventID // the event that it describes
	At     netsim.Time
	Kind   NoteKind
	Text   string
	Server raft.ID // its subject, or None
	Term   raft.Term
	// Client and Seq name the operation that the note is about; 0 if there is none. Try is the
	// number of the try in the note of a request, and 0 in all others.
	Client kv.ClientID
	Try    uint32
	Seq    uint64
	// Fault marks an action on servers, links or disks.
	Fault bool
}

// Notable reports whether the note tells of a won election, a commit, a fault, a retry or a
// violation.
func (n *Note) Notable() bool {
	return n.Kind == NoteLeader || n.Kind == NoteCommit || n.Kind == NoteViolation || n.Fault || n.Try > 1
}

// NoteKind sorts notes, for marks on the timeline and for jumping to the next
// interesting event.
type NoteKind uint8

// The kinds of notes.
const (
	NoteOther     NoteKind = iota
	NoteAction             // an action of a user or a scenario
	NoteElection           // a server starts an election or a pre-vote
	NoteLeader             // a server wins a term
	NoteStepDown           // a leader or candidate steps down
	NoteCommit             // an index is committed
	NoteClient             // an operation starts, is tried again, or is answered
	NoteDuplicate          // the session table skipped an entry or answered a retry
	NoteViolation          // a checker fired
	NoteConflict           // a follower refused an append or cut its log
)

// notesKept bounds the narration.
const notesKept = 4096

// notebook keeps the newest sentences of the narration.
type notebook struct {
	// list is shared with clones: each world appends behind its own end only.
	list    []Note
	shared  bool // another world reads list: do not move its elements
	dropped int  // notes that are no longer kept
	copied  int  // notes copied since the notebook was made or cloned
}

// clone returns a notebook with the same notes for another world, whose first note copies
// them.
func (n *notebook) clone() notebook {
	n.shared = true
	c := *n
	c.list, c.copied = slices.Clip(n.list), 0
	return c
}

// Keep drops the notes of events before from.
func (n *notebook) Keep(from netsim.EventID) {
	i, _ := slices.BinarySearchFunc(n.list, from, func(one Note, id netsim.EventID) int { return cmp.Compare(one.ID, id) })
	if i > 0 {
		n.list, n.shared = slices.Clone(n.list[i:]), false
		n.dropped += i
		n.copied += len(n.list)
	}
}

// write adds a note.
func (n *notebook) write(note Note) {
	if len(n.list) == notesKept {
		n.dropOldest()
	}
	if len(n.list) == cap(n.list) { // append copies the notes
		n.copied += len(n.list)
		n.shared = false
	}
	n.list = append(n.list, note)
}

// dropOldest drops a quarter of the notes.
func (n *notebook) dropOldest() {
	kept := n.list[notesKept/4:]
	n.dropped += notesKept / 4
	n.copied += len(kept)
	if n.shared {
		n.list, n.shared = make([]Note, 0, notesKept), false
	}
	n.list = append(n.list[:0], kept...)
}

// Next returns the number of the next note.
func (n *notebook) Next() int { return n.dropped + len(n.list) }

// about names the operation in the notes from the given number on.
func (n *notebook) about(from int, client kv.ClientID, seq uint64, try uint32) {
	for i := max(from-n.dropped, 0); i < len(n.list); i++ {
		n.list[i].Client, n.list[i].Seq, n.list[i].Try = client, seq, try
	}
}

// Since returns the kept notes from the given number on.
func (n *notebook) Since(from int) []Note {
	if from >= n.Next() {
		return nil
	}
	return n.list[max(from-n.dropped, 0):]
}

// Copied returns the number of notes that were copied since the notebook was made or cloned.
func (n *notebook) Copied() int { return n.copied }
