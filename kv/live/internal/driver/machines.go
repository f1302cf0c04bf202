//go:build !js

package driver

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"sort"
	"time"

	"raftarium/kv"
	"raftarium/kv/live/internal/identity"
	"raftarium/kv/live/internal/record"
	kvserver "raftarium/kv/server"
	"raftarium/raft"
	"raftarium/raft/core"
)

// machines steps the node and the service, and carries effects from one to the other:
//
//	node to service   applies and answers, as soon as their saves are durable (handOver)
//	service to node   proposals and reads, in batches (submit)
//
// So a step of the node may step the service, but never the reverse. All effects for the outside go into queues,
// except that learn writes at once. Other parts may read node and service, but only these methods step them.
type machines struct {
	config *Config
	queues *queues
	learn  func(map[raft.ID]identity.Member) // stores committed bindings, and waits for the disk
	stop   func(error)

	node       core.Node
	nodeOut    raft.Effects // buffer for stepAfter
	inspected  raft.Status  // cache for status
	stepped    bool         // since inspected was filled
	lastHandle raft.Handle  // of the driver's own requests to the node

	service     kv.Server
	serviceOut  kv.ServerEffects // buffer for stepService
	applied     raft.Index       // by the service, which may lag behind the node
	appliedTerm raft.Term

	results []result // wait for handOver

	// These wait for submit.
	reads         []raft.Read
	proposals     []raft.Proposal
	proposedBytes int // of the values in proposals
}

// result is an Apply, or an Answer if that has a Handle.
type result struct {
	apply  raft.Apply
	answer raft.Answer
}

// firstOwnHandle divides the handles of requests to the node. The service has the lower ones, and the driver the others.
const firstOwnHandle raft.Handle = 1 << 63

func newMachines(c *Config, q *queues, learn func(map[raft.ID]identity.Member), stop func(error)) *machines {
	return &machines{
		config: c, queues: q, learn: learn, stop: stop,
		service: kvserver.New(), inspected: raft.Status{NoLog: true}, lastHandle: firstOwnHandle,
	}
}

// start starts the service first, because the node's first step may already hand it a snapshot.
func (m *machines) start(ev *raft.Start, sessions int) {
	// Reads by index need no assumption about clocks, which may stop while a laptop sleeps.
	m.stepService(&kv.ServerStart{ID: ev.ID, Reads: kv.ReadsByIndex, Sessions: sessions})
	m.step(ev)
}

// status returns the node's current status. It is cheap, so call it again instead of keeping the result across a step.
func (m *machines) status() *raft.Status {
	if m.stepped {
		m.node.Inspect(&m.inspected)
		m.stepped = false
	}
	return &m.inspected
}

func (m *machines) leads() bool { return m.status().Role == raft.Leader }

// step steps the node, and queues its effects. It also returns them; they are valid until its next step.
func (m *machines) step(ev raft.Event) *raft.Effects { return m.stepAfter(0, ev) }

// stepAfter is step for an event that another server sent at a time.
func (m *machines) stepAfter(sent int64, ev raft.Event) *raft.Effects {
	q, out := m.queues, &m.nodeOut
	out.Reset()
	m.node.Step(ev, out)
	m.stepped = true
	stepTime := q.record.add(record.Step{Sent: sent, Event: ev, Effects: out})
	if m.config.changeEffects != nil {
		m.config.changeEffects(out)
	}

	for _, s := range out.Saves {
		q.saves.add(s)
	}
	for _, t := range out.Timers {
		if t.Cancel {
			delete(q.timers, t.Key)
		} else {
			q.timers[t.Key] = time.Now().Add(t.Min + rand.N(t.Max-t.Min+1))
		}
	}
	for _, a := range out.Applies {
		m.results = append(m.results, result{apply: a})
	}
	for _, a := range out.Answers {
		m.results = append(m.results, result{answer: a})
	}
	for _, s := range out.Sends {
		q.sends.add(send{s, stepTime}, q.saves.durable)
	}
	m.handOver()
	return out
}

// handOver gives the node's results to the service, in order, once their saves are durable.
func (m *machines) handOver() {
	q := m.queues
	done := 0
	for ; done < len(m.results); done++ {
		r := &m.results[done]
		if max(r.apply.After, r.answer.After) > q.saves.durable {
			break
		}
		if s := r.apply.Snapshot; s != nil {
			q.compaction.noteRestored()
			m.applied = s.Index
			m.stepService(&kv.Restored{Index: s.Index, State: s.Data})
			m.config.Log.Info("restored a snapshot", "index", s.Index, "bytes", len(s.Data))
		}
		if entries := r.apply.Entries; len(entries) > 0 {
			last := &entries[len(entries)-1]
			q.compaction.noteApplied(entries)
			m.applied = last.Index
			m.appliedTerm = last.Term
			applyBindings(entries, m.learn)
			m.stepService(&kv.Applied{Entries: entries})
		}
		if h := r.answer.Handle; h >= firstOwnHandle {
			q.clients.noteAnswer(r.answer)
		} else if h != 0 {
			m.stepService(&kv.Answered{Answer: r.answer})
		}
	}
	m.results = slices.Delete(m.results, 0, done)
}

// stepService steps the service. Its proposals and reads wait for submit.
// The result is valid until its next step.
func (m *machines) stepService(ev kv.ServerEvent) *kv.ServerEffects {
	out := &m.serviceOut
	out.Reset()
	m.service.Step(ev, out)
	m.queues.record.add(record.Step{ServerEvent: ev, ServerEffects: out})
	if out.Refused != "" {
		m.stop(fmt.Errorf("the service cannot restore its state: %s", out.Refused))
	}
	m.proposals = append(m.proposals, out.Proposals...)
	m.reads = append(m.reads, out.Reads...)
	m.queues.clients.route(out, m.service)
	return out
}

// submit hands the service's reads and proposals to the node. The service gets answers meanwhile, but both lists
// stay as they are, because it reads and proposes only for a client's request.
func (m *machines) submit() {
	for i := range m.reads {
		m.step(&m.reads[i])
	}
	if len(m.proposals) > 0 {
		m.step(&raft.Propose{Proposals: m.proposals})
	}
	clear(m.proposals)
	m.reads = m.reads[:0]
	m.proposals = m.proposals[:0]
	m.proposedBytes = 0
}

// The log shows what a new entry will follow only if no proposal waits. So the next two methods submit first.

// submitForNextIndex returns the index that the next proposal gets, unless the node refuses it.
func (m *machines) submitForNextIndex() raft.Index {
	m.submit()
	index := m.status().FirstIndex()
	for _, piece := range m.node.AppendLog(nil) {
		index += raft.Index(len(piece))
	}
	return index
}

// submitForUnapplied returns all entries between the service's state and the next proposal.
func (m *machines) submitForUnapplied() (entries []raft.Entry) {
	m.submit()
	for _, piece := range m.node.AppendLog(nil) {
		first := sort.Search(len(piece), func(i int) bool { return piece[i].Index > m.applied })
		entries = append(entries, piece[first:]...)
	}
	return entries
}

// forward makes a request pending, and hands its command to the service. If the service replies at
// once, as to a duplicate, the request already has its response.
func (m *machines) forward(r *request, c kv.Command) (proposed, replied bool) {
	m.queues.clients.awaitReply(r, c.Client, c.Seq)
	out := m.stepService(&kv.ServerDeliver{Req: &kv.Request{Command: c, Try: 1}})
	proposed = len(out.Proposals) > 0
	if proposed {
		m.proposedBytes += len(r.Value)
	}
	return proposed, len(out.Replies) > 0
}

// withdraw refuses the write that forward has just proposed. The node never sees the proposal.
func (m *machines) withdraw(r *request, status kv.Status, reason string) {
	m.queues.clients.refusePending(r, status, reason) // first, or the client would get the Busy below too

	last := len(m.proposals) - 1
	handle := m.proposals[last].Handle
	m.proposals = m.proposals[:last]
	m.proposedBytes -= len(r.Value)
	m.stepService(&kv.Answered{Answer: raft.Answer{Handle: handle, Outcome: raft.Busy}})
}

// The driver's own requests to the node bypass the service.

func (m *machines) nextHandle() raft.Handle {
	m.lastHandle++
	return m.lastHandle
}

// readForMemberChange starts the read of a request to add or remove a server. memberHandler.respondToAnswered continues it.
func (m *machines) readForMemberChange(r *request) {
	handle := m.nextHandle()
	m.queues.clients.unconfirmed[handle] = *r
	m.step(&raft.Read{Handle: handle})
}

// propose appends an entry of the driver after the waiting proposals, and returns the node's immediate answer.
func (m *machines) propose(data []byte) raft.Outcome {
	handle := m.nextHandle()
	m.proposals = append(m.proposals, raft.Proposal{Handle: handle, Data: data})
	m.submit() // the proposals are its last step
	return outcomeOf(&m.nodeOut, handle)
}

// proposeConfig requests a membership change, and returns the node's immediate answer.
func (m *machines) proposeConfig(c raft.Config) raft.Outcome {
	handle := m.nextHandle()
	out := m.step(&raft.ChangeMembership{Handle: handle, Voters: c.Voters, Learners: c.Learners})
	return outcomeOf(out, handle)
}

// outcomeOf returns the last answer to a request among a step's effects. The node answers each proposal and
// membership change in the step that brings it.
func outcomeOf(out *raft.Effects, handle raft.Handle) (outcome raft.Outcome) {
	for _, a := range out.Answers {
		if a.Handle == handle {
			outcome = a.Outcome
		}
	}
	return outcome
}
