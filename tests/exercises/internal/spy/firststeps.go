package spy

// The functions in this file serve the checks of first steps, in which a machine cannot run in a cluster yet.

import (
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// Alone returns a probe with a new node that is the only server of its cluster.
func Alone(code raft.Implementation) *Probe { return FreshOf(code, 1) }

// Runs reports whether a timer of the node is running.
func (p *Probe) Runs(key raft.TimerKey) bool { return slices.Contains(p.timers, key) }

// DeliverAndWait is like [Probe.Deliver], for a node that may collect its replies for a moment. If no reply
// comes at once, it fires each running timer except the election timer.
func (p *Probe) DeliverAndWait(from raft.ID, m raft.Message) *Effects {
	out := p.Deliver(from, m)
	for _, key := range slices.Clone(p.timers) {
		if len(out.Sends) == 0 && key != raft.TimerElection {
			out.Add(p.Step(&raft.TimerFired{Key: key}))
		}
	}
	return out
}

// Step gives the server any event, and returns its effects.
func (s *Service) Step(ev kv.ServerEvent) *kv.ServerEffects { return s.step(ev) }
