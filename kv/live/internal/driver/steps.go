//go:build !js

package driver

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/kv/live/internal/record"
	"raftarium/raft"
	"raftarium/raft/core"
)

// This file steps the two machines, and carries effects from one to the other:
//
//	node to service   applies and answers, as soon as their saves are durable (handOver)
//	service to node   proposals and reads, in batches (submit)
//
// All effects for the outside wait in queues until the round ends.

// maxHeld limits the messages that wait for the disk. Further ones are lost.
const maxHeld = 4096

// result is an Apply, or an Answer if that has a Handle.
type result struct {
	apply  raft.Apply
	answer raft.Answer
}

type send struct {
	raft.Send
	time int64 // of its step, on the record's clock
}

// machines has the node and the service, and the effects on their way from one to the other.
type machines struct {
	node        core.Node
	out         raft.Effects // of its last step
	state       raft.Status  // at its last Inspect; a step does not update it
	service     kv.Server
	serviceOut  kv.ServerEffects
	applied     raft.Index // by the service, which may lag behind the node
	appliedTerm raft.Term
	record      *record.Writer // nil without Config.Record

	results []result // wait for handOver

	// These wait for submit.
	reads     []raft.Read
	proposals []raft.Proposal
	proposed  int // bytes of the values in proposals

	lastHandle raft.Handle // of the driver's own requests to the node
}

// firstOwnHandle divides the handles of requests to the node. The service has the lower ones, and the driver the others.
const firstOwnHandle raft.Handle = 1 << 63

func (m *machines) nextHandle() raft.Handle {
	m.lastHandle++
	return m.lastHandle
}

// outcomeOf returns the last answer to a request in the node's last step. The node answers each proposal and
// membership change in the step that brings it.
func (m *machines) outcomeOf(handle raft.Handle) (outcome raft.Outcome) {
	for _, a := range m.out.Answers {
		if a.Handle == handle {
			outcome = a.Outcome
		}
	}
	return outcome
}

// propose appends an entry of the driver after the waiting proposals, and returns the node's immediate answer.
func (l *loop) propose(data []byte) raft.Outcome {
	handle := l.nextHandle()
	l.proposals = append(l.proposals, raft.Proposal{Handle: handle, Data: data})
	l.submit() // the proposals are its last step
	return l.outcomeOf(handle)
}

// proposeConfig requests a membership change, and returns the node's immediate answer.
func (l *loop) proposeConfig(c raft.Config) raft.Outcome {
	handle := l.nextHandle()
	l.step(&raft.ChangeMembership{Handle: handle, Voters: c.Voters, Learners: c.Learners})
	l.node.Inspect(&l.state)
	return l.outcomeOf(handle)
}

func (l *loop) step(ev raft.Event) { l.stepAfter(0, ev) }

// stepAfter steps the node with an event that another server sent at a time.
func (l *loop) stepAfter(sent int64, ev raft.Event) {
	out := &l.out
	out.Reset()
	l.node.Step(ev, out)
	l.clock++
	l.record.Add(record.Step{Time: l.clock, Sent: sent, Event: ev, Effects: out})
	if l.changeEffects != nil {
		l.changeEffects(out)
	}

	for _, s := range out.Saves {
		l.saves.add(s)
	}
	for _, t := range out.Timers {
		if t.Cancel {
			delete(l.timers, t.Key)
		} else {
			l.timers[t.Key] = time.Now().Add(t.Min + rand.N(t.Max-t.Min+1))
		}
	}
	for _, a := range out.Applies {
		l.results = append(l.results, result{apply: a})
	}
	for _, a := range out.Answers {
		l.results = append(l.results, result{answer: a})
	}
	for _, s := range out.Sends {
		if s.After <= l.saves.durable || len(l.sends) < maxHeld {
			l.sends = append(l.sends, send{s, l.clock})
		}
	}
	l.handOver()
}

// handOver gives the node's results to the service, in order, once their saves are durable.
func (l *loop) handOver() {
	done := 0
	for ; done < len(l.results); done++ {
		r := &l.results[done]
		if max(r.apply.After, r.answer.After) > l.saves.durable {
			break
		}
		if s := r.apply.Snapshot; s != nil {
			l.compaction.logBytes = 0
			l.applied = s.Index
			l.stepService(&kv.Restored{Index: s.Index, State: s.Data})
			l.Log.Info("restored a snapshot", "index", s.Index, "bytes", len(s.Data))
		}
		if entries := r.apply.Entries; len(entries) > 0 {
			last := &entries[len(entries)-1]
			l.compaction.logBytes += size(entries)
			l.applied = last.Index
			l.appliedTerm = last.Term
			l.applyBindings(entries)
			l.stepService(&kv.Applied{Entries: entries})
		}
		if h := r.answer.Handle; h >= firstOwnHandle {
			l.changes.noteAnswer(r.answer)
		} else if h != 0 {
			l.stepService(&kv.Answered{Answer: r.answer})
		}
	}
	l.results = slices.Delete(l.results, 0, done)
}

// stepService steps the service. Its proposals and reads wait for submit.
// The result is valid until its next step.
func (l *loop) stepService(ev kv.ServerEvent) *kv.ServerEffects {
	out := &l.serviceOut
	out.Reset()
	l.service.Step(ev, out)
	l.clock++
	l.record.Add(record.Step{Time: l.clock, ServerEvent: ev, ServerEffects: out})
	if out.Refused != "" {
		l.stop(fmt.Errorf("the service cannot restore its state: %s", out.Refused))
	}
	l.proposals = append(l.proposals, out.Proposals...)
	l.reads = append(l.reads, out.Reads...)
	l.route(out)
	return out
}

// submit hands the service's reads and proposals to the node. The service gets answers meanwhile, but both lists
// stay as they are, because it reads and proposes only for a client's request.
func (l *loop) submit() {
	for i := range l.reads {
		l.step(&l.reads[i])
	}
	if len(l.proposals) > 0 {
		l.step(&raft.Propose{Proposals: l.proposals})
	}
	clear(l.proposals)
	l.reads, l.proposals = l.reads[:0], l.proposals[:0]
	l.proposed = 0
	l.node.Inspect(&l.state)
}
