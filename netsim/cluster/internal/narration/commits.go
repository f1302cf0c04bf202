package narration

import (
	"slices"

	"raftarium/internal/words"
	"raftarium/raft"
)

// noteCommit narrates a leader's commit. role and commit are those before the step. Only the last
// entry commits by the rule of Figure 2; the earlier ones follow from log matching (§5.4.2).
func (n *Narrator) noteCommit(s Server, role raft.Role, commit raft.Index) {
	st := s.Status
	if st.Role != raft.Leader || role != raft.Leader || st.Commit <= commit {
		return
	}
	earlier := ""
	if k := int(st.Commit - commit - 1); k > 0 {
		earlier = ". The earlier " + words.Span(commit+1, st.Commit-1) + words.ByCount(k, " commits", " commit") + " with it"
	}
	n.say(NoteCommit, s.ID, st.Term, words.Name(s.ID)+" commits entry "+words.Digits(st.Commit)+n.commitClause(s)+earlier)
	n.precedeEffects(s)
}

// precedeEffects moves the newest note before the other notes about its server in this event. The
// world reads a server's status after its service has applied the entries that it committed.
func (n *Narrator) precedeEffects(s Server) {
	for i := len(n.list) - 1; i > 0; i-- {
		earlier := &n.list[i-1]
		if earlier.ID != n.w.Events() || earlier.Server != s.ID || earlier.Kind == NoteCommit || earlier.Kind == NoteLeader {
			return
		}
		*earlier, n.list[i] = n.list[i], *earlier
	}
}

// commitClause returns the reason for a commit. If the commit rule does not explain it, the clause
// has only facts.
func (n *Narrator) commitClause(s Server) string {
	w, st := n.w, s.Status
	if n.run.Volatile {
		return "" // these machines need not use their disks
	}
	if st.ConfigIndex > n.was.applied && w.ConfigOnApply(s.ID) {
		return " under the previous configuration"
	}
	config := &st.Config
	if len(n.was.joint.Outgoing) > 0 { // the commit may have ended joint consensus
		config = &n.was.joint
	}
	if why := commitReason(w, s, config); why != "" && !n.run.SeededBug {
		return ": " + why
	}
	term := w.TermAt(s.ID, st.Commit)
	if term == 0 {
		return ""
	}
	disks := "no disk"
	if ids := slices.DeleteFunc(w.Servers(), func(id raft.ID) bool { return !w.Stores(id, st.Commit, term) }); len(ids) > 0 {
		disks = words.ByCount(len(ids), "the disk of ", "the disks of ") + words.Names(ids)
	}
	return " of term " + words.Digits(term) + " as leader of term " + words.Digits(st.Term) + ". It is on " + disks
}

// CommitReason returns a clause that explains the entry at a leader's commit index, right after
// the commit. It returns "" if the state of the server does not show the reason.
func CommitReason(w World, s Server) string {
	if st := s.Status; st.Role != raft.Leader || st.ConfigIndex > st.Commit || st.ConfigIndex > 0 && w.ConfigOnApply(s.ID) {
		return "" // another configuration may have decided
	}
	return commitReason(w, s, &s.Status.Config)
}

// commitReason implements CommitReason for a configuration. With a seeded bug, callers must not
// give the reason, because the one commit without it would reveal the solution.
func commitReason(w World, s Server, c *raft.Config) string {
	if w.TermAt(s.ID, s.Status.Commit) != s.Status.Term {
		return ""
	}
	voters := c.Voters
	if len(voters) == 0 {
		voters = w.Servers()
	}
	switch now, old := acknowledgers(w, s, voters), acknowledgers(w, s, c.Outgoing); {
	case now != "" && len(c.Outgoing) == 0:
		return "it is from " + words.Name(s.ID) + "'s current term, and a majority (" + now + ") has acknowledged it"
	case now != "" && old != "":
		return "it is from " + words.Name(s.ID) + "'s current term, and majorities of the old voters (" + old + ") and the new (" + now + ") have acknowledged it"
	}
	return ""
}

// acknowledgers names the voters of which a leader knows that they store the entry at its commit
// index. It returns "" if they are no majority.
func acknowledgers(w World, s Server, voters []raft.ID) string {
	st, ids := s.Status, make([]raft.ID, 0, 8)
	for _, id := range voters {
		known := id == s.ID
		for i := range st.Peers {
			known = known || st.Peers[i].ID == id && st.Peers[i].Match >= st.Commit
		}
		if known && w.Stores(id, st.Commit, st.Term) {
			ids = append(ids, id)
		}
	}
	if len(ids) < raft.Quorum(len(voters)) {
		return ""
	}
	return words.Names(ids)
}
