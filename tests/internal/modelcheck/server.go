package modelcheck

import (
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// Client 1 appends one letter with each operation, so the key's length is the number of Appends that took effect.
const (
	firstValue = "a"
	nextValue  = "b"
)

var firstConfig = raft.Config{Voters: []raft.ID{1, 2, 3}}

// requests maps the kinds of steps that deliver a client's request to its command.
var requests = map[Kind]kv.Command{
	Append:     {Client: 1, Seq: 1, Op: kv.Op{Kind: kv.Append, Key: "x", Value: firstValue}},
	NextAppend: {Client: 1, Seq: 2, Op: kv.Op{Kind: kv.Append, Key: "x", Value: nextValue}},
	Get:        {Client: 2, Seq: 1, Op: kv.Op{Kind: kv.Get, Key: "x"}},
	// This Get may return any value. It's there for the other Get to overlap.
	EarlyGet: {Client: 3, Seq: 1, Op: kv.Op{Kind: kv.Get, Key: "x"}},
	// The swap never changes the value, but its result depends on when it's executed.
	Swap: {Client: 4, Seq: 1, Op: kv.Op{Kind: kv.CompareAndSwap, Key: "x", Old: firstValue, Value: firstValue}},
}

// server drives one Raft node and its service, and reports what they do as facts.
type server struct {
	model *Model
	id    raft.ID
	disk  disk

	// A crash loses the rest.
	node          raft.Machine
	service       kv.Server                  // nil if the model has none
	timers        [raft.TimerLeaseB + 1]bool // which are running
	writes        []raft.Save
	durable       raft.SaveSeq
	lastApplied   raft.Index
	appliedConfig raft.Config // the configuration as of lastApplied

	// This output is held until its write is durable.
	applies []raft.Apply
	answers []raft.Answer
	sends   []heldSend // without duplicates, or a repeated request would make the list grow forever

	// These are empty between steps.
	events []raft.Event // for the node
	facts  []fact
}

type heldSend struct {
	after   raft.SaveSeq
	message sent
}

func (s *server) clone() *server {
	c := *s
	c.node = s.node.Clone()
	if s.service != nil {
		c.service = s.service.Clone()
	}
	c.writes = slices.Clone(s.writes)
	c.applies = slices.Clone(s.applies)
	c.answers = slices.Clone(s.answers)
	c.sends = slices.Clone(s.sends)
	return &c
}

// encode returns all the state that can affect later steps.
func (s *server) encode() string {
	b := s.node.AppendState(s.disk.appendTo(nil))
	if s.service != nil {
		b = s.service.AppendState(b)
	}
	b = fmt.Appendf(b, "|%d %t %d %d %v", s.id, s.timers, s.durable, s.lastApplied, s.answers)
	b = s.appliedConfig.AppendTo(b)
	for _, w := range s.writes {
		b = fmt.Appendf(b, "write %d %d %d %x %t", w.Seq, w.State, w.From, w.Extra, w.Quiet)
		b = appendLog(b, w.Snapshot, w.Entries)
	}
	for _, a := range s.applies {
		b = appendLog(fmt.Appendf(b, "apply %d", a.After), a.Snapshot, a.Entries)
	}
	var sends []string
	for _, h := range s.sends {
		sends = append(sends, fmt.Sprintf("%d %d %x", h.after, h.message.to, h.message.encoded))
	}
	slices.Sort(sends) // the network reorders them anyway
	return string(fmt.Append(b, sends))
}

func (s *server) status() *raft.Status {
	var st raft.Status
	s.node.Inspect(&st)
	return &st
}

// canTake reports whether the server is ready for a step. A Deliver, a NextAppend or a Get also needs a fact, which the
// caller checks.
func (s *server) canTake(step Step) bool {
	if key, ok := timers[step.Kind]; ok {
		return s.timers[key]
	}
	switch step.Kind {
	case FinishWrite:
		return len(s.writes) > 0
	case Propose, Reconfigure, Transfer:
		return s.status().Role == raft.Leader
	}
	return true
}

// take carries out a step, and returns the facts that it establishes.
func (s *server) take(step Step) []fact {
	switch step.Kind {
	case Propose:
		index := s.status().Last() + 1
		proposal := raft.Proposal{Handle: raft.Handle(index), Data: fmt.Append(nil, s.id, index)}
		s.stepNode(&raft.Propose{Proposals: []raft.Proposal{proposal}})
	case Append, NextAppend, Get, EarlyGet, Swap:
		s.stepService(&kv.ServerDeliver{Req: &kv.Request{Command: requests[step.Kind], Try: 1}})
	case Transfer:
		s.stepNode(&raft.TransferLeadership{To: 2})
	case Reconfigure:
		s.stepNode(&raft.ChangeMembership{Voters: step.Config.Voters, Learners: step.Config.Learners, Force: true})
	case Restart:
		s.restart()
	case Deliver:
		s.stepNode(&raft.Deliver{From: step.From, Msg: step.Message})
	case FinishWrite:
		s.finishWrite()
	default:
		s.timers[timers[step.Kind]] = false
		s.stepNode(&raft.TimerFired{Key: timers[step.Kind]})
	}
	s.settle()
	if len(s.model.Configs) > 0 {
		s.recordViolation(checkUsesLatestConfig(s.status(), s.appliedConfig))
	}

	facts := s.facts
	s.events, s.facts = nil, nil
	return facts
}

// settle lets the node, the service and the disk react to each other until none has anything left to do.
func (s *server) settle() {
	for {
		s.releaseOutput()
		switch {
		case len(s.events) > 0:
			s.stepNode(s.events[0])
			s.events = s.events[1:]
		case len(s.writes) > 0 && !s.model.AsyncWrites:
			s.finishWrite()
		default:
			return
		}
	}
}

func (s *server) restart() {
	m := s.model
	*s = server{model: m, id: s.id, disk: s.disk, node: m.Raft.New(), appliedConfig: firstConfig}
	if m.Service.New != nil {
		s.service = m.Service.New()
	}
	s.stepService(&kv.ServerStart{ID: s.id, Without: m.Without, Reads: m.Reads, LogLimit: m.LogLimit})
	s.stepNode(&raft.Start{
		ID: s.id, Servers: firstConfig.Voters, Timing: raft.DefaultTiming, Limits: m.Limits, Without: m.Without,
		State: s.disk.state, Snapshot: s.disk.snapshot, Log: slices.Clone(s.disk.log), Extra: s.disk.extra,
	})
}

func (s *server) finishWrite() {
	save := s.writes[0]
	s.writes = s.writes[1:]
	s.disk.write(save)
	s.durable = save.Seq
	s.recordLog(s.disk.terms(), s.disk.log)
	if !save.Quiet {
		s.events = append(s.events, &raft.Saved{Seq: save.Seq})
	}
}

func (s *server) stepNode(event raft.Event) {
	before := termsInMemory(s.status())
	var out raft.Effects
	s.node.Step(event, &out)

	s.writes = append(s.writes, out.Saves...)
	for _, t := range out.Timers {
		s.timers[t.Key] = !t.Cancel
	}
	s.applies = append(s.applies, out.Applies...)
	s.answers = append(s.answers, out.Answers...)
	for _, send := range out.Sends {
		held := heldSend{send.After, sent{s.id, send.To, string(send.Msg.AppendTo(nil))}}
		if !slices.Contains(s.sends, held) {
			s.sends = append(s.sends, held)
		}
	}

	st := s.status()
	s.recordViolation(checkCurrentEntriesStay(before, st))
	log := termsInMemory(st)
	s.recordLog(log, st.Log)
	if st.Role == raft.Leader {
		s.record(led{s.id, st.Term, log})
	}
}

// releaseOutput carries out the held effects whose writes are durable.
func (s *server) releaseOutput() {
	for len(s.applies) > 0 && s.applies[0].After <= s.durable {
		s.apply(s.applies[0])
		s.applies = s.applies[1:]
	}

	answers, sends := s.answers, s.sends
	s.answers, s.sends = nil, nil
	for _, a := range answers {
		if a.After <= s.durable {
			s.stepService(&kv.Answered{Answer: a})
		} else {
			s.answers = append(s.answers, a)
		}
	}
	for _, held := range sends {
		if held.after <= s.durable {
			s.record(held.message)
			s.recordViolation(checkReplyIsDurable(held.message, &s.disk, s.status()))
		} else {
			s.sends = append(s.sends, held)
		}
	}
}

func (s *server) apply(a raft.Apply) {
	if snapshot := a.Snapshot; snapshot != nil {
		if snapshot.Index < s.lastApplied {
			s.recordViolation(violated(StateMachineSafety, "%v went back from index %d to %d", s.id, s.lastApplied, snapshot.Index))
		}
		s.lastApplied = snapshot.Index
		s.appliedConfig = snapshot.Config
		s.record(reached{snapshot.Index, snapshot.Term, s.appliedConfig.String()})
		s.stepService(&kv.Restored{Index: snapshot.Index, State: snapshot.Data})
	}

	for _, e := range a.Entries {
		if e.Index != s.lastApplied+1 {
			s.recordViolation(violated(StateMachineSafety, "%v applied index %d after %d", s.id, e.Index, s.lastApplied))
		}
		s.lastApplied = e.Index
		s.appliedConfig = latestConfig(s.appliedConfig, []raft.Entry{e})
		s.record(applied{entryOf(e), s.status().Term})
		s.record(reached{e.Index, e.Term, s.appliedConfig.String()})
	}
	if len(a.Entries) > 0 {
		s.stepService(&kv.Applied{Entries: a.Entries})
	}
}

func (s *server) stepService(event kv.ServerEvent) {
	if s.service == nil {
		return
	}
	var out kv.ServerEffects
	s.service.Step(event, &out)

	for _, compact := range out.Compacts {
		s.events = append(s.events, &compact)
	}
	for _, read := range out.Reads {
		s.events = append(s.events, &read)
	}
	if len(out.Proposals) > 0 {
		s.events = append(s.events, &raft.Propose{Proposals: out.Proposals})
	}
	for _, reply := range out.Replies {
		s.recordReply(reply)
	}
	if out.Refused != "" {
		s.recordViolation(violated(StateMachineSafety, "%v can't restore its snapshot: %s", s.id, out.Refused))
	}

	var st kv.ServerStatus
	s.service.Inspect(&st)
	store := hadValue{index: st.Applied}
	if len(st.Keys) > 0 {
		store.value = string(st.Keys[0].Value)
	}
	s.record(store)
}

func (s *server) record(f fact) { s.facts = append(s.facts, f) }

// recordViolation records v, unless it's nil.
func (s *server) recordViolation(v *Violation) {
	if v != nil {
		s.record(*v)
	}
}

func (s *server) recordLog(log logTerms, entries []raft.Entry) {
	for i, e := range entries {
		s.record(logged{entryOf(e), log.term(log.base + raft.Index(i))})
	}
}

func (s *server) recordReply(reply *kv.Reply) {
	if reply.Status != kv.OK {
		return // the client may retry at any time anyway
	}
	switch reply.Client {
	case requests[Get].Client:
		s.record(getReturned{string(reply.Value)})
	case requests[Swap].Client:
		s.record(swapReturned{reply.Swapped})
	case requests[Append].Client:
		s.record(appendConfirmed{})
		if reply.Index > 0 {
			s.record(appendConfirmedAt{reply.Index, int(reply.Seq)})
		}
	}
}
