package spy

import (
	"slices"

	"raftarium/internal/conformance/describe"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// Turn describes one event and everything that a machine did in response.
type Turn struct {
	Event string
	Did   []string
}

// Journal records the turns of machines that a test drives directly. Reports include them to help students find
// mistakes that the test can't name.
//
// Because a journal inspects the machine around every step, it's only used when rerunning a failed test.
type Journal struct {
	last *history // the most recently stepped machine
}

// Around wraps code so that its machines, but not their clones, write to the journal.
func (j *Journal) Around(code cluster.Code) cluster.Code {
	newNode := code.Raft.New
	newServer := code.Server.New
	newClient := code.Client.New
	code.Raft.New = func() raft.Machine { return j.wrapNode(newNode()) }
	code.Server.New = func() kv.Server { return &recordedServer{Server: newServer(), history: history{journal: j}} }
	code.Client.New = func() kv.Client { return &recordedClient{Client: newClient(), history: history{journal: j}} }
	return code
}

// wrapNode makes m write to the journal. If j is nil, it returns m.
func (j *Journal) wrapNode(m raft.Machine) raft.Machine {
	if j == nil {
		return m
	}
	return &recordedNode{Machine: m, history: history{journal: j}, narrator: describe.NewNarrator()}
}

// unrecorded removes the wrapper, if any, that [Journal.Around] put on m.
func unrecorded(m raft.Machine) raft.Machine {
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

// history holds one machine's turns.
type history struct {
	journal      *Journal
	turns        []Turn
	startedEmpty bool
}

func (h *history) add(event string, did ...[]string) {
	h.turns = append(h.turns, Turn{Event: event, Did: slices.Concat(did...)})
	h.journal.last = h
}

// inspect returns a machine's status. ok is false if Inspect panics, as it may before Start or after a panicking step.
// Ignore the partial status in that case, or it will show spurious changes.
func inspect[Status any](machine interface{ Inspect(*Status) }) (st Status, ok bool) {
	defer func() { _ = recover() }()
	machine.Inspect(&st)
	return st, true
}

type recordedNode struct {
	raft.Machine
	history
	narrator     *describe.Narrator
	pendingSaves []raft.SaveSeq // Saves still awaiting a Saved
}

// Step performs a step and records it, even if it panics.
func (n *recordedNode) Step(ev raft.Event, out *raft.Effects) {
	before, knowsBefore := inspect(n.Machine)
	if start, ok := ev.(*raft.Start); ok {
		n.startedEmpty = start.State == raft.HardState{} && start.Snapshot == nil && len(start.Log) == 0
		knowsBefore = true
	}
	event := n.narrator.Event(ev)
	reported := n.finishWrites(ev)
	before = describe.CopyStatus(before)

	defer func() {
		var did []string
		if after, knowsAfter := inspect(n.Machine); knowsBefore && knowsAfter {
			did = describe.Changes(ev, out, &before, &after)
		}
		did = append(did, n.narrator.Effects(out)...)
		for _, s := range out.Saves {
			n.pendingSaves = append(n.pendingSaves, s.Seq)
		}

		// Omit a routine Saved: probes usually complete each write automatically, and most nodes don't react.
		if reported != 1 || len(did) > 0 {
			n.add(event, did)
		}
	}()
	n.Machine.Step(ev, out)
}

// finishWrites removes the pending Saves that ev reports as durable, and returns how many there were.
func (n *recordedNode) finishWrites(ev raft.Event) int {
	saved, ok := ev.(*raft.Saved)
	if !ok {
		return 0
	}
	inProgress := len(n.pendingSaves)
	n.pendingSaves = slices.DeleteFunc(n.pendingSaves, func(seq raft.SaveSeq) bool { return seq <= saved.Seq })
	return inProgress - len(n.pendingSaves)
}

type recordedServer struct {
	kv.Server
	history
}

// Step performs a step and records it, even if it panics.
func (s *recordedServer) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	_, isStart := ev.(*kv.ServerStart)
	s.startedEmpty = s.startedEmpty || isStart
	before, knowsBefore := inspect(s.Server)
	oldValues := valuesOf(&before) // copied, because the step may modify them

	defer func() {
		var changes []string
		if after, knowsAfter := inspect(s.Server); knowsBefore && knowsAfter && !isStart {
			changes = describeNewValues(oldValues, valuesOf(&after))
			changes = append(changes, describe.NewFields("st.", before, after, "Keys"))
		}
		s.add(describeServerEvent(ev), describe.JoinPhrases(changes...), describeServerEffects(out))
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

// Step performs a step and records it, even if it panics.
func (c *recordedClient) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	_, isStart := ev.(*kv.ClientStart)
	c.startedEmpty = c.startedEmpty || isStart
	before, knowsBefore := inspect(c.Client)

	defer func() {
		var changes []string
		if after, knowsAfter := inspect(c.Client); knowsBefore && knowsAfter && !isStart {
			changes = describe.JoinPhrases(describe.NewFields("st.", before, after))
		}
		c.add(describeClientEvent(ev), changes, describeClientEffects(out))
	}()
	c.Client.Step(ev, out)
}
