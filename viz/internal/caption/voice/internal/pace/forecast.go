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

// This file foresees news, so that Auto can slow down before it until the user has read the caption of the event before.
// One such event is the end of an election. The others make up the repair after a partition has healed: the old leader
// steps down, its entry is overwritten, and the retry of that operation succeeds. They are only a few messages apart.

// untilElectionNews returns the least virtual time until a running election ends, or else until the
// next one begins. ok is false if no election with a chance is in sight.
func untilElectionNews(run *diagnosis.Run) (left time.Duration, ok bool) {
	keepShortest := func(d time.Duration) {
		if !ok || d < left {
			left, ok = d, true
		}
	}
	for i := range run.InFlight {
		m := &run.InFlight[i]
		if hops, leadsToVote := hopsToVote(m); leadsToVote && trafficOf(run, m) != noTraffic {
			keepShortest(m.Due.Sub(run.Now) + time.Duration(hops)*run.Network.Latency.Min)
		}
	}
	if ok {
		return left, true
	}

	for i := range run.Servers {
		if s := &run.Servers[i]; query.AwaitsElection(run, s) {
			keepShortest(s.Election.Left)
		}
	}
	return left, ok
}

// hopsToVote returns the number of further messages between the arrival of m and that of a vote at its candidate.
// ok is false if m is no part of a pre-vote or an election.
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

// hopCounter returns the number of further messages, or hops, between the arrival of a message and an event. It is 0
// if the arrival itself causes the event. ok is false if the message does not lead to that event.
type hopCounter func(run *diagnosis.Run, m *cluster.MessageView) (hops int, ok bool)

// untilRepairNews returns the least virtual time until the next event of a repair. ok is false if no
// message in flight leads to one.
func untilRepairNews(run *diagnosis.Run, reading Reading) (left time.Duration, ok bool) {
	// Under a workload, Auto does not follow single operations. Without a leader, or while clients have waited for long
	// (IsStalled), no repair is in sight.
	if run.HasWorkload() || run.Leader() == nil || run.IsStalled() {
		return 0, false
	}
	counters := []hopCounter{hopsToStepDown, hopsToRetryResult}
	if !reading.IsOverwrite { // one caption stands for the overwrites on all servers
		counters = append(counters, hopsToOverwrite)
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
	if !facts.IsRunning(to) || !facts.Leads(to) {
		return 0, false
	}
	switch p := m.Payload.(type) {
	case *raft.AppendEntries:
		return 0, p.Term > to.Raft.Term
	case *raft.AppendEntriesReply:
		return 0, p.Term > to.Raft.Term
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

// hopsToRetryResult is the hopCounter for the result of an operation whose first entry has lost: another entry is
// committed at its index (HasLostCopy). The way has four messages: the request, the AppendEntries, its reply, and the
// reply to the client. The caller has checked that there is a leader.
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
