package narration

import (
	"raftarium/netsim/cluster/internal/mark"
	"raftarium/raft"
)

// Save narrates a save that removes entries. last is the last index before it.
func (n *Narrator) Save(s Server, sv *raft.Save, last raft.Index) {
	// The first save of a recorded process only repeats the disk at its start.
	repeatsDisk := sv.Seq == 1 && n.run.Real
	if sv.From == 0 || sv.From > last || repeatsDisk {
		return
	}
	note := Note{Kind: NoteConflict, Says: SaysEntriesRemoved, Server: s.ID, Term: sv.State.Term, Index: sv.From}
	note.lastRemoved = last
	if k := len(sv.Entries); k > 0 {
		note.replacement = sv.Entries[k-1].Index
	}
	n.add(note)
}

// nextFor returns the next index of s for a follower, or 0 if s is not a leader.
func nextFor(s Server, follower raft.ID) raft.Index {
	if s.Status.Role == raft.Leader {
		for i := range s.Status.Peers {
			if p := s.Status.Peers[i]; p.ID == follower {
				return p.Next
			}
		}
	}
	return 0
}

// Delivered follows Delivery when the server has handled the message. It narrates a refused AppendEntries
// if it lowered the leader's next index. Other refusals are stale.
func (n *Narrator) Delivered(s Server, from raft.ID, m raft.Message) {
	if s.Up {
		n.keepRefusal(s, from, m)
	}
	r, ok := m.(*raft.AppendEntriesReply)
	if !ok || r.Success || n.previous.next == 0 {
		return
	}
	next := nextFor(s, from)
	if next == 0 || next >= n.previous.next {
		return
	}

	note := Note{Kind: NoteConflict, Says: SaysAppendRefused, Server: s.ID, Peer: from, Term: r.Term, Index: next}
	note.Because = appendRefusal(r, n.w.TermAt(s.ID, r.Index))
	note.prevLogIndex = r.Index
	note.otherTerm = r.ConflictTerm
	note.compacted = next < s.Status.FirstIndex()
	n.add(note)
}

// appendRefusal returns the reason for which a follower refused an AppendEntries. term is that of the
// leader's entry at the same index, 0 if it has none.
func appendRefusal(m *raft.AppendEntriesReply, term raft.Term) Reason {
	// Another Raft may refuse an old term with the request's index. Then the entries can match.
	entriesMatch := m.ConflictTerm != 0 && m.ConflictTerm == term
	switch {
	case m.Round == mark.Recorded:
		return BecauseUnstated
	case m.RefusesTerm() || entriesMatch:
		return becauseEarlierTerm
	case m.ConflictTerm == 0:
		return becauseEntryMissing
	}
	return becauseEntryConflicts
}

// Tear narrates a crash during a write of asked records, of which written are complete.
func (n *Narrator) Tear(id raft.ID, asked, written int) {
	note := Note{Server: id}
	switch {
	case asked == 0:
		note.Says = saysNothingTorn
	case written == asked:
		note.Says = saysWriteUnconfirmed
	default:
		note.Says = SaysTornWrite
		note.records = asked
		note.intact = written
	}
	n.add(note)
}

// Compact narrates a log compaction. base is the last index of the previous snapshot.
func (n *Narrator) Compact(s Server, c *raft.Compact, base raft.Index) {
	note := Note{Says: SaysCompaction, Server: s.ID, Term: s.Status.Term, Index: c.Index}
	note.firstIndex = base + 1
	note.snapshotSize = len(c.State)
	n.add(note)
}

// Install narrates that a service restores its state from a snapshot. own means that this is the
// snapshot on its disk.
func (n *Narrator) Install(s Server, snapshot *raft.Snapshot, own bool) {
	note := Note{Server: s.ID, Index: snapshot.Index}
	switch {
	case n.run.Recorded:
		note.Says = saysSnapshotRecorded
	case own:
		note.Says = saysSnapshotRestored
	default:
		note.Says = SaysSnapshotInstalled
		note.Term = s.Status.Term
	}
	n.add(note)
}

// chunk is the position of a chunk in its snapshot, in bytes.
type chunk struct{ offset, size, total uint64 }

func chunkOf(m *raft.InstallSnapshot) chunk { return chunk{m.Offset, uint64(len(m.Data)), m.Size} }

// noteChunk narrates the arrival of a snapshot chunk.
func (n *Narrator) noteChunk(s Server, from raft.ID, m *raft.InstallSnapshot) {
	if m.Term < s.Status.Term {
		return
	}
	note := Note{Says: saysSnapshotChunk, Server: s.ID, Peer: from, Term: m.Term, Index: m.LastIndex}
	note.chunk = chunkOf(m)
	if m.Offset == 0 {
		note.Says = SaysSnapshotBegins
	}
	n.add(note)
}
