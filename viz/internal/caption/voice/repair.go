package voice

import (
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// This file foresees the news after a partition has healed: the old leader steps down, its entry is
// overwritten, and the retry of that operation succeeds. These events are only a few messages apart. The speed Auto
// (pace.go) therefore slows down before each of them, until the user has read the caption of the one before.

// hopCounter returns the number of further messages, or hops, between the arrival of a message and an event. It is 0
// if the arrival itself causes the event. ok is false if the message does not lead to that event.
type hopCounter func(m *cluster.MessageView) (hops int, ok bool)

// untilRepairNews returns the least virtual time until the next of these events. ok is false if no
// message in flight leads to one.
func (v *Voice) untilRepairNews(run *RunState) (left time.Duration, ok bool) {
	// Under a workload, Auto does not follow single operations. Without a leader, or while clients have waited for long
	// (IsStalled), no repair is in sight.
	if run.HasWorkload() || run.Leader() == nil || run.IsStalled() {
		return 0, false
	}
	counters := []hopCounter{run.hopsToStepDown, run.hopsToRetryResult}
	if v.shown.topic.kind != topicOverwrite { // one caption stands for the overwrites on all servers
		counters = append(counters, run.hopsToOverwrite)
	}

	for i := range run.InFlight {
		m := &run.InFlight[i]
		if run.IsCut(m.From, m.To) {
			continue
		}
		for _, count := range counters {
			hops, leadsToNews := count(m)
			until := m.Due.Sub(run.Now) + time.Duration(hops)*run.Network.Latency.Min
			if leadsToNews && (!ok || until < left) {
				left, ok = until, true
			}
		}
	}
	return left, ok
}

// hopsToStepDown is the hopCounter for an old leader that hears of a later term.
func (run *RunState) hopsToStepDown(m *cluster.MessageView) (hops int, ok bool) {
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
func (run *RunState) hopsToOverwrite(m *cluster.MessageView) (hops int, ok bool) {
	hasConflict := func(id raft.ID, from raft.Index) bool {
		s := run.Server(id)
		return facts.IsRunning(s) && slices.ContainsFunc(uncommitted(s), func(e raft.Entry) bool {
			return e.Index >= from && e.Kind == raft.EntryCommand && run.conflicts(&e)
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
// committed at its index (hasLostCopy). The way has four messages: the request, the AppendEntries, its reply, and the
// reply to the client. The caller has checked that there is a leader.
func (run *RunState) hopsToRetryResult(m *cluster.MessageView) (hops int, ok bool) {
	leader := run.Leader()
	isRetry := func(e raft.Entry) bool { return e.Kind == raft.EntryCommand && run.hasLostCopy(entryNoun(&e)) }
	switch p := m.Payload.(type) {
	case *kv.Request:
		return 3, m.To.Server == leader.ID && run.hasLostCopy(operationNoun(p.Client, p.Seq, p.Op))
	case *raft.AppendEntries:
		return 2, m.From.Server == leader.ID && len(p.Entries) > 0 && slices.ContainsFunc(uncommitted(leader), isRetry)
	case *raft.AppendEntriesReply:
		confirmsRetry := func(e raft.Entry) bool { return e.Index <= p.Index && isRetry(e) }
		return 1, m.To.Server == leader.ID && p.Success && slices.ContainsFunc(uncommitted(leader), confirmsRetry)
	case *kv.Reply:
		c := run.Client(p.Client)
		return 0, p.Status == kv.OK && c != nil && c.Busy && run.hasLostCopy(operationNoun(c.ID, p.Seq, c.Op))
	}
	return 0, false
}
