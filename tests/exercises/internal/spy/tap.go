// Package spy lets the tests of the exercises see single steps of a student's machines. A [Tap]
// reports the steps of a run, and a [Probe] tries events on a node outside a run. A [Journal] puts
// these events and their effects into words for a report.
package spy

import (
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// Tap reports the steps of the machines of one run to its listeners. A listener is called directly
// after a step. It must not use the run, or keep its arguments. It returns an error if the step breaks
// a rule. A listener may be nil.
type Tap struct {
	Node   func(id raft.ID, ev raft.Event, out *raft.Effects) error
	Server func(id raft.ID, ev kv.ServerEvent, out *kv.ServerEffects) error
	Client func(id kv.ClientID, ev kv.ClientEvent, out *kv.ClientEffects) error
	// Journal records the probes of [Tap.Copy]. It may be nil.
	Journal *Journal

	nodes  map[raft.ID]raft.Machine    // the latest node of each server
	causes map[raft.ID]raft.TimerFired // see ElectionCause
	fault  func(error)
}

// Around returns the code with machines that report to the tap. Their clones do not report. fault
// receives the errors of the listeners.
func (t *Tap) Around(code cluster.Code, fault func(error)) cluster.Code {
	t.nodes = map[raft.ID]raft.Machine{}
	t.causes = map[raft.ID]raft.TimerFired{}
	t.fault = fault
	newNode, newServer, newClient := code.Raft.New, code.Server.New, code.Client.New
	code.Raft.New = func() raft.Machine { return &node{Machine: newNode(), tap: t} }
	code.Server.New = func() kv.Server { return &server{Server: newServer(), tap: t} }
	code.Client.New = func() kv.Client { return &client{Client: newClient(), tap: t} }
	return code
}

// AddServer adds a listener to Server, and keeps the present one.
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

// Status returns the present state of a node. A listener may call it.
func (t *Tap) Status(id raft.ID) *raft.Status { return status(t.nodes[id]) }

// ElectionCause returns the last timer at which a node has asked for votes, and whether there is one.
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
		t.fault(err)
	}
}

// OnStep, if set, is called before each step of a tapped machine or a probe, and its result after the
// step. It labels the output of the process, so it is global like that output.
var OnStep func(machine string, probe bool) (done func())

func announce[ID fmt.Stringer](id ID, probe bool) (done func()) {
	if OnStep == nil {
		return nothing
	}
	return OnStep(id.String(), probe)
}

func nothing() {}

type node struct {
	raft.Machine
	tap *Tap
	id  raft.ID
}

// Step performs a step and reports it.
func (n *node) Step(ev raft.Event, out *raft.Effects) {
	if start, ok := ev.(*raft.Start); ok {
		n.id = start.ID
		n.tap.nodes[n.id] = n.Machine
	}
	defer announce(n.id, false)()
	n.Machine.Step(ev, out)
	if timer, ok := ev.(*raft.TimerFired); ok && slices.ContainsFunc(out.Sends, asksForVote) {
		n.tap.causes[n.id] = *timer
	}
	if n.tap.Node != nil {
		n.tap.report(n.tap.Node(n.id, ev, out))
	}
}

type server struct {
	kv.Server
	tap *Tap
	id  raft.ID
}

// Step performs a step and reports it.
func (s *server) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	if start, ok := ev.(*kv.ServerStart); ok {
		s.id = start.ID
	}
	defer announce(s.id, false)()
	s.Server.Step(ev, out)
	if s.tap.Server != nil {
		s.tap.report(s.tap.Server(s.id, ev, out))
	}
}

type client struct {
	kv.Client
	tap *Tap
	id  kv.ClientID
}

// Step performs a step and reports it.
func (c *client) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	if start, ok := ev.(*kv.ClientStart); ok {
		c.id = start.ID
	}
	defer announce(c.id, false)()
	c.Client.Step(ev, out)
	if c.tap.Client != nil {
		c.tap.report(c.tap.Client(c.id, ev, out))
	}
}
