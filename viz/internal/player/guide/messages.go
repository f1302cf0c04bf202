package guide

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// This file decides which messages are worth slowing down for.

func hasSignificantMessage(v *cluster.View) bool {
	return slices.ContainsFunc(v.InFlight, func(m cluster.MessageView) bool { return isSignificant(v, &m) })
}

// isSignificant reports whether m can be delivered and is more than a heartbeat or an acknowledgement.
func isSignificant(v *cluster.View, m *cluster.MessageView) bool {
	return canArrive(v, m) && !IsRoutine(*m)
}

// IsRoutine reports whether m is a heartbeat or a successful AppendEntries reply.
func IsRoutine(m cluster.MessageView) bool {
	switch payload := m.Payload.(type) {
	case *raft.AppendEntries:
		return len(payload.Entries) == 0
	case *raft.AppendEntriesReply:
		return payload.Success
	}
	return false
}

// canArrive reports whether m's link works and its receiver is up. A client's request to a crashed server still counts,
// because the user follows it all the way.
func canArrive(v *cluster.View, m *cluster.MessageView) bool {
	to := v.Server(m.To.Server)
	receiverIsDown := to != nil && !to.Up && m.From.Client == 0
	return !v.IsCut(m.From, m.To) && !receiverIsDown
}

// bringsNews reports whether a lesson should give the user time to follow m. A lesson has more time than a turn, so
// this includes more than isSignificant does: attempts that fail at a cut link, and the heartbeats and acknowledgements
// that tell their receiver something.
func bringsNews(v *cluster.View, m *cluster.MessageView) bool {
	hidesRoles := v.Hidden.Has(script.PartRoles) // only requests, results and entries are drawn
	to := v.Server(m.To.Server)
	if to == nil || m.From.Client != 0 {
		return true
	}

	switch q := m.Payload.(type) {
	case *raft.AppendEntries:
		return canArrive(v, m) && (len(q.Entries) > 0 || (!hidesRoles && heartbeatMatters(q, &to.Raft)))
	case *raft.AppendEntriesReply:
		peer := facts.Peer(to, m.From.Server)
		raisesMatchIndex := peer != nil && peer.Match < q.Index
		return canArrive(v, m) && !hidesRoles && (!q.Success || raisesMatchIndex)
	case *raft.InstallSnapshot:
		return canArrive(v, m) && !hidesRoles
	}
	return !hidesRoles
}

// heartbeatMatters reports whether a heartbeat will do more than restart its receiver's timer.
func heartbeatMatters(heartbeat *raft.AppendEntries, receiver *raft.Status) bool {
	isFromItsLeader := heartbeat.Term == receiver.Term && receiver.Leader != raft.None
	raisesCommitIndex := min(heartbeat.Commit, heartbeat.PrevIndex) > receiver.Commit
	return !isFromItsLeader || raisesCommitIndex || heartbeat.PrevIndex > receiver.Last()
}

// hasNewLoss reports whether a message that the user may be following was lost after the given time. A leader's
// messages only count if an action dropped them, because it repeats them to an unreachable follower all the time.
func hasNewLoss(v *cluster.View, after netsim.Time) bool {
	return slices.ContainsFunc(v.Lost, func(m cluster.MessageView) bool {
		if m.LostAt <= after {
			return false
		}
		switch m.Payload.(type) {
		case *raft.AppendEntries, *raft.AppendEntriesReply, *raft.InstallSnapshot, *raft.InstallSnapshotReply:
			return m.Why == "dropped"
		}
		return m.Why == "dropped" || m.Why == "cut"
	})
}
