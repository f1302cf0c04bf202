package cluster

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/narration"
	"raftarium/raft"
)

const notesKept = 4096

// notebook keeps the most recent notes of the narration. It implements narration.Notebook.
//
// Notes are numbered from 0 and keep their numbers when older ones are dropped, so list[i] is note dropped+i.
//
// Worlds are cloned only between events, so clones share only the notes of past events, which never change.
// PrecedeEffects, DropLast and Replace write in place, so use them only on the current event's notes.
type notebook struct {
	// A clone's list has no spare capacity, so only the original appends to the shared memory.
	list    []Note
	shared  bool // another world reads list: do not move its elements
	dropped int  // number of notes evicted
	copied  int  // notes copied since the notebook was made or cloned; only tests read it
}

// clone returns a copy-on-write notebook for another world.
func (n *notebook) clone() notebook {
	n.shared = true
	c := *n
	c.list = slices.Clip(n.list)
	c.copied = 0
	return c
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

// dropOldest evicts the oldest quarter of the notes.
func (n *notebook) dropOldest() {
	const count = notesKept / 4
	memory := n.list[:0]
	if n.shared {
		memory = make([]Note, 0, notesKept)
	}
	n.list = append(memory, n.list[count:]...)
	n.shared = false
	n.dropped += count
	n.copied += len(n.list)
}

// Next returns the number of the next note.
func (n *notebook) Next() int { return n.dropped + len(n.list) }

// Since returns the retained notes, starting at number from.
func (n *notebook) Since(from int) []Note {
	if from >= n.Next() {
		return nil
	}
	return n.list[max(from-n.dropped, 0):]
}

// PrecedeEffects moves the newest note ahead of this event's other notes about server id, stopping at a commit or an
// election win. This is needed because the world reads a server's status only after its service has applied the newly
// committed entries.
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

// DropLast removes the newest note, which must belong to the current event.
func (n *notebook) DropLast() { n.list = n.list[:len(n.list)-1] }

// Replace overwrites one of the current event's notes, unless it has been evicted.
func (n *notebook) Replace(number int, note *narration.Note) {
	if i := number - n.dropped; i >= 0 {
		n.list[i] = publicNote(note)
	}
}
