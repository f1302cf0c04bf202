package pace

import (
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice/internal/query"
	"raftarium/viz/internal/facts"
)

// This file predicts upcoming news, so that Auto can slow down until the previous caption has been read. It covers
// elections, and the "repair" after a partition heals: the old leader steps down, its entry is overwritten, a
// follower catches up, and the retried operation succeeds. These events are only a few messages apart.

// untilElectionNews returns the minimum virtual time until the current election ends, or else until the next one
// starts. ok is false if no winnable election is coming.
func untilElectionNews(run *diagnosis.Run) (left time.Duration, ok bool) {
	for i := range run.InFlight {
		m := &run.InFlight[i]
		hops, leadsToVote := hopsToVote(m)
		if !leadsToVote || trafficOf(run, m) == noTraffic || hasLost(run, candidateOf(run, m)) {
			continue
		}
		if until := m.Due.Sub(run.Now) + time.Duration(hops)*run.Network.Latency.Min; !ok || until < left {
			left, ok = until, true
		}
	}
	if ok {
		return left, true
	}
	return untilElectionTimeout(run)
}

// untilElectionTimeout returns the virtual time until a server that reaches a majority starts an election. ok is false
// if heartbeats are keeping all such servers from timing out.
func untilElectionTimeout(run *diagnosis.Run) (left time.Duration, ok bool) {
	for i := range run.Servers {
		s := &run.Servers[i]
		if query.AwaitsElection(run, s) && (!ok || s.Election.Left < left) {
			left, ok = s.Election.Left, true
		}
	}
	return left, ok
}

// hasLost reports whether s can no longer win the election that it has started.
func hasLost(run *diagnosis.Run, s *cluster.ServerView) bool {
	hasWinner := query.HasLeaderSince(run, s.Raft.Term) && !facts.InPreVote(s)
	return hasWinner || query.LagsTooFarToWin(run, s)
}

// candidateOf returns the server that is asking for the vote or pre-vote in m.
func candidateOf(run *diagnosis.Run, m *cluster.MessageView) *cluster.ServerView {
	switch m.Payload.(type) {
	case *raft.PreVoteReply, *raft.RequestVoteReply:
		return run.Server(m.To.Server)
	}
	return run.Server(m.From.Server)
}

// hopsToVote returns how many more hops it takes, after m arrives, for a vote to reach the candidate. ok is false if m
// isn't part of a pre-vote or election.
func hopsToVote(m *cluster.MessageView) (hops int, ok bool) {
	switch m.Payload.(type) {
	case *raft.PreVote:
		return 3, true
	case *raft.PreVoteReply:
		return 2, true
	case *raft.RequestVote:
		return 1, true
	case *raft.RequestVoteReply:
		return 0, true
	}
	return 0, false
}

// hopCounter returns how many more hops it takes, after m arrives, for a particular event to happen. 0 means that m
// itself causes it. ok is false if m doesn't lead to the event.
type hopCounter func(run *diagnosis.Run, m *cluster.MessageView) (hops int, ok bool)

// untilRepairNews returns the minimum virtual time until the next repair event. ok is false if no message in flight
// leads to one.
func untilRepairNews(run *diagnosis.Run, reading Reading) (left time.Duration, ok bool) {
	// Under a workload, Auto doesn't follow individual operations. With no leader, or during a stall, no repair is
	// coming.
	if run.HasWorkload() || run.Leader() == nil || run.IsStalled() {
		return 0, false
	}
	counters := []hopCounter{hopsToStepDown, hopsToRetryResult}
	if !reading.IsOverwrite { // one caption covers the overwrites on all servers
		counters = append(counters, hopsToOverwrite)
	}
	if !reading.IsCatchUp && !run.HasBusyClient() { // likewise; while clients wait, a catch-up isn't major news
		counters = append(counters, hopsToCatchUp)
	}

	for i := range run.InFlight {
		m := &run.InFlight[i]
		if run.IsCut(m.From, m.To) {
			continue
		}
		for _, count := range counters {
			hops, leadsToNews := count(run, m)
			until := m.Due.Sub(run.Now) + time.Duration(hops)*run.Network.Latency.Min
			if leadsToNews && (!ok || until < left) {
				left, ok = until, true
			}
		}
	}
	return left, ok
}

// hopsToStepDown is the hopCounter for an old leader that hears of a later term.
func hopsToStepDown(run *diagnosis.Run, m *cluster.MessageView) (hops int, ok bool) {
	to := run.Server(m.To.Server)
	if !facts.IsRunning(to) || !to.Leads() {
		return 0, false
	}
	switch p := m.Payload.(type) {
	case *raft.AppendEntries:
		return 0, p.Term > to.Raft.Term
	case *raft.AppendEntriesReply:
		return 0, p.Term > to.Raft.Term
	case *raft.RequestVote:
		return 0, p.Term > to.Raft.Term && !to.Raft.Sticky
	}
	return 0, false
}

// hopsToOverwrite is the hopCounter for a server that overwrites a conflicting command.
func hopsToOverwrite(run *diagnosis.Run, m *cluster.MessageView) (hops int, ok bool) {
	hasConflict := func(id raft.ID, from raft.Index) bool {
		s := run.Server(id)
		return facts.IsRunning(s) && slices.ContainsFunc(query.Uncommitted(s), func(e raft.Entry) bool {
			return e.Index >= from && e.Kind == raft.EntryCommand && query.Conflicts(run, &e)
		})
	}
	switch p := m.Payload.(type) {
	case *raft.AppendEntries:
		return 0, len(p.Entries) > 0 && hasConflict(m.To.Server, p.Entries[0].Index)
	case *raft.AppendEntriesReply: // after a refusal, the leader sends earlier entries
		return 1, !p.Success && hasConflict(m.From.Server, 0)
	}
	return 0, false
}

// hopsToCatchUp is the hopCounter for a leader that learns how far a follower lags.
func hopsToCatchUp(run *diagnosis.Run, m *cluster.MessageView) (hops int, ok bool) {
	switch p := m.Payload.(type) {
	case *raft.AppendEntries:
		to := run.Server(m.To.Server)
		return 1, facts.IsRunning(to) && query.NeedsCatchUp(run, to) && p.Term >= to.Raft.Term && p.PrevIndex > to.Raft.Last()
	case *raft.AppendEntriesReply:
		return 0, !p.Success && !p.RefusesTerm() && query.NeedsCatchUp(run, run.Server(m.From.Server))
	}
	return 0, false
}

// hopsToRetryResult is the hopCounter for the result of an operation whose first entry was lost (see
// query.HasLostCopy). The path has four hops: the request, the AppendEntries, its reply, and the reply to the client.
// There must be a leader.
func hopsToRetryResult(run *diagnosis.Run, m *cluster.MessageView) (hops int, ok bool) {
	leader := run.Leader()
	isRetry := func(e raft.Entry) bool {
		return e.Kind == raft.EntryCommand && query.HasLostCopy(run, query.SubjectOf(&e))
	}
	switch p := m.Payload.(type) {
	case *kv.Request:
		return 3, m.To.Server == leader.ID && query.HasLostCopy(run, story.Subject{Client: p.Client, Seq: p.Seq})
	case *raft.AppendEntries:
		return 2, m.From.Server == leader.ID && len(p.Entries) > 0 && slices.ContainsFunc(query.Uncommitted(leader), isRetry)
	case *raft.AppendEntriesReply:
		confirmsRetry := func(e raft.Entry) bool { return e.Index <= p.Index && isRetry(e) }
		return 1, m.To.Server == leader.ID && p.Success && slices.ContainsFunc(query.Uncommitted(leader), confirmsRetry)
	case *kv.Reply:
		c := run.Client(p.Client)
		return 0, p.Status == kv.OK && c != nil && c.Busy && query.HasLostCopy(run, story.Subject{Client: c.ID, Seq: p.Seq})
	}
	return 0, false
}
