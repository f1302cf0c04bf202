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
// overwritten, and the retry of that operation succeeds. These events are only a few hops apart.

// hopCounter returns the number of further messages between the arrival of a message and an event. ok is
// false if the message does not lead to that event.
type hopCounter func(m *cluster.MessageView) (hops int, ok bool)

// untilRepairNews returns the least virtual time until the next of these events. ok is false if no
// message in flight leads to one.
func (v *Voice) untilRepairNews(in *Instant) (left time.Duration, ok bool) {
	if in.HasWorkload() || in.Leader() == nil || in.IsStalled() {
		return 0, false
	}
	counters := []hopCounter{in.hopsToStepDown, in.hopsToRetryResult}
	if v.shown.topic.kind != topicOverwrite { // one sentence stands for all copies of the entry
		counters = append(counters, in.hopsToOverwrite)
	}

	for i := range in.InFlight {
		m := &in.InFlight[i]
		if in.IsCut(m.From, m.To) {
			continue
		}
		for _, count := range counters {
			hops, leadsToNews := count(m)
			until := m.Due.Sub(in.Now) + time.Duration(hops)*in.Network.Latency.Min
			if leadsToNews && (!ok || until < left) {
				left, ok = until, true
			}
		}
	}
	return left, ok
}

// hopsToStepDown is the hopCounter for an old leader that hears of a later term.
func (in *Instant) hopsToStepDown(m *cluster.MessageView) (hops int, ok bool) {
	to := in.Server(m.To.Server)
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
func (in *Instant) hopsToOverwrite(m *cluster.MessageView) (hops int, ok bool) {
	hasConflict := func(id raft.ID, from raft.Index) bool {
		s := in.Server(id)
		return facts.IsRunning(s) && slices.ContainsFunc(uncommitted(s), func(e raft.Entry) bool {
			return e.Index >= from && e.Kind == raft.EntryCommand && in.conflicts(&e)
		})
	}
	switch p := m.Payload.(type) {
	case *raft.AppendEntries:
		return 0, len(p.Entries) > 0 && hasConflict(m.To.Server, p.Entries[0].Index)
	case *raft.AppendEntriesReply:
		return 1, !p.Success && hasConflict(m.From.Server, 0)
	}
	return 0, false
}

// hopsToRetryResult is the hopCounter for the result of an operation whose first entry has lost.
func (in *Instant) hopsToRetryResult(m *cluster.MessageView) (hops int, ok bool) {
	l := in.Leader()
	isRetry := func(e raft.Entry) bool { return e.Kind == raft.EntryCommand && in.hasLostCopy(entryNoun(&e)) }
	switch p := m.Payload.(type) {
	case *kv.Request:
		return 3, m.To.Server == l.ID && in.hasLostCopy(operationNoun(p.Client, p.Seq, p.Op))
	case *raft.AppendEntries:
		return 2, m.From.Server == l.ID && len(p.Entries) > 0 && slices.ContainsFunc(uncommitted(l), isRetry)
	case *raft.AppendEntriesReply:
		confirmsRetry := func(e raft.Entry) bool { return e.Index <= p.Index && isRetry(e) }
		return 1, m.To.Server == l.ID && p.Success && slices.ContainsFunc(uncommitted(l), confirmsRetry)
	case *kv.Reply:
		c := in.Client(p.Client)
		return 0, p.Status == kv.OK && c != nil && c.Busy && in.hasLostCopy(operationNoun(c.ID, p.Seq, c.Op))
	}
	return 0, false
}
