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

// Unrecorded returns a node without the journal that [Journal.Around] may have put around it.
func Unrecorded(m raft.Machine) raft.Machine {
	if recorded, ok := m.(*recordedNode); ok {
		return recorded.Machine
	}
	return m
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

// inspect returns the status of a machine, and false if Inspect panics. That may happen before the start, or
// after a step that has panicked. A part of a status would show changes that have not happened.
func inspect[Status any](machine interface{ Inspect(*Status) }) (st Status, ok bool) {
	defer func() { _ = recover() }()
	machine.Inspect(&st)
	return st, true
}

type recordedNode struct {
	raft.Machine
	history
	words   *narrator
	writing []raft.SaveSeq // the Saves that no Saved has reported yet
}

// Step performs a step and records it, also if it panics.
func (n *recordedNode) Step(ev raft.Event, out *raft.Effects) {
	before, knowsBefore := inspect(n.Machine)
	if start, ok := ev.(*raft.Start); ok {
		n.startedEmpty = start.State == raft.HardState{} && start.Snapshot == nil && len(start.Log) == 0
		knowsBefore = true
	}
	event := n.words.describeEvent(ev)
	reported := n.finishWrites(ev)

	// The step may write to these slices.
	before.Log = slices.Clone(before.Log)
	before.Votes = slices.Clone(before.Votes)
	before.Peers = slices.Clone(before.Peers)
	before.Config.Voters = slices.Clone(before.Config.Voters)

	defer func() {
		var did []string
		if after, knowsAfter := inspect(n.Machine); knowsBefore && knowsAfter {
			did = nodeStep{event: ev, out: out, before: &before, after: &after}.describeChanges()
		}
		did = append(did, n.words.describeEffects(out)...)
		for _, s := range out.Saves {
			n.writing = append(n.writing, s.Seq)
		}

		// A probe usually completes each write by itself, and most nodes have nothing to do then.
		if reported != 1 || len(did) > 0 {
			n.add(event, did)
		}
	}()
	n.Machine.Step(ev, out)
}

// finishWrites forgets the Saves that an event reports as durable, and returns their number.
func (n *recordedNode) finishWrites(ev raft.Event) int {
	saved, ok := ev.(*raft.Saved)
	if !ok {
		return 0
	}
	inProgress := len(n.writing)
	n.writing = slices.DeleteFunc(n.writing, func(seq raft.SaveSeq) bool { return seq <= saved.Seq })
	return inProgress - len(n.writing)
}

type recordedServer struct {
	kv.Server
	history
}

// Step performs a step and records it, also if it panics.
func (s *recordedServer) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	_, isStart := ev.(*kv.ServerStart)
	s.startedEmpty = s.startedEmpty || isStart
	before, knowsBefore := inspect(s.Server)
	oldValues := valuesOf(&before) // the step may write to them

	defer func() {
		var changes []string
		if after, knowsAfter := inspect(s.Server); knowsBefore && knowsAfter && !isStart {
			changes = describeNewValues(oldValues, valuesOf(&after))
			changes = append(changes, describeNewFields("st.", before, after, "Keys"))
		}
		s.add(describeServerEvent(ev), joined(changes...), describeServerEffects(out))
	}()
	s.Server.Step(ev, out)
}

func valuesOf(st *kv.ServerStatus) map[string]string {
	values := map[string]string{}
	for _, pair := range st.Keys {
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
	_, isStart := ev.(*kv.ClientStart)
	c.startedEmpty = c.startedEmpty || isStart
	before, knowsBefore := inspect(c.Client)

	defer func() {
		var changes []string
		if after, knowsAfter := inspect(c.Client); knowsBefore && knowsAfter && !isStart {
			changes = joined(describeNewFields("st.", before, after))
		}
		c.add(describeClientEvent(ev), changes, describeClientEffects(out))
	}()
	c.Client.Step(ev, out)
}
