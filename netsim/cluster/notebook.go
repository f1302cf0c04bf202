package cluster

import (
	"cmp"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/narration"
	"raftarium/raft"
)

// notesKept bounds the narration.
const notesKept = 4096

// notebook keeps the newest sentences of the narration. It implements narration.Notebook.
type notebook struct {
	// list is shared with clones: each world appends behind its own end only.
	list    []Note
	shared  bool // another world reads list: do not move its elements
	dropped int  // notes that are no longer kept
	copied  int  // notes copied since the notebook was made or cloned; only tests read it
}

// clone returns a notebook with the same notes for another world, whose first note copies
// them.
func (n *notebook) clone() notebook {
	n.shared = true
	c := *n
	c.list = slices.Clip(n.list)
	c.copied = 0
	return c
}

// Keep drops the notes of events before from.
func (n *notebook) Keep(from netsim.EventID) {
	i, _ := slices.BinarySearchFunc(n.list, from, func(one Note, id netsim.EventID) int { return cmp.Compare(one.ID, id) })
	if i > 0 {
		n.list = slices.Clone(n.list[i:])
		n.shared = false
		n.dropped += i
		n.copied += len(n.list)
	}
}

// Write adds a note.
func (n *notebook) Write(note *narration.Note) {
	if len(n.list) == notesKept {
		n.dropOldest()
	}
	if len(n.list) == cap(n.list) { // append copies the notes
		n.copied += len(n.list)
		n.shared = false
	}
	n.list = append(n.list, publicNote(note))
}

// dropOldest drops a quarter of the notes.
func (n *notebook) dropOldest() {
	kept := n.list[notesKept/4:]
	n.dropped += notesKept / 4
	n.copied += len(kept)
	if n.shared {
		n.list = make([]Note, 0, notesKept)
		n.shared = false
	}
	n.list = append(n.list[:0], kept...)
}

// Next returns the number of the next note.
func (n *notebook) Next() int { return n.dropped + len(n.list) }

// Since returns the kept notes from the given number on.
func (n *notebook) Since(from int) []Note {
	if from >= n.Next() {
		return nil
	}
	return n.list[max(from-n.dropped, 0):]
}

// PrecedeEffects moves the newest note before the other notes about its server in this event. The
// world reads a server's status after its service has applied the entries that it committed.
func (n *notebook) PrecedeEffects(event netsim.EventID, id raft.ID) {
	for i := len(n.list) - 1; i > 0; i-- {
		earlier := &n.list[i-1]
		isCause := earlier.Kind == NoteCommit || earlier.Kind == NoteLeader
		if earlier.ID != event || earlier.Server != id || isCause {
			return
		}
		*earlier, n.list[i] = n.list[i], *earlier
	}
}

// DropLast removes the newest note.
func (n *notebook) DropLast() { n.list = n.list[:len(n.list)-1] }

// Replace replaces the note with a number, if it is kept.
func (n *notebook) Replace(number int, note *narration.Note) {
	if i := number - n.dropped; i >= 0 {
		n.list[i] = publicNote(note)
	}
}
