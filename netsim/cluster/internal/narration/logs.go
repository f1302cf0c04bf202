package narration

import (
	"raftarium/netsim/cluster/internal/mark"
	"raftarium/raft"
)

// nextIndexFor returns s's nextIndex for a follower, or 0 if s isn't a leader.
func nextIndexFor(s Server, follower raft.ID) raft.Index {
	if s.Status.Role == raft.Leader {
		for i := range s.Status.Peers {
			if p := s.Status.Peers[i]; p.ID == follower {
				return p.Next
			}
		}
	}
	return 0
}

// appendRefusedNote describes a rejection that made a leader lower its nextIndex.
func appendRefusedNote(w World, s Server, from raft.ID, r *raft.AppendEntriesReply) Note {
	next := nextIndexFor(s, from)
	note := Note{Kind: NoteConflict, Says: SaysAppendRefused, Server: s.ID, Peer: from, Term: r.Term, Index: next}
	note.Because = appendRefusal(r, w.TermAt(s.ID, r.Index))
	note.prevLogIndex = r.Index
	note.entryTerm = r.ConflictTerm
	note.compacted = next < s.Status.FirstIndex()
	return note
}

// appendRefusal returns why a follower rejected an AppendEntries. term is the leader's term at the rejected index, or 0
// if it has no entry there.
func appendRefusal(m *raft.AppendEntriesReply, term raft.Term) Reason {
	// Other Rafts may echo the request's index when rejecting a stale term, in which case the entries can match.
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

// chunk is the position of a chunk in its snapshot, in bytes.
type chunk struct{ offset, size, total uint64 }

func chunkOf(m *raft.InstallSnapshot) chunk { return chunk{m.Offset, uint64(len(m.Data)), m.Size} }

// chunkNote narrates the arrival of a snapshot chunk.
func chunkNote(w World, s Server, from raft.ID, m *raft.InstallSnapshot) Note {
	note := Note{Says: saysSnapshotChunk, Server: s.ID, Peer: from, Term: m.Term, Index: m.LastIndex}
	note.chunk = chunkOf(m)
	if m.Offset == 0 {
		note.Says = SaysSnapshotBegins
		note.hasLastEntry = m.LastIndex <= s.Status.Commit || w.TermAt(s.ID, m.LastIndex) == m.LastTerm
	}
	return note
}

// staleAppendNote narrates the arrival of entries from the leader of an earlier term.
func staleAppendNote(w World, s Server, from raft.ID, term raft.Term) Note {
	note := Note{Says: saysLateAppend, Server: s.ID, Peer: from, Term: term}
	note.receiverTerm = s.Status.Term

	// The sender may have stepped down since it sent the message.
	sender := w.Server(from)
	stillLeads := sender.Up && sender.Status.Role == raft.Leader && sender.Status.Term == term
	if stillLeads {
		note.Says = saysStaleLeader
	}
	return note
}
