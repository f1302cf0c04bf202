package narration

import (
	"slices"

	"raftarium/raft"
)

// noteCommit narrates a leader's commit. role and commit are those before the step. Only the last
// entry commits by the rule of Figure 2; the earlier ones follow from log matching (§5.4.2).
func (n *Narrator) noteCommit(s Server, role raft.Role, commit raft.Index) {
	st := s.Status
	if st.Role != raft.Leader || role != raft.Leader || st.Commit <= commit {
		return
	}
	note := Note{Kind: NoteCommit, Says: SaysCommit, Server: s.ID, Term: st.Term, Index: st.Commit}
	note.otherIndex = commit + 1
	n.explainCommit(s, &note)
	n.add(note)
	n.book.PrecedeEffects(n.w.Events(), s.ID)
}

// explainCommit adds the reason for a commit to its note. If the commit rule does not explain it, the
// note only lists the disks that have the entry.
func (n *Narrator) explainCommit(s Server, note *Note) {
	w := n.w
	st := s.Status
	if n.run.Volatile {
		return // these machines need not use their disks
	}
	if st.ConfigIndex > n.previous.applied && w.ConfigOnApply(s.ID) {
		note.Because = becausePreviousConfig
		return
	}

	config := &st.Config
	if len(n.previous.joint.Outgoing) > 0 { // the commit may have ended joint consensus
		config = &n.previous.joint
	}
	if m := findMajority(w, s, config); m.voters != nil && !n.run.SeededBug {
		m.explain(note)
		return
	}

	if term := w.TermAt(s.ID, st.Commit); term != 0 {
		note.Because = becauseOnDisks
		note.otherTerm = term
		note.listServers(slices.DeleteFunc(w.Servers(), func(id raft.ID) bool { return !w.Stores(id, st.Commit, term) }))
	}
}

// CommitReason returns a clause that explains the entry at a leader's commit index, right after
// the commit. It returns "" if the state of the server does not show the reason.
func CommitReason(w World, s Server) string {
	st := s.Status
	configMayLag := st.ConfigIndex > 0 && w.ConfigOnApply(s.ID)
	if st.Role != raft.Leader || st.ConfigIndex > st.Commit || configMayLag {
		return "" // another configuration may have decided
	}
	m := findMajority(w, s, &s.Status.Config)
	if m.voters == nil {
		return ""
	}
	note := Note{Server: s.ID}
	m.explain(&note)
	return majorityClause(&note)
}

// majority has the servers whose acknowledgements commit an entry. outgoing has those of the old
// voters during joint consensus. The zero value means that the commit rule does not hold.
type majority struct{ voters, outgoing []raft.ID }

// findMajority applies the commit rule to the entry at a leader's commit index. With a seeded bug,
// callers must not give the reason, because the one commit without it would reveal the solution.
func findMajority(w World, s Server, c *raft.Config) majority {
	if w.TermAt(s.ID, s.Status.Commit) != s.Status.Term {
		return majority{}
	}
	voters := c.Voters
	if len(voters) == 0 {
		voters = w.Servers()
	}
	m := majority{acknowledgers(w, s, voters), acknowledgers(w, s, c.Outgoing)}
	lacksOldMajority := len(c.Outgoing) > 0 && m.outgoing == nil
	if m.voters == nil || lacksOldMajority {
		return majority{}
	}
	return m
}

// explain makes the majority the reason in the note of a commit.
func (m majority) explain(note *Note) {
	note.Because = BecauseMajorityStored
	note.listServers(m.voters)
	if m.outgoing != nil {
		note.Because = BecauseJointMajorities
		note.outgoing = m.outgoing
		note.Named.addServers(m.outgoing)
	}
}

// acknowledgers returns the voters of which a leader knows that they store the entry at its commit
// index, or nil if they are no majority.
func acknowledgers(w World, s Server, voters []raft.ID) []raft.ID {
	st := s.Status
	ids := make([]raft.ID, 0, 8)
	for _, id := range voters {
		acknowledged := id == s.ID
		for i := range st.Peers {
			if p := &st.Peers[i]; p.ID == id && p.Match >= st.Commit {
				acknowledged = true
			}
		}
		if acknowledged && w.Stores(id, st.Commit, st.Term) {
			ids = append(ids, id)
		}
	}
	if len(ids) < raft.Quorum(len(voters)) {
		return nil
	}
	return ids
}
