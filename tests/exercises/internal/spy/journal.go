package spy

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// Turn is an event of a machine with all that the machine did in reply, in words.
type Turn struct {
	Event string
	Did   []string
}

// Journal records the turns of the machines to which a test gives single events. A report shows them, so that
// a student can find a mistake that the test does not name.
//
// A journal inspects each machine around each step. So a test gets one only when it runs again after a failure.
type Journal struct {
	last *history // of the machine that got the last event
}

// Around returns the code with machines that write to the journal. Their clones do not.
func (j *Journal) Around(code cluster.Code) cluster.Code {
	newNode := code.Raft.New
	newServer := code.Server.New
	newClient := code.Client.New
	code.Raft.New = func() raft.Machine { return j.node(newNode()) }
	code.Server.New = func() kv.Server { return &recordedServer{Server: newServer(), history: history{journal: j}} }
	code.Client.New = func() kv.Client { return &recordedClient{Client: newClient(), history: history{journal: j}} }
	return code
}

// node returns a node that writes to the journal. j may be nil.
func (j *Journal) node(m raft.Machine) raft.Machine {
	if j == nil {
		return m
	}
	return &recordedNode{Machine: m, history: history{journal: j}, words: newNarrator()}
}

// Turns returns the turns of the machine that got the last event, oldest first. It omits a start with an
// empty disk, unless that is the only turn.
func (j *Journal) Turns() []Turn {
	if j.last == nil {
		return nil
	}
	if j.last.startedEmpty && len(j.last.turns) > 1 {
		return j.last.turns[1:]
	}
	return j.last.turns
}

// history has the turns of one machine.
type history struct {
	journal      *Journal
	turns        []Turn
	startedEmpty bool
}

func (h *history) add(event string, did ...[]string) {
	h.turns = append(h.turns, Turn{Event: event, Did: slices.Concat(did...)})
	h.journal.last = h
}

// inspect returns the status of a machine. Inspect may panic before the start or after a step that has
// panicked, and the status then has the fields that were set until then.
func inspect[Status any](machine interface{ Inspect(*Status) }) (st Status) {
	defer func() { _ = recover() }()
	machine.Inspect(&st)
	return st
}

type recordedNode struct {
	raft.Machine
	history
	words *narrator
}

// Step performs a step and records it, also if it panics.
func (n *recordedNode) Step(ev raft.Event, out *raft.Effects) {
	if start, ok := ev.(*raft.Start); ok {
		n.startedEmpty = start.State == raft.HardState{} && start.Snapshot == nil && len(start.Log) == 0
	}
	event := n.words.describeEvent(ev)
	before := inspect(n.Machine)
	before.Log = slices.Clone(before.Log) // the step may write to it

	defer func() {
		after := inspect(n.Machine)
		did := slices.Concat(describeChanges(&before, &after), n.words.describeEffects(out))
		// A probe completes each write by itself, and most nodes have nothing to do then.
		if _, isSaved := ev.(*raft.Saved); !isSaved || len(did) > 0 {
			n.add(event, did)
		}
	}()
	n.Machine.Step(ev, out)
}

type recordedServer struct {
	kv.Server
	history
}

// Step performs a step and records it, also if it panics.
func (s *recordedServer) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	if _, ok := ev.(*kv.ServerStart); ok {
		s.startedEmpty = true
	}
	before := s.values()
	defer func() {
		s.add(describeServerEvent(ev), describeNewValues(before, s.values()), describeServerEffects(out))
	}()
	s.Server.Step(ev, out)
}

func (s *recordedServer) values() map[string]string {
	values := map[string]string{}
	for _, pair := range inspect(s.Server).Keys {
		values[pair.Key] = string(pair.Value)
	}
	return values
}

type recordedClient struct {
	kv.Client
	history
}

// Step performs a step and records it, also if it panics.
func (c *recordedClient) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	if _, ok := ev.(*kv.ClientStart); ok {
		c.startedEmpty = true
	}
	defer func() { c.add(describeClientEvent(ev), describeClientEffects(out)) }()
	c.Client.Step(ev, out)
}
