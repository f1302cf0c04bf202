package narration

import (
	"fmt"

	"raftarium/netsim/cluster/internal/mark"
	"raftarium/netsim/cluster/internal/words"
	"raftarium/raft"
)

// Save narrates a save that removes entries. last is the last index before it.
func (n *Narrator) Save(s Server, sv *raft.Save, last raft.Index) {
	// The first save of a recorded process only repeats the disk at its start.
	if sv.From == 0 || sv.From > last || sv.Seq == 1 && n.run.Real {
		return
	}
	text := words.Name(s.ID) + " removes " + words.Span(sv.From, last)
	if k := len(sv.Entries); k > 0 {
		text += " from its log and stores the leader's " + words.Span(sv.From, sv.Entries[k-1].Index) + " instead"
	} else {
		text += " from its log"
	}
	n.say(Note{Kind: NoteConflict, Says: SaysEntriesRemoved, Server: s.ID, Term: sv.State.Term, Index: sv.From}, text)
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
	if !ok || r.Success || n.was.next == 0 {
		return
	}
	if now := nextFor(s, from); now != 0 && now < n.was.next {
		brief := words.Name(from) + " has refused an AppendEntries of " + words.Name(s.ID)
		n.add(Note{Kind: NoteConflict, Says: SaysAppendRefused, Server: s.ID, Peer: from, Term: r.Term, Index: now, Brief: brief},
			"%s has refused an AppendEntries of %s: %s; %s goes back to %d",
			words.Name(from), words.Name(s.ID), refusal(r, n.w.TermAt(s.ID, r.Index)), words.Name(s.ID), now)
	}
}

// refusal says why a follower refused an AppendEntries. It is in the past tense, because the follower's
// log may have changed while the reply was in flight. term is that of the leader's entry at the
// same index, 0 if it has none.
func refusal(m *raft.AppendEntriesReply, term raft.Term) string {
	if m.Round == mark.Recorded {
		return fmt.Sprintf("prevLogIndex was %d", m.Index)
	}
	// Another Raft may refuse an old term with the request's index. Then the entries can match.
	entriesMatch := m.ConflictTerm != 0 && m.ConflictTerm == term
	if m.RefusesTerm() || entriesMatch {
		return "the request was from an earlier term"
	}
	if m.ConflictTerm == 0 {
		return fmt.Sprintf("it had no entry %d", m.Index)
	}
	return fmt.Sprintf("its entry %d was of term %d, which conflicts with the leader's", m.Index, m.ConflictTerm)
}

// Tear narrates a crash during a write of asked records, of which written are complete.
func (n *Narrator) Tear(id raft.ID, asked, written int) {
	switch {
	case asked == 0:
		n.add(Note{Server: id}, "The disk of %s was not writing: nothing is torn", words.Name(id))
	case written == asked:
		n.add(Note{Server: id},
			"The disk of %s completed its write, but %s crashed before the confirmation", words.Name(id), words.Name(id))
	default:
		n.add(Note{Says: SaysTornWrite, Server: id, Brief: "The disk of " + words.Name(id) + " is torn"},
			"The disk of %s is torn: of %s %d %s intact, and the next is dropped because its checksum is wrong",
			words.Name(id), words.Count(asked, "record"), written, words.ByCount(written, "is", "are"))
	}
}

// Compact narrates a log compaction. base is the last index of the previous snapshot.
func (n *Narrator) Compact(s Server, c *raft.Compact, base raft.Index) {
	n.add(Note{Says: SaysCompaction, Server: s.ID, Term: s.Status.Term, Index: c.Index},
		"%s compacts %s into a snapshot of %s",
		words.Name(s.ID), words.Span(base+1, c.Index), words.Count(len(c.State), "byte"))
}

// Install narrates that a service restores its state from a snapshot. own means that this is the
// snapshot on its disk.
func (n *Narrator) Install(s Server, snapshot *raft.Snapshot, own bool) {
	if n.run.Recorded {
		n.add(Note{Server: s.ID, Index: snapshot.Index},
			"%s has a snapshot of %s", words.Name(s.ID), words.Span(1, snapshot.Index))
		return
	}
	if own {
		n.add(Note{Server: s.ID, Index: snapshot.Index},
			"%s starts from its snapshot, which covers %s", words.Name(s.ID), words.Span(1, snapshot.Index))
		return
	}
	n.add(Note{Says: SaysSnapshotInstalled, Server: s.ID, Term: s.Status.Term, Index: snapshot.Index},
		"%s installs a snapshot of %s",
		words.Name(s.ID), words.Span(1, snapshot.Index))
}

// noteChunk narrates the arrival of a snapshot chunk.
func (n *Narrator) noteChunk(s Server, from raft.ID, m *raft.InstallSnapshot) {
	if m.Term < s.Status.Term {
		return
	}
	if m.Offset == 0 {
		n.add(Note{Says: SaysSnapshotBegins, Server: s.ID, Peer: from, Term: m.Term, Index: m.LastIndex},
			"%s is too far behind: %s sends it a snapshot up to entry %d, %s",
			words.Name(s.ID), words.Name(from), m.LastIndex, chunkText(m))
		return
	}
	n.add(Note{Server: s.ID, Peer: from, Term: m.Term, Index: m.LastIndex},
		"%s gets %s of the snapshot up to entry %d from %s",
		words.Name(s.ID), chunkText(m), m.LastIndex, words.Name(from))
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
