package cluster

import (
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// noteCommit narrates a leader's commit. role and commit are those before the step. Only the last
// entry commits by the rule of Figure 2; the earlier ones follow from log matching (§5.4.2).
func (n *narrator) noteCommit(s *server, role raft.Role, commit raft.Index) {
	st := &s.status
	if st.Role != raft.Leader || role != raft.Leader || st.Commit <= commit {
		return
	}
	earlier := ""
	if k := int(st.Commit - commit - 1); k > 0 {
		earlier = ". The earlier " + words.Span(commit+1, st.Commit-1) + byCount(k, " commits", " commit") + " with it"
	}
	n.say(NoteCommit, s.id, st.Term, name(s.id)+" commits entry "+words.Digits(st.Commit)+n.commitClause(s)+earlier)
	n.precedeEffects(s)
}

// precedeEffects moves the newest note before the other notes about its server in this event. The
// world reads a server's status after its service has applied the entries that it committed.
func (n *narrator) precedeEffects(s *server) {
	for i := len(n.list) - 1; i > 0; i-- {
		earlier := &n.list[i-1]
		if earlier.ID != n.w.event || earlier.Server != s.id || earlier.Kind == NoteCommit || earlier.Kind == NoteLeader {
			return
		}
		*earlier, n.list[i] = n.list[i], *earlier
	}
}

// commitClause returns the reason for a commit. If the commit rule does not explain it, the clause
// has only facts.
func (n *narrator) commitClause(s *server) string {
	w, st := n.w, &s.status
	if w.code.Judged != nil && !slices.Contains(w.code.Judged, check.AckDurable) {
		return "" // these machines need not use their disks
	}
	if _, late := s.raft.(raft.ConfigOnApply); late && st.ConfigIndex > n.was.applied {
		return " under the previous configuration"
	}
	config := &st.Config
	if len(n.was.joint.Outgoing) > 0 { // the commit may have ended joint consensus
		config = &n.was.joint
	}
	if why := w.commitReason(s, config); why != "" {
		return ": " + why
	}
	term := w.termAt(s, st.Commit)
	if term == 0 {
		return ""
	}
	disks := "no disk"
	if ids := slices.DeleteFunc(w.serverIDs(), func(id raft.ID) bool { return !w.stores(id, st.Commit, term) }); len(ids) > 0 {
		disks = byCount(len(ids), "the disk of ", "the disks of ") + names(ids)
	}
	return " of term " + words.Digits(term) + " as leader of term " + words.Digits(st.Term) + ". It is on " + disks
}

// CommitReason returns a clause that explains the entry at a leader's commit index, right after
// the commit: "it is from S1's current term, and a majority (S1 and S3) has acknowledged it". It
// returns "" if the state of the server does not show that reason.
func (w *World) CommitReason(leader raft.ID) string {
	if !w.has(leader) {
		return ""
	}
	s := &w.servers[leader-1]
	_, late := s.raft.(raft.ConfigOnApply)
	if st := &s.status; st.Role != raft.Leader || st.ConfigIndex > st.Commit || late && st.ConfigIndex > 0 {
		return "" // another configuration may have decided
	}
	return w.commitReason(s, &s.status.Config)
}

// commitReason implements CommitReason for a configuration. With a seeded bug it never gives a
// reason, because the one commit without it would reveal the solution.
func (w *World) commitReason(s *server, c *raft.Config) string {
	if w.hidden != "" || w.termAt(s, s.status.Commit) != s.status.Term {
		return ""
	}
	voters := c.Voters
	if len(voters) == 0 {
		voters = w.serverIDs()
	}
	switch now, old := w.acknowledgers(s, voters), w.acknowledgers(s, c.Outgoing); {
	case now != "" && len(c.Outgoing) == 0:
		return "it is from " + name(s.id) + "'s current term, and a majority (" + now + ") has acknowledged it"
	case now != "" && old != "":
		return "it is from " + name(s.id) + "'s current term, and majorities of the old voters (" + old + ") and the new (" + now + ") have acknowledged it"
	}
	return ""
}

// acknowledgers names the voters of which a leader knows that they store the entry at its commit
// index. It returns "" if they are no majority.
func (w *World) acknowledgers(s *server, voters []raft.ID) string {
	st, ids := &s.status, make([]raft.ID, 0, 8)
	for _, id := range voters {
		known := id == s.id
		for i := range st.Peers {
			known = known || st.Peers[i].ID == id && st.Peers[i].Match >= st.Commit
		}
		if known && w.stores(id, st.Commit, st.Term) {
			ids = append(ids, id)
		}
	}
	if len(ids) < raft.Quorum(len(voters)) {
		return ""
	}
	return names(ids)
}

// stores reports whether the disk of a server has an entry. A foreign machine may name any ID.
func (w *World) stores(id raft.ID, i raft.Index, term raft.Term) bool {
	if !w.has(id) {
		return false
	}
	d := &w.servers[id-1].disk
	held := d.entry(i)
	return held != nil && held.Term == term || d.base() >= i
}

// termAt returns the term of the entry at an index of a server's log, or 0 if there is none.
func (w *World) termAt(s *server, i raft.Index) raft.Term {
	if term := w.judge.TermAt(s.id, i); term != 0 {
		return term
	}
	if e := s.logged().Entry(i); e != nil { // it has not asked to save the entry
		return e.Term
	}
	return 0
}
