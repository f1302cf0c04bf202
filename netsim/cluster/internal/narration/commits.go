package narration

import (
	"slices"

	"raftarium/raft"
)

// committedAsLeader reports whether a server whose commit index has just advanced decided that itself, rather than
// learning it from another leader. It needn't have led throughout the step.
func committedAsLeader(w World, s Server, before *previousState, recorded bool) bool {
	st := s.Status
	led := before.role == raft.Leader
	leads := st.Role == raft.Leader
	switch {
	case led && leads:
		return true
	case led: // a leader steps down as soon as it has committed its own removal
		followsOther := st.Leader != raft.None && st.Leader != s.ID
		return st.Term == before.term && !followsOther && isRemoved(s)
	case leads: // a single voter can win and commit in one step
		return !recorded && w.TermAt(s.ID, st.Commit) == st.Term
	}
	return false
}

// withLastPeers returns a copy of s, which has just stepped down, with the match indexes that its status no longer
// shows: those from before the step, plus the acknowledgement that it has just received.
func withLastPeers(w World, s Server, before *previousState) Server {
	st := *s.Status
	st.Peers = slices.Clone(before.peers)
	reply, isReply := received(w, s).(*raft.AppendEntriesReply)
	acknowledges := isReply && reply.Success && reply.Term == st.Term
	for i := range st.Peers {
		if p := &st.Peers[i]; acknowledges && p.ID == raft.ID(w.Event().Peer) {
			p.Match = max(p.Match, reply.Index)
		}
	}
	s.Status = &st
	return s
}

// commitNote describes a leader's commit, explaining only the last entry. If the commit index moves from 4 to 7, only
// entry 7 commits by Figure 2's rule; entries 5 and 6 follow from Log Matching (§5.4.2).
func commitNote(w World, s Server, before *previousState, volatile bool) Note {
	if s.Status.Role != raft.Leader {
		s = withLastPeers(w, s, before)
	}
	st := s.Status
	note := Note{Kind: NoteCommit, Says: SaysCommit, Server: s.ID, Term: st.Term, Index: st.Commit}
	note.firstIndex = before.commit + 1
	switch {
	case volatile:
		// These machines needn't use their disks, so the disks can't explain the commit.
	case st.ConfigIndex > before.applied && w.ConfigOnApply(s.ID):
		// This node adopts a configuration only after applying it, so it committed under an older one.
		note.Because = becausePreviousConfig
	case len(before.joint.Outgoing) > 0:
		// The commit may have ended joint consensus, but it needed both majorities.
		explainCommit(w, &note, s, &before.joint)
	default:
		explainCommit(w, &note, s, &st.Config)
	}
	return note
}

// explainCommit adds the acknowledging majority of config to a commit note. Failing that, it just lists the disks that
// hold the entry.
func explainCommit(w World, note *Note, s Server, config *raft.Config) {
	if m, found := findMajority(w, s, config); found {
		m.explain(note)
	} else {
		listDisks(w, note)
	}
}

// listDisks adds the disks that hold the entry to a commit note.
func listDisks(w World, note *Note) {
	term := w.TermAt(note.Server, note.Index)
	if term == 0 {
		return // the leader has no such entry
	}
	lacksEntry := func(id raft.ID) bool { return !w.Stores(id, note.Index, term) }
	note.Because = becauseOnDisks
	note.entryTerm = term
	note.listServers(slices.DeleteFunc(w.Servers(), lacksEntry))
}

// CommitReason returns a clause explaining why a leader has just committed the entry at its commit index, or "" if its
// state doesn't show why. The caller must not display it in a run with a seeded bug.
//
// Unlike commitNote, it doesn't know the state before the step, so it gives up if the latest configuration is
// uncommitted, or if the node adopts configurations on apply.
func CommitReason(w World, s Server) string {
	st := s.Status
	configMayLag := st.ConfigIndex > 0 && w.ConfigOnApply(s.ID)
	if st.Role != raft.Leader || st.ConfigIndex > st.Commit || configMayLag {
		return "" // a different configuration may have been in effect
	}
	m, found := findMajority(w, s, &st.Config)
	if !found {
		return ""
	}
	note := Note{Server: s.ID}
	m.explain(&note)
	return majorityClause(&note)
}

// majority lists the servers whose acknowledgements committed an entry. outgoing lists the old voters among them during
// joint consensus, and is nil otherwise.
type majority struct{ voters, outgoing []raft.ID }

// findMajority applies the commit rule to the entry at a leader's commit index.
func findMajority(w World, s Server, c *raft.Config) (m majority, found bool) {
	if w.TermAt(s.ID, s.Status.Commit) != s.Status.Term {
		return majority{}, false
	}
	voters := c.Voters
	if len(voters) == 0 { // the node reports no configuration
		voters = w.Servers()
	}
	m = majority{voters: acknowledgers(w, s, voters), outgoing: acknowledgers(w, s, c.Outgoing)}
	lacksOldMajority := len(c.Outgoing) > 0 && m.outgoing == nil
	return m, m.voters != nil && !lacksOldMajority
}

// explain sets m as the reason in a commit note.
func (m majority) explain(note *Note) {
	note.Because = BecauseMajorityStored
	note.listServers(m.voters)
	if m.outgoing != nil {
		note.Because = BecauseJointMajorities
		note.outgoing = m.outgoing
		note.Named.addServers(m.outgoing)
	}
}

// acknowledgers returns the voters that have stored and acknowledged the entry at the leader's commit index, or nil if
// they aren't a majority.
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
