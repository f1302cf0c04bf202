package cluster

import (
	"fmt"

	"raftarium/internal/words"
	"raftarium/raft"
)

// noteSave narrates a save that removes entries.
func (n *narrator) noteSave(s *server, sv *raft.Save) {
	// The first save of a recorded process only repeats the disk at its start.
	if sv.From == 0 || sv.From > s.lastLog || sv.Seq == 1 && n.w.code.Playback.Real() {
		return
	}
	text := name(s.id) + " removes " + words.Span(sv.From, s.lastLog)
	if k := len(sv.Entries); k > 0 {
		text += " from its log and stores the leader's " + words.Span(sv.From, sv.Entries[k-1].Index) + " instead"
	} else {
		text += " from its log"
	}
	n.add(NoteConflict, s.id, sv.State.Term, "%s", text)
}

// nextFor returns the next index of s for a follower, or 0 if s is not a leader.
func nextFor(s *server, follower raft.ID) raft.Index {
	if s.status.Role == raft.Leader {
		for i := range s.status.Peers {
			if p := &s.status.Peers[i]; p.ID == follower {
				return p.Next
			}
		}
	}
	return 0
}

// noteRefusal narrates a refused append if it lowered the leader's next index. Other refusals
// are stale.
func (n *narrator) noteRefusal(s *server, from raft.ID, m raft.Message) {
	r, ok := m.(*raft.AppendEntriesReply)
	if !ok || r.Success || n.was.next == 0 {
		return
	}
	if now := nextFor(s, from); now != 0 && now < n.was.next {
		n.add(NoteConflict, s.id, r.Term, "%s refuses an append of %s: %s; %s goes back to %d",
			name(from), name(s.id), refusal(r, n.w.termAt(s, r.Index)), name(s.id), now)
	}
}

// refusal says why a follower refused an append. term is that of the leader's entry at the
// same index, 0 if it has none.
func refusal(m *raft.AppendEntriesReply, term raft.Term) string {
	if m.Round == Recorded {
		return fmt.Sprintf("prevLogIndex was %d", m.Index)
	}
	if m.ConflictTerm == 0 {
		return fmt.Sprintf("it has no entry %d", m.Index)
	}
	if term == m.ConflictTerm {
		return "the request was from an earlier term"
	}
	return fmt.Sprintf("its entry %d is of term %d, which conflicts with the leader's", m.Index, m.ConflictTerm)
}

// noteTear narrates a crash during a write of asked records, of which written are complete.
func (n *narrator) noteTear(id raft.ID, asked, written int) {
	switch {
	case asked == 0:
		n.add(NoteOther, id, 0, "The disk of %s was not writing: nothing is torn", name(id))
	case written == asked:
		n.add(NoteOther, id, 0, "The disk of %s completed its write, but %s crashed before the confirmation", name(id), name(id))
	default:
		n.add(NoteOther, id, 0, "The disk of %s is torn: of %d records %d are intact, and the next is dropped because its checksum is wrong",
			name(id), asked, written)
	}
}

// noteCompact narrates a log compaction.
func (n *narrator) noteCompact(s *server, c *raft.Compact) {
	n.add(NoteOther, s.id, s.status.Term, "%s compacts %s into a snapshot of %d bytes",
		name(s.id), words.Span(s.disk.base()+1, c.Index), len(c.State))
}

// noteInstall narrates that a service restores its state from a snapshot.
func (n *narrator) noteInstall(s *server, snapshot *raft.Snapshot) {
	if n.w.code.Playback != nil {
		n.add(NoteOther, s.id, 0, "%s has a snapshot of %s", name(s.id), words.Span(1, snapshot.Index))
		return
	}
	if snapshot == s.disk.snapshot {
		n.add(NoteOther, s.id, 0, "%s starts from its snapshot, which covers %s", name(s.id), words.Span(1, snapshot.Index))
		return
	}
	n.add(NoteOther, s.id, s.status.Term, "%s installs a snapshot of %s",
		name(s.id), words.Span(1, snapshot.Index))
}

// noteChunk narrates the arrival of a snapshot chunk.
func (n *narrator) noteChunk(s *server, from raft.ID, m *raft.InstallSnapshot) {
	if m.Term < s.status.Term {
		return
	}
	if m.Offset == 0 {
		n.add(NoteOther, s.id, m.Term, "%s is too far behind: %s sends it a snapshot up to entry %d, %s",
			name(s.id), name(from), m.LastIndex, chunkText(m))
		return
	}
	n.add(NoteOther, s.id, m.Term, "%s gets %s of the snapshot up to entry %d from %s",
		name(s.id), chunkText(m), m.LastIndex, name(from))
}

// chunkText describes a chunk's position in its snapshot. All chunks but the last have the same
// size.
func chunkText(m *raft.InstallSnapshot) string {
	size := uint64(len(m.Data))
	switch {
	case size == 0 || m.Offset == 0 && size >= m.Size:
		return "all in one chunk"
	case m.Offset+size >= m.Size:
		return "the last chunk"
	}
	return fmt.Sprintf("chunk %d of %d", m.Offset/size+1, (m.Size+size-1)/size)
}
