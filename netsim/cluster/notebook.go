package cluster

import (
	"cmp"
	"slices"

	"raftarium/kv"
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

// Write adds a note.
func (n *notebook) Write(note narration.Note) {
	if len(n.list) == notesKept {
		n.dropOldest()
	}
	if len(n.list) == cap(n.list) { // append copies the notes
		n.copied += len(n.list)
		n.shared = false
	}
	n.list = append(n.list, Note{
		ID: note.ID, At: note.At, Kind: NoteKind(note.Kind), Text: note.Text, Server: note.Server, Term: note.Term,
	})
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

// About names the operation in the notes from the given number on.
func (n *notebook) About(from int, client kv.ClientID, seq uint64, try uint32) {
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

// PrecedeEffects moves the newest note before the other notes about its server in this event. The
// world reads a server's status after its service has applied the entries that it committed.
func (n *notebook) PrecedeEffects(event netsim.EventID, id raft.ID) {
	for i := len(n.list) - 1; i > 0; i-- {
		earlier := &n.list[i-1]
		if earlier.ID != event || earlier.Server != id || earlier.Kind == NoteCommit || earlier.Kind == NoteLeader {
			return
		}
		*earlier, n.list[i] = n.list[i], *earlier
	}
}

// DropLast removes the newest note.
func (n *notebook) DropLast() { n.list = n.list[:len(n.list)-1] }

// Fill completes the note with a number, if it is kept.
func (n *notebook) Fill(number int, text string, fault bool) {
	if i := number - n.dropped; i >= 0 {
		n.list[i].Text, n.list[i].Fault = text, fault
	}
}
