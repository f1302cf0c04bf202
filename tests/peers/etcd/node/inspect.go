package node

import (
	etcd "go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/tracker"

	"raftarium/raft"
)

// Inspect implements [raft.Machine]. It reports the last committed configuration, which etcd
// applies as soon as its entry is durable.
func (n *node) Inspect(st *raft.Status) {
	st.Reset()
	if n.raw == nil {
		return
	}
	s := n.raw.BasicStatus()
	st.ID, st.Term, st.Vote, st.Leader = n.id, raft.Term(s.GetTerm()), raft.ID(s.GetVote()), raft.ID(s.Lead)
	st.Commit, st.Applied, st.Sticky = raft.Index(s.GetCommit()), n.applied, s.Lead != etcd.None
	st.Log, st.First, st.Snapshot = n.store.log, n.store.snapshot.Index+1, n.snapshotStatus()
	st.LastSave, st.DurableSave, st.Window = n.saves, n.durable, window
	c := n.store.configAt(st.Commit)
	st.Config, st.ConfigIndex, st.Quorum = c.Config, c.index, raft.Quorum(len(c.Voters))
	switch {
	case n.lead != nil:
		st.Role, st.Peers = raft.Leader, n.appendPeers(st.Peers)
		st.Reads, st.Transferee = len(n.lead.reads), n.lead.transferee
	case s.RaftState == etcd.StateCandidate:
		st.Role, st.Votes = raft.Candidate, append(st.Votes, n.votes...)
	case s.RaftState == etcd.StatePreCandidate:
		st.PreVotes = append(st.PreVotes, n.votes...)
	}
}

func (n *node) snapshotStatus() raft.SnapshotStatus {
	s := n.store.snapshot
	return raft.SnapshotStatus{Index: s.Index, Term: s.Term, Size: len(s.Data)}
}

// appendPeers appends a leader's view of the other members, by increasing ID.
func (n *node) appendPeers(peers []raft.PeerStatus) []raft.PeerStatus {
	n.raw.WithProgress(func(id uint64, _ etcd.ProgressType, pr tracker.Progress) {
		if raft.ID(id) == n.id {
			return
		}
		p := raft.PeerStatus{ID: raft.ID(id), Match: raft.Index(pr.Match), Next: raft.Index(pr.Next), Active: pr.RecentActive}
		p.Silent = n.lead.ticks-n.lead.replied[p.ID] >= n.electionTicks()
		switch pr.State {
		case tracker.StateReplicate:
			p.State, p.CaughtUp = raft.PeerReplicate, !p.Silent && p.Match+window >= n.applied
		case tracker.StateSnapshot:
			p.State = raft.PeerSnapshot
			if raft.Index(pr.PendingSnapshot) == n.store.snapshot.Index {
				p.Snapshot = n.snapshotStatus()
			}
		}
		peers = append(peers, p)
	})
	return peers
}
