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

// batch has the service's requests to the node since the last submit.
type batch struct {
	reads     []raft.Read
	proposals []raft.Proposal
	proposed  int // bytes of the values in proposals
}

// firstOwnHandle divides the handles of requests to the node. The service has the lower ones, and the driver the others.
const firstOwnHandle raft.Handle = 1 << 63

// ownRequests numbers the driver's requests to the node.
type ownRequests struct {
	newest  raft.Handle
	outcome raft.Outcome // of the last answer to a request that was the newest one then
}

func (o *ownRequests) nextHandle() raft.Handle {
	o.newest++
	return o.newest
}

// propose appends an entry of the driver, and returns the node's immediate answer.
func (l *loop) propose(data []byte) raft.Outcome {
	l.proposals = append(l.proposals, raft.Proposal{Handle: l.own.nextHandle(), Data: data})
	l.submit()
	return l.own.outcome
}

// proposeConfig requests a membership change, and returns the node's immediate answer.
func (l *loop) proposeConfig(c raft.Config) raft.Outcome {
	l.step(&raft.ChangeMembership{Handle: l.own.nextHandle(), Voters: c.Voters, Learners: c.Learners})
	l.node.Inspect(&l.state)
	return l.own.outcome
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
			l.handleOwnAnswer(r.answer)
		} else if h != 0 {
			l.stepService(&kv.Answered{Answer: r.answer})
		}
	}
	l.results = slices.Delete(l.results, 0, done)
}

// handleOwnAnswer handles the node's answer to a request of the driver.
func (l *loop) handleOwnAnswer(answer raft.Answer) {
	if answer.Handle == l.own.newest {
		l.own.outcome = answer.Outcome
	}
	l.changes.noteAnswer(answer)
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

// submit hands the service's reads and proposals to the node.
func (l *loop) submit() {
	for i := range l.reads {
		l.step(&l.reads[i])
	}
	if len(l.proposals) > 0 {
		l.step(&raft.Propose{Proposals: l.proposals})
	}
	clear(l.proposals)
	l.batch = batch{reads: l.reads[:0], proposals: l.proposals[:0]}
	l.node.Inspect(&l.state)
}
