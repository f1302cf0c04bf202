// Package spy lets the exercises' tests observe and drive a student's machines one step at a time. A machine is a Raft
// node, key-value server or client; in each step it turns one event into effects.
//
// A [Tap] observes the machines in a simulated run. [Probe], [Service] and [Client] instead feed scripted events to a
// single Raft node, key-value server or client outside any run. Start reading in probe.go.
//
// A failed check describes the problem as a [Mismatch] and aborts the test with [Fail]. Helpers that take a Mismatch
// use it as the context for their own failures. A [Journal] records the machine's steps for the report.
package spy

import (
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// Tap passes each step of a run's machines to its listeners, any of which may be nil. A listener is called right after
// the step, and returns an error if the step broke a rule. It must not use the run or retain its arguments.
type Tap struct {
	Node   func(id raft.ID, ev raft.Event, out *raft.Effects) error
	Server func(id raft.ID, ev kv.ServerEvent, out *kv.ServerEffects) error
	Client func(id kv.ClientID, ev kv.ClientEvent, out *kv.ClientEffects) error
	// Journal, if non-nil, records the probes made by [Tap.Copy].
	Journal *Journal

	nodes   map[raft.ID]raft.Machine    // each server's latest node
	causes  map[raft.ID]raft.TimerFired // see ElectionCause
	onError func(error)
}

// Around wraps code so that its machines, but not their clones, report to the tap. Listener errors are passed to
// onError.
func (t *Tap) Around(code cluster.Code, onError func(error)) cluster.Code {
	t.nodes = map[raft.ID]raft.Machine{}
	t.causes = map[raft.ID]raft.TimerFired{}
	t.onError = onError
	newNode, newServer, newClient := code.Raft.New, code.Server.New, code.Client.New
	code.Raft.New = func() raft.Machine { return &tappedNode{Machine: newNode(), tap: t} }
	code.Server.New = func() kv.Server { return &tappedServer{Server: newServer(), tap: t} }
	code.Client.New = func() kv.Client { return &tappedClient{Client: newClient(), tap: t} }
	return code
}

// AddServer adds a Server listener, which runs before the existing one.
func (t *Tap) AddServer(listener func(id raft.ID, ev kv.ServerEvent, out *kv.ServerEffects)) {
	earlier := t.Server
	t.Server = func(id raft.ID, ev kv.ServerEvent, out *kv.ServerEffects) error {
		listener(id, ev, out)
		if earlier == nil {
			return nil
		}
		return earlier(id, ev, out)
	}
}

// Status returns a node's current state. Listeners may call it.
func (t *Tap) Status(id raft.ID) *raft.Status { return status(t.nodes[id]) }

// ElectionCause returns the last timer, if any, that made a node request votes.
func (t *Tap) ElectionCause(id raft.ID) (raft.TimerFired, bool) {
	timer, ok := t.causes[id]
	return timer, ok
}

func asksForVote(s raft.Send) bool {
	_, ok := s.Msg.(*raft.RequestVote)
	return ok
}

func status(m raft.Machine) *raft.Status {
	var st raft.Status
	m.Inspect(&st)
	return &st
}

func (t *Tap) report(err error) {
	if err != nil {
		t.onError(err)
	}
}

// OnStep, if set, is called before each step of a tapped machine or probe, and done is called afterwards. It's global
// because it labels the process's output.
var OnStep func(machine string, probe bool) (done func())

func labelStep[ID fmt.Stringer](id ID, probe bool) (done func()) {
	if OnStep == nil {
		return noop
	}
	return OnStep(id.String(), probe)
}

func noop() {}

type tappedNode struct {
	raft.Machine
	tap *Tap
	id  raft.ID
}

// Step performs a step and reports it.
func (n *tappedNode) Step(ev raft.Event, out *raft.Effects) {
	if start, ok := ev.(*raft.Start); ok {
		n.id = start.ID
		n.tap.nodes[n.id] = n.Machine
	}
	defer labelStep(n.id, false)()
	n.Machine.Step(ev, out)
	if timer, ok := ev.(*raft.TimerFired); ok && slices.ContainsFunc(out.Sends, asksForVote) {
		n.tap.causes[n.id] = *timer
	}
	if n.tap.Node != nil {
		n.tap.report(n.tap.Node(n.id, ev, out))
	}
}

type tappedServer struct {
	kv.Server
	tap *Tap
	id  raft.ID
}

// Step performs a step and reports it.
func (s *tappedServer) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	if start, ok := ev.(*kv.ServerStart); ok {
		s.id = start.ID
	}
	defer labelStep(s.id, false)()
	s.Server.Step(ev, out)
	if s.tap.Server != nil {
		s.tap.report(s.tap.Server(s.id, ev, out))
	}
}

type tappedClient struct {
	kv.Client
	tap *Tap
	id  kv.ClientID
}

// Step performs a step and reports it.
func (c *tappedClient) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	if start, ok := ev.(*kv.ClientStart); ok {
		c.id = start.ID
	}
	defer labelStep(c.id, false)()
	c.Client.Step(ev, out)
	if c.tap.Client != nil {
		c.tap.report(c.tap.Client(c.id, ev, out))
	}
}
