//go:build no_replication

package node

import "raftarium/raft"

// replication is exercise 2. Without it, the log stays empty, and a leader only sends heartbeats.
type replication struct{}

func (n *node) lastIndex() raft.Index                { return 0 }
func (n *node) termAt(raft.Index) raft.Term          { return 0 }
func (n *node) initLeader()                          {}
func (n *node) apply(*raft.Effects)                  {}
func (n *node) advanceCommit()                       {}
func (n *node) failProposals(raft.ID, *raft.Effects) {}

// heartbeat sends a heartbeat to all other servers and sets the timer for the next one.
func (n *node) heartbeat(out *raft.Effects) {
	if n.role != raft.Leader {
		return
	}
	n.setHeartbeatTimer(out)
	for _, id := range n.others() {
		out.SendAppendEntries(id, 0, raft.AppendEntries{Term: n.term})
	}
}

// handleAppendEntries accepts a heartbeat, unless it's from an old term.
func (n *node) handleAppendEntries(from raft.ID, m *raft.AppendEntries, out *raft.Effects) {
	if m.Term == n.term {
		n.becomeFollower(m.Term, from, out)
		n.resetElectionTimer(out)
	}
	out.SendAppendEntriesReply(from, 0, raft.AppendEntriesReply{Term: n.term, Success: m.Term == n.term})
}

// handleAppendEntriesReply does nothing: deliver has already handled a newer term.
func (n *node) handleAppendEntriesReply(raft.ID, *raft.AppendEntriesReply, *raft.Effects) {}

// propose refuses all commands, because there is no log.
func (n *node) propose(proposals []raft.Proposal, out *raft.Effects) {
	for _, p := range proposals {
		out.Answers = append(out.Answers, raft.Answer{Handle: p.Handle, Outcome: raft.NotLeader, Leader: n.leader})
	}
}

func (r replication) clone() replication           { return r }
func (r *replication) appendState(b []byte) []byte { return b }
func (r *replication) inspect(*raft.Status)        {}
