package cluster

import (
	"fmt"
	"slices"

	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// noteCommit narrates a leader's commit. role and commit are those before the step.
func (n *narrator) noteCommit(s *server, role raft.Role, commit raft.Index) {
	if st := &s.status; st.Role == raft.Leader && role == raft.Leader && st.Commit > commit {
		n.add(NoteCommit, s.id, st.Term, "%s commits %s%s",
			name(s.id), span(commit+1, st.Commit), n.stored(s, commit+1))
	}
}

// stored says where the entries are stored that a server has committed, from one on. It is
// "" for machines that nobody holds to storing anything.
func (n *narrator) stored(s *server, from raft.Index) string {
	if n.w.code.Judged != nil && !slices.Contains(n.w.code.Judged, check.AckDurable) {
		return ""
	}
	i := s.status.Commit
	return fmt.Sprintf(": %s stored on %s", isOrAre(from, i), n.storing(&s.status.Config, i, n.termAt(s, i)))
}

// termAt is the term of the entry at an index of a server's log, 0 if there is none.
func (n *narrator) termAt(s *server, i raft.Index) raft.Term {
	if term := n.w.judge.TermAt(s.id, i); term != 0 {
		return term
	}
	if e := s.logged().Entry(i); e != nil { // it has not asked to save the entry
		return e.Term
	}
	return 0
}

// storing says on how many of the servers of a configuration the entry of that index and
// term is stored.
func (n *narrator) storing(c *raft.Config, i raft.Index, term raft.Term) string {
	on := func(ids []raft.ID) (count int) {
		for _, id := range ids {
			if id < 1 || int(id) > len(n.w.servers) {
				continue // a foreign machine may name anybody
			}
			d := &n.w.servers[id-1].disk
			if held := d.entry(i); term != 0 && (held != nil && held.Term == term || d.base() >= i) {
				count++
			}
		}
		return count
	}
	switch {
	case len(c.Voters) == 0:
		all := n.w.serverIDs()
		return fmt.Sprintf("%d of %d servers", on(all), len(all))
	case len(c.Outgoing) > 0:
		return fmt.Sprintf("%d of %d servers of the old configuration and %d of %d of the new",
			on(c.Outgoing), len(c.Outgoing), on(c.Voters), len(c.Voters))
	}
	return fmt.Sprintf("%d of %d servers", on(c.Voters), len(c.Voters))
}

// noteSave tells of entries that a save removes.
func (n *narrator) noteSave(s *server, sv *raft.Save) {
	if sv.From == 0 || sv.From > s.lastLog {
		return
	}
	text := name(s.id) + " removes " + span(sv.From, s.lastLog)
	if k := len(sv.Entries); k > 0 {
		text += " from its log and stores " + span(sv.From, sv.Entries[k-1].Index) + " of its leader there"
	} else {
		text += " from its log"
	}
	n.add(NoteConflict, s.id, sv.State.Term, "%s", text)
}

// nextFor is the next index that s, if it leads, would send to a follower, as far
// as sentences need it, and 0 otherwise.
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

// noteRefusal tells of a refused append that made a leader go back; next is where
// it was before. Other refusals are old news to it.
func (n *narrator) noteRefusal(s *server, from raft.ID, m raft.Message) {
	r, ok := m.(*raft.AppendEntriesReply)
	if !ok || r.Success || n.was.next == 0 {
		return
	}
	if now := nextFor(s, from); now != 0 && now < n.was.next {
		n.add(NoteConflict, s.id, r.Term, "%s refuses an append of %s: %s; %s goes back to %d",
			name(from), name(s.id), refusal(r, n.termAt(s, r.Index)), name(s.id), now)
	}
}

// refusal says why a follower refused an append. term is that of the leader's entry at the
// same index, 0 if it has none.
func refusal(m *raft.AppendEntriesReply, term raft.Term) string {
	if m.ConflictTerm == 0 {
		return fmt.Sprintf("it has no entry %d", m.Index)
	}
	if term == m.ConflictTerm {
		return "it was of an earlier term"
	}
	return fmt.Sprintf("its entry %d is of term %d, another than the leader's", m.Index, m.ConflictTerm)
}

// noteTear narrates a crash during a write of asked records, of which written are complete.
func (n *narrator) noteTear(id raft.ID, asked, written int) {
	switch {
	case asked == 0:
		n.add(NoteOther, id, 0, "The disk of %s was not writing: nothing is torn", name(id))
	case written == asked:
		n.add(NoteOther, id, 0, "The disk of %s had just ended its write: it holds more than %s was told", name(id), name(id))
	default:
		n.add(NoteOther, id, 0, "The disk of %s is torn: of %d records %d are whole, and the next is dropped, for its checksum is wrong",
			name(id), asked, written)
	}
}

// noteCompact tells of a log that is folded.
func (n *narrator) noteCompact(s *server, c *raft.Compact) {
	n.add(NoteOther, s.id, s.status.Term, "%s folds %s into a snapshot of %d bytes",
		name(s.id), span(s.disk.base()+1, c.Index), len(c.State))
}

// noteInstall tells of a state that is taken over.
func (n *narrator) noteInstall(s *server, snapshot *raft.Snapshot) {
	if snapshot == s.disk.snapshot {
		n.add(NoteOther, s.id, 0, "%s starts from its snapshot, which stands for %s", name(s.id), span(1, snapshot.Index))
		return
	}
	n.add(NoteOther, s.id, s.status.Term, "%s has the whole snapshot and takes its state from it: it stands for %s",
		name(s.id), span(1, snapshot.Index))
}

// noteChunk tells of a piece of a snapshot that s gets.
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

// chunkText is which piece of a snapshot a message carries. All but the last are of
// the same size, so that one tells how many there are.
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
