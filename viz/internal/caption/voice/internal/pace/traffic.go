package pace

import (
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice/internal/query"
	"raftarium/viz/internal/facts"
)

// trafficKind classifies the messages in flight by how closely the user should follow them.
type trafficKind uint8

const (
	noTraffic        trafficKind = iota // nothing to follow: only heartbeats, or attempts that cannot succeed
	operationTraffic                    // requests, replies, entries and snapshots
	retryTraffic                        // the same, if all waiting operations began some time ago
	userTraffic                         // the same, if the user has just given one client an operation
	electionTraffic                     // votes, and the winner's no-op
)

// hopsPerSecond maps each kind of traffic to its playback speed.
var hopsPerSecond = [...]float64{
	operationTraffic: 0.95, // slow enough to read the letter in a message
	retryTraffic:     1.4,  // the user has seen these letters before
	userTraffic:      1.8,  // a redirected operation's six hops take under 4 s
	electionTraffic:  1.9,
}

// trafficInFlight returns the slowest kind of traffic among the messages in flight.
func trafficInFlight(run *diagnosis.Run, userWaits bool) trafficKind {
	slowest := noTraffic
	for i := range run.InFlight {
		kind := trafficOf(run, &run.InFlight[i])
		if kind != noTraffic && (slowest == noTraffic || hopsPerSecond[kind] < hopsPerSecond[slowest]) {
			slowest = kind
		}
	}

	switch {
	case slowest != operationTraffic:
		return slowest
	case userWaits:
		return userTraffic
	case run.HasBusyClient() && !query.HasNewOperation(run):
		return retryTraffic
	}
	return operationTraffic
}

// trafficOf classifies one message as noTraffic, operationTraffic or electionTraffic. A server with Quorum is
// connected to a majority, so its election or its entries can succeed.
func trafficOf(run *diagnosis.Run, m *cluster.MessageView) trafficKind {
	from, to := run.Server(m.From.Server), run.Server(m.To.Server) // nil for a client
	arrives := func() bool { return (to == nil || facts.IsRunning(to)) && !run.IsCut(m.From, m.To) }
	toWorkingLeader := facts.Leads(to) && to.Quorum

	worthFollowing := false
	// Don't follow hopeless attempts: a retry that can't reach a working leader, its rejection, or an election in a
	// minority. Also skip heartbeats, and votes that arrive after the win.
	switch p := m.Payload.(type) {
	case *kv.Request:
		isFirstAttempt := p.Try <= 1
		worthFollowing = isFirstAttempt || (toWorkingLeader && arrives())
	case *kv.Reply:
		c := run.Client(p.Client)
		repliesToFirstAttempt := c != nil && c.Try == 1
		worthFollowing = p.Status == kv.OK || repliesToFirstAttempt
	case *raft.AppendEntries:
		worthFollowing = len(p.Entries) > 0 && arrives()
		if worthFollowing && p.Entries[len(p.Entries)-1].Kind == raft.EntryNoOp {
			return electionTraffic
		}
	case *raft.AppendEntriesReply:
		worthFollowing = toWorkingLeader && query.FirstUncommittedCommand(to) != nil
	case *raft.InstallSnapshot:
		worthFollowing = arrives()
	case *raft.PreVote, *raft.RequestVote, *raft.TimeoutNow:
		if from != nil && from.Quorum {
			return electionTraffic
		}
	case *raft.PreVoteReply, *raft.RequestVoteReply:
		if to != nil && to.Quorum && !facts.Leads(to) {
			return electionTraffic
		}
	}
	if worthFollowing {
		return operationTraffic
	}
	return noTraffic
}
