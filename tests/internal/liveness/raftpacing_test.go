package liveness

import (
	"math/rand/v2"
	"slices"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// This file varies when a Raft acts, for rafts_test.go. It works around any Raft, and changes no message.

// pacing is a correct choice of the moments at which a Raft applies, replies and starts an election.
type pacing struct {
	// applyInterval is the time between two batches of applied entries, and applyBatch is their largest size.
	// With an interval of 0, the server applies all committed entries at once.
	applyInterval time.Duration
	applyBatch    int
	// replyDelay is the time for which a follower collects acknowledgements, or 0.
	replyDelay time.Duration
	// These effects wait for all Saves so far, although only votes and acknowledgements have to.
	messagesWait, appliesWait, answersWait bool
	// hasPriorities gives each server a longer election timeout than the server before it.
	hasPriorities bool
}

const unlimited = 1 << 20

func drawPacing(random *rand.Rand) pacing {
	const ms = time.Millisecond
	return pacing{
		applyInterval: pick(random, 0, 0, ms, 10*ms, 10*ms),
		applyBatch:    pick(random, 1, 2, 8, unlimited),
		replyDelay:    pick(random, 0, 0, 2*ms, 20*ms),
		messagesWait:  pick(random, false, true),
		appliesWait:   pick(random, false, true),
		answersWait:   pick(random, false, true),
		hasPriorities: pick(random, false, false, true),
	}
}

// wrap gives the Raft of some code this pacing, and declares the features that the hunt may use.
func (p pacing) wrap(code cluster.Code, bug *defect) cluster.Code {
	code = wrapNode(func(m raft.Machine) raft.Machine { return &pacedRaft{Machine: m, pacing: p, bug: bug} })(code)
	code.Features = []raft.Feature{raft.NeedsSnapshots, raft.NeedsReads, raft.NeedsMembership}
	return code
}

// The keys of these timers follow those of package raft.
const (
	applyTimer raft.TimerKey = 40 + iota
	replyTimer
)

// pacedRaft delays the effects of a Raft.
type pacedRaft struct {
	raft.Machine
	pacing pacing
	bug    *defect

	id       raft.ID
	timing   raft.Timing
	lastSave raft.SaveSeq

	applies []raft.Apply // committed, and not passed to the service yet
	applied raft.Index
	replies []raft.Send // collected acknowledgements
	// These timers are running.
	awaitsApply, awaitsReply bool
}

func (n *pacedRaft) Step(ev raft.Event, out *raft.Effects) {
	if start, ok := ev.(*raft.Start); ok {
		n.id = start.ID
		n.timing = start.Timing
	}

	timer, isTimer := ev.(*raft.TimerFired)
	switch {
	case isTimer && timer.Key == applyTimer:
		n.awaitsApply = false
		n.applyBatch(n.pacing.applyBatch, out)
	case isTimer && timer.Key == replyTimer:
		n.awaitsReply = false
		out.Sends = append(out.Sends, n.replies...)
		n.replies = nil
	default:
		n.Machine.Step(ev, out)
		n.collectApplies(out)
		n.collectReplies(out)
		n.prioritize(out)
	}
	n.setTimers(out)
	n.waitForDisk(out)
}

func (n *pacedRaft) Inspect(st *raft.Status) {
	n.Machine.Inspect(st)
	st.Applied = n.applied
}

func (n *pacedRaft) collectApplies(out *raft.Effects) {
	n.applies = append(n.applies, out.Applies...)
	out.Applies = out.Applies[:0]
	if n.pacing.applyInterval == 0 {
		n.applyBatch(unlimited, out)
	}
}

// applyBatch passes at most limit entries to the service, with the snapshots between them.
func (n *pacedRaft) applyBatch(limit int, out *raft.Effects) {
	for len(n.applies) > 0 && limit > 0 && !n.bug.blocksApplying(n.id, &n.applies[0]) {
		next := &n.applies[0]
		count := min(limit, len(next.Entries))
		out.Applies = append(out.Applies, raft.Apply{After: next.After, Snapshot: next.Snapshot, Entries: next.Entries[:count:count]})
		if next.Snapshot != nil {
			n.applied = next.Snapshot.Index
		}
		n.applied += raft.Index(count)
		limit -= count

		next.Snapshot = nil
		next.Entries = next.Entries[count:]
		if len(next.Entries) == 0 {
			n.applies = n.applies[1:]
		}
	}
}

// acknowledgement returns the message of a Send if it is a successful AppendEntriesReply, and otherwise nil.
func acknowledgement(s raft.Send) *raft.AppendEntriesReply {
	if reply, ok := s.Msg.(*raft.AppendEntriesReply); ok && reply.Success {
		return reply
	}
	return nil
}

// collectReplies holds back the acknowledgements of a step. Each replaces the earlier ones that it implies.
func (n *pacedRaft) collectReplies(out *raft.Effects) {
	if n.pacing.replyDelay == 0 {
		return
	}
	sends := out.Sends
	out.Sends = out.Sends[:0]
	for _, s := range sends {
		reply := acknowledgement(s)
		if reply == nil {
			out.Sends = append(out.Sends, s)
			continue
		}
		n.replies = slices.DeleteFunc(n.replies, func(earlier raft.Send) bool {
			old := acknowledgement(earlier)
			return old.Term == reply.Term && old.Index <= reply.Index && old.Round <= reply.Round
		})
		n.replies = append(n.replies, s)
	}
}

func (n *pacedRaft) prioritize(out *raft.Effects) {
	if !n.pacing.hasPriorities {
		return
	}
	delay := time.Duration(n.id-1) * n.timing.ElectionMin / 2
	for i := range out.Timers {
		if t := &out.Timers[i]; t.Key == raft.TimerElection && !t.Cancel {
			t.Min += delay
			t.Max += delay
		}
	}
}

func (n *pacedRaft) setTimers(out *raft.Effects) {
	if interval := n.pacing.applyInterval; interval > 0 && len(n.applies) > 0 && !n.awaitsApply {
		n.awaitsApply = true
		out.SetTimer(applyTimer, interval, interval)
	}
	if len(n.replies) > 0 && !n.awaitsReply {
		n.awaitsReply = true
		out.SetTimer(replyTimer, n.pacing.replyDelay, n.pacing.replyDelay)
	}
}

func (n *pacedRaft) waitForDisk(out *raft.Effects) {
	if len(out.Saves) > 0 {
		n.lastSave = out.Saves[len(out.Saves)-1].Seq
	}
	for i := range out.Sends {
		switch s := &out.Sends[i]; {
		case n.bug.is(acknowledgesEarly) && acknowledgement(*s) != nil:
			s.After = 0
		case n.pacing.messagesWait:
			s.After = n.lastSave
		}
	}
	if n.pacing.appliesWait {
		for i := range out.Applies {
			out.Applies[i].After = n.lastSave
		}
	}
	if n.pacing.answersWait {
		for i := range out.Answers {
			out.Answers[i].After = n.lastSave
		}
	}
}
