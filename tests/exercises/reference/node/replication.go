//go:build !no_replication

package node

import (
	"fmt"
	"slices"

	"raftarium/raft"
)

// replication holds the state that Figure 2 needs to replicate the log.
type replication struct {
	log     []raft.Entry // log[0] has index firstIndex(); entries are never modified in place
	commit  raft.Index
	applied raft.Index

	peers   []peer         // the leader's state for each other server
	waiting []openProposal // in the leader's log, but not applied yet
}

// peer is the leader's state for another server.
type peer struct {
	id    raft.ID
	next  raft.Index // nextIndex: the next entry to send
	match raft.Index // matchIndex: the last entry that is known to be replicated
}

// openProposal is an accepted proposal, with its entry's index.
type openProposal struct {
	handle raft.Handle
	index  raft.Index
}

// initLeader sets up a new leader's state. It also appends a no-op, because a leader can commit entries from earlier
// terms only by committing one from its own term (§5.4.2 and §8).
func (n *node) initLeader() {
	n.peers = nil
	for _, id := range n.others() {
		n.peers = append(n.peers, peer{id: id, next: n.lastIndex() + 1})
	}
	n.appendNewEntry(raft.EntryNoOp, nil)
	n.advanceCommit()
}

// appendNewEntry appends an entry from the current term to the leader's log, and returns its index.
func (n *node) appendNewEntry(kind raft.EntryKind, data []byte) raft.Index {
	n.appendToLog(raft.Entry{Term: n.term, Index: n.lastIndex() + 1, Kind: kind, Data: data})
	return n.lastIndex()
}

// propose handles commands from the service.
func (n *node) propose(proposals []raft.Proposal, out *raft.Effects) {
	for _, p := range proposals {
		a := raft.Answer{Handle: p.Handle, Outcome: raft.NotLeader, Leader: n.leader}
		if n.role == raft.Leader {
			a = raft.Answer{Handle: p.Handle, Outcome: raft.Accepted, Term: n.term, Index: n.appendNewEntry(raft.EntryCommand, p.Data)}
			n.waiting = append(n.waiting, openProposal{p.Handle, a.Index})
		}
		out.Answers = append(out.Answers, a)
	}
	if n.role == raft.Leader {
		n.advanceCommit()
		n.replicate(out)
	}
}

// failProposals answers every open proposal with Lost, because this server is no longer the leader.
func (n *node) failProposals(leader raft.ID, out *raft.Effects) {
	for _, w := range n.waiting {
		out.Answers = append(out.Answers, raft.Answer{Handle: w.handle, Outcome: raft.Lost, Leader: leader})
	}
	n.waiting = nil
}

// heartbeat sends AppendEntries to all other servers and sets the timer for the next heartbeat.
func (n *node) heartbeat(out *raft.Effects) {
	if n.role == raft.Leader {
		n.setHeartbeatTimer(out)
		n.replicate(out)
	}
}

// replicate sends every follower all the entries from its nextIndex on.
func (n *node) replicate(out *raft.Effects) {
	for i := range n.peers {
		n.sendTo(&n.peers[i], out)
	}
}

func (n *node) sendTo(p *peer, out *raft.Effects) {
	if p.next < n.firstIndex() {
		n.sendSnapshot(p.id, out)
		return
	}
	out.SendAppendEntries(p.id, 0, raft.AppendEntries{
		Term: n.term, PrevIndex: p.next - 1, PrevTerm: n.termAt(p.next - 1), Entries: n.entriesFrom(p.next),
		Commit: n.commit, Round: n.currentRound(),
	})
}

// handleAppendEntries checks a leader's request and stores its entries (receiver implementation, Figure 2).
func (n *node) handleAppendEntries(from raft.ID, m *raft.AppendEntries, out *raft.Effects) {
	// When it refuses a request from an old term, the server doesn't echo the index or the round. The sender may be
	// the leader of the current term by now, and would mistake them for the reply to a new request.
	reply := raft.AppendEntriesReply{Term: n.term}
	if m.Term == n.term {
		reply.Index, reply.Round = m.PrevIndex, m.Round
		n.becomeFollower(m.Term, from, out)
		n.resetElectionTimer(out)
		if n.matches(m) {
			n.acceptEntries(m)
			reply.Success, reply.Index = true, m.PrevIndex+raft.Index(len(m.Entries))
		} else {
			reply.ConflictTerm, reply.ConflictIndex = n.describeConflict(m.PrevIndex)
		}
	}
	out.SendAppendEntriesReply(from, 0, reply)
}

// matches is the consistency check (step 2 of the receiver implementation, Figure 2). Entries
// before the snapshot's end are committed, so they always match.
func (n *node) matches(m *raft.AppendEntries) bool {
	if m.PrevIndex < n.firstIndex() {
		return m.PrevIndex < n.firstIndex()-1 || m.PrevTerm == n.snapshotTerm()
	}
	return m.PrevIndex <= n.lastIndex() && n.termAt(m.PrevIndex) == m.PrevTerm
}

// acceptEntries stores the new entries (steps 3 to 5 of the receiver implementation, Figure 2). A delayed message may
// end before the log does, so only a conflict removes entries.
func (n *node) acceptEntries(m *raft.AppendEntries) {
	for i := range m.Entries {
		e := &m.Entries[i]
		if e.Index < n.firstIndex() || (e.Index <= n.lastIndex() && n.termAt(e.Index) == e.Term) {
			continue
		}
		if e.Index <= n.lastIndex() {
			n.truncate(e.Index)
		}
		n.appendToLog(m.Entries[i:]...)
		break
	}
	// Commit no further than the "index of last new entry", because later entries may differ from the leader's.
	n.commit = max(n.commit, min(m.Commit, m.PrevIndex+raft.Index(len(m.Entries))))
}

// handleAppendEntriesReply updates a follower's nextIndex and matchIndex. After a refusal, it retries further back.
func (n *node) handleAppendEntriesReply(from raft.ID, m *raft.AppendEntriesReply, out *raft.Effects) {
	i := slices.IndexFunc(n.peers, func(p peer) bool { return p.id == from })
	if n.role != raft.Leader || m.Term != n.term || i < 0 {
		return
	}
	p := &n.peers[i]
	n.recordReply(from, m.Round, out)
	if !m.Success {
		if m.Index == p.next-1 { // otherwise it answers an earlier attempt
			p.next = max(p.match+1, n.backUp(p.next, m))
			n.sendTo(p, out)
		}
		return
	}
	p.match = max(p.match, m.Index)
	p.next = max(p.next, p.match+1)
	n.advanceCommit()
}

// advanceCommit commits the last entry from the current term that a majority has stored, and so all the entries before
// it ("If there exists an N", Figure 2; §5.4.2).
func (n *node) advanceCommit() {
	for i := n.lastIndex(); n.role == raft.Leader && i > n.commit && n.termAt(i) == n.term; i-- {
		if n.hasMajority(func(id raft.ID) bool { return n.isStoredOn(id, i) }) {
			n.commit = i
		}
	}
}

// isStoredOn reports whether the leader knows that server id has entry i on its disk.
func (n *node) isStoredOn(id raft.ID, i raft.Index) bool {
	if id == n.id {
		return n.isDurable(i)
	}
	k := slices.IndexFunc(n.peers, func(p peer) bool { return p.id == id })
	return k >= 0 && n.peers[k].match >= i
}

// apply passes newly committed entries to the service ("If commitIndex > lastApplied", Figure 2).
func (n *node) apply(out *raft.Effects) {
	if n.commit <= n.applied {
		return
	}
	from, to := n.applied+1-n.firstIndex(), n.commit+1-n.firstIndex()
	out.Applies = append(out.Applies, raft.Apply{Entries: n.log[from:to:to]})
	n.applied = n.commit
	n.waiting = slices.DeleteFunc(n.waiting, func(w openProposal) bool { return w.index <= n.applied })
	n.commitAdvanced(out)
	n.finishChanges(out)
}

func (r replication) clone() replication {
	// The original may append to the shared array, so Clip makes the copy allocate its own when it appends.
	r.log = slices.Clip(r.log)
	r.peers, r.waiting = slices.Clone(r.peers), slices.Clone(r.waiting)
	return r
}

func (r *replication) appendState(b []byte) []byte {
	b = fmt.Appendf(b, "%d %d %v %v %d|", r.commit, r.applied, r.peers, r.waiting, len(r.log))
	for i := range r.log {
		b = r.log[i].AppendTo(b)
	}
	return b
}

func (r *replication) inspect(st *raft.Status) {
	st.Log = r.log
	st.Commit, st.Applied = r.commit, r.applied
	for _, p := range r.peers {
		if st.Role == raft.Leader {
			st.Peers = append(st.Peers, raft.PeerStatus{ID: p.id, Match: p.match, Next: p.next})
		}
	}
}
