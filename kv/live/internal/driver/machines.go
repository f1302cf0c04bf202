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

// machines steps the node and the service, and passes effects between them:
//
//	node to service   applies and answers, as soon as their saves are durable (deliverResults)
//	service to node   proposals and reads, in batches (submit)
//
// Stepping the node may therefore step the service, but never the reverse. All external effects are queued, except that
// learnBindings writes immediately. Other code may read node and service, but must not step them.
type machines struct {
	config        *Config
	queues        *queues
	learnBindings func(map[raft.ID]identity.Member) // blocks until the bindings are on disk
	stop          func(error)

	node         core.Node
	nodeOut      raft.Effects // reused by stepSentAt
	cachedStatus raft.Status  // see status
	statusStale  bool         // the node has stepped since cachedStatus was filled
	lastHandle   raft.Handle  // last handle used for the driver's own requests

	service     kv.Server
	serviceOut  kv.ServerEffects // reused by stepService
	applied     raft.Index       // the service's applied index, which may trail the node's
	appliedTerm raft.Term

	results []result // queued for deliverResults

	// Queued for submit.
	reads         []raft.Read
	proposals     []raft.Proposal
	proposedBytes int // total size of the proposed values
}

// result holds an Answer if answer.Handle is nonzero, and an Apply otherwise.
type result struct {
	apply  raft.Apply
	answer raft.Answer
}

// Handles from firstOwnHandle up identify the driver's requests to the node. Lower handles belong to the service.
const firstOwnHandle raft.Handle = 1 << 63

func newMachines(c *Config, q *queues, learn func(map[raft.ID]identity.Member), stop func(error)) *machines {
	return &machines{
		config: c, queues: q, learnBindings: learn, stop: stop,
		service: kvserver.New(), cachedStatus: raft.Status{NoLog: true}, lastHandle: firstOwnHandle,
	}
}

// start starts the service first, because the node's first step may already hand it a snapshot.
func (m *machines) start(ev *raft.Start, sessions int) {
	// ReadsByIndex doesn't rely on clocks, which may stop while a laptop sleeps.
	m.stepService(&kv.ServerStart{ID: ev.ID, Reads: kv.ReadsByIndex, Sessions: sessions})
	m.step(ev)
}

// status returns the node's current status. It is cheap, so call it again instead of keeping the result across a step.
func (m *machines) status() *raft.Status {
	if m.statusStale {
		m.node.Inspect(&m.cachedStatus)
		m.statusStale = false
	}
	return &m.cachedStatus
}

func (m *machines) isLeader() bool { return m.status().Role == raft.Leader }

// step passes ev to the node and queues its effects. The returned effects are valid until the node's next step.
func (m *machines) step(ev raft.Event) *raft.Effects { return m.stepSentAt(0, ev) }

// stepSentAt is like step, but also records when a peer sent the event's message.
func (m *machines) stepSentAt(sent int64, ev raft.Event) *raft.Effects {
	q, out := m.queues, &m.nodeOut
	out.Reset()
	m.node.Step(ev, out)
	m.statusStale = true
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
	m.deliverResults()
	return out
}

// deliverResults passes the node's results to the service, in order, once their saves are durable.
func (m *machines) deliverResults() {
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
			applyBindings(entries, m.learnBindings)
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

// stepService passes ev to the service and queues its proposals and reads for submit. The result is valid until the
// service's next step.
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

// submit passes the queued reads and proposals to the node. This may step the service, but neither list can grow,
// because the service only reads or proposes when it receives a client request.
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

// The next two methods submit first, so that the log includes everything that will precede a new entry.

// submitForNextIndex returns the index that the next proposal will get, unless the node refuses it.
func (m *machines) submitForNextIndex() raft.Index {
	m.submit()
	index := m.status().FirstIndex()
	for _, chunk := range m.node.AppendLog(nil) {
		index += raft.Index(len(chunk))
	}
	return index
}

// submitForUnapplied returns all the log entries that the service hasn't applied yet.
func (m *machines) submitForUnapplied() (entries []raft.Entry) {
	m.submit()
	for _, chunk := range m.node.AppendLog(nil) {
		first := sort.Search(len(chunk), func(i int) bool { return chunk[i].Index > m.applied })
		entries = append(entries, chunk[first:]...)
	}
	return entries
}

// forward marks r as pending and passes its command to the service. If the service replies immediately, as it does to a
// duplicate, the response is already queued on return.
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
	m.queues.clients.refusePending(r, status, reason) // do this first, or the client would also get the Busy below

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

// readForMemberChange starts the read that confirms leadership for a membership request.
// memberHandler.respondToAnswered takes over from there.
func (m *machines) readForMemberChange(r *request) {
	handle := m.nextHandle()
	m.queues.clients.unconfirmed[handle] = *r
	m.step(&raft.Read{Handle: handle})
}

// propose submits the driver's own entry after any queued proposals, and returns the node's immediate answer.
func (m *machines) propose(data []byte) raft.Outcome {
	handle := m.nextHandle()
	m.proposals = append(m.proposals, raft.Proposal{Handle: handle, Data: data})
	m.submit() // proposes last, so nodeOut holds the answer
	return outcomeOf(&m.nodeOut, handle)
}

// proposeConfig requests a membership change, and returns the node's immediate answer.
func (m *machines) proposeConfig(c raft.Config) raft.Outcome {
	handle := m.nextHandle()
	out := m.step(&raft.ChangeMembership{Handle: handle, Voters: c.Voters, Learners: c.Learners})
	return outcomeOf(out, handle)
}

// outcomeOf returns the last outcome for handle in out. The node answers each proposal and membership change in the
// same step that receives it.
func outcomeOf(out *raft.Effects, handle raft.Handle) (outcome raft.Outcome) {
	for _, a := range out.Answers {
		if a.Handle == handle {
			outcome = a.Outcome
		}
	}
	return outcome
}
