package pace

import (
	"slices"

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
	queuedTraffic                       // the same, while the clients work off their queues
	userTraffic                         // the same, if the user has just given one client an operation
	electionTraffic                     // votes, and the winner's no-op
	catchUpTraffic                      // committed entries for a follower that has missed them
)

// hopsPerSecond maps each kind of traffic to its playback speed.
var hopsPerSecond = [...]float64{
	operationTraffic: 0.95, // slow enough to read the letter in a message
	retryTraffic:     1.4,  // the user has seen these letters before
	queuedTraffic:    2,    // a backlog only repeats what the user has just seen
	userTraffic:      1.8,  // a redirected operation's six hops take under 4 s
	electionTraffic:  1.9,
	catchUpTraffic:   0.45, // a catch-up often takes just one hop, which must last as long as its caption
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
	case worksOffBacklog(run):
		return queuedTraffic
	case run.HasBusyClient() && !query.HasNewOperation(run):
		return retryTraffic
	}
	return operationTraffic
}

// worksOffBacklog reports whether some busy client has more operations queued, or has taken its current one from its
// queue since the last action.
func worksOffBacklog(run *diagnosis.Run) bool {
	hasBacklog := func(c cluster.ClientView) bool { return c.Busy && (c.Queued > 0 || c.Since > run.LastActionAt) }
	return facts.AcceptsActions(run.View) && slices.ContainsFunc(run.Clients, hasBacklog)
}

// trafficOf classifies one message. It never returns the kinds that depend on the clients' state. A server
// with Quorum is connected to a majority, so its election or its entries can succeed.
func trafficOf(run *diagnosis.Run, m *cluster.MessageView) trafficKind {
	from, to := run.Server(m.From.Server), run.Server(m.To.Server) // nil for a client
	arrives := func() bool { return (to == nil || facts.IsRunning(to)) && !run.IsCut(m.From, m.To) }
	toWorkingLeader := to.Leads() && to.Quorum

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
		if len(p.Entries) > 0 && arrives() {
			return trafficOfEntries(run, p, to)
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
		if to != nil && to.Quorum && !to.Leads() {
			return electionTraffic
		}
	}
	if worthFollowing {
		return operationTraffic
	}
	return noTraffic
}

// trafficOfEntries classifies an AppendEntries that will deliver at least one entry to follower.
func trafficOfEntries(run *diagnosis.Run, m *raft.AppendEntries, follower *cluster.ServerView) trafficKind {
	switch {
	case query.NeedsCatchUp(run, follower) && m.PrevIndex == follower.Raft.Last() && !run.HasBusyClient():
		return catchUpTraffic
	case m.Entries[len(m.Entries)-1].Kind == raft.EntryNoOp:
		return electionTraffic
	}
	return operationTraffic
}
