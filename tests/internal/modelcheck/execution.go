package modelcheck

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftarium/raft"
)

// Execution is a single sequence of steps on fresh machines. It doesn't clone, encode or share them, so it confirms the
// search's findings independently.
type Execution struct {
	servers [clusterSize]*server
	facts   []fact   // oldest first
	lines   []string // one for each step
}

// Replay starts a cluster, and takes the model's prefix and then the steps. It ignores the model's bounds, but fails if
// a step is impossible, such as delivering a message that nobody sent.
func Replay(m *Model, steps []Step) (*Execution, error) {
	e := &Execution{}
	for i := range e.servers {
		e.servers[i] = &server{model: m, id: raft.ID(i + 1)}
		e.facts = append(e.facts, e.servers[i].take(Step{Kind: Restart})...)
	}
	for i, step := range slices.Concat(m.Prefix, steps) {
		if !e.take(step) {
			return nil, fmt.Errorf("step %d is impossible: %v", i+1, step)
		}
		for i < len(m.Prefix) && len(e.servers[step.Server-1].writes) > 0 {
			e.take(Step{Server: step.Server, Kind: FinishWrite})
		}
	}
	return e, nil
}

// take takes a step, or returns false if it's impossible.
func (e *Execution) take(step Step) bool {
	s := e.servers[step.Server-1]
	possible := s.canTake(step)
	switch step.Kind {
	case Deliver:
		step, possible = e.findDelivery(step)
	case Get, NextAppend:
		possible = slices.Contains(e.facts, fact(appendConfirmed{}))
	}
	if !possible {
		return false
	}
	e.facts = append(e.facts, s.take(step)...)

	st := s.status()
	e.lines = append(e.lines, fmt.Sprintf("%2d. %-54v %v: %v, term %d, log %v, commit index %d",
		len(e.lines)+1, step, st.ID, st.Role, st.Term, termsInMemory(st), st.Commit))
	return true
}

// findDelivery looks for a Deliver step's message in the network.
func (e *Execution) findDelivery(step Step) (Step, bool) {
	for _, f := range slices.Backward(e.facts) {
		m, ok := f.(sent)
		if !ok || m.from != step.From || m.to != step.Server {
			continue
		}
		if step.Message == nil || string(step.Message.AppendTo(nil)) == m.encoded {
			return deliveryOf(m), true
		}
	}
	return step, false
}

// Violation checks the execution's last state, and returns nil if it's safe.
func (e *Execution) Violation() *Violation {
	var disks [clusterSize]diskSummary
	for i, s := range e.servers {
		disks[i] = s.disk.summary()
	}
	return cmp.Or(checkFacts(e.facts), checkDisks(disks, e.facts))
}

// String lists the steps, each with its server's state afterwards. A log is shown as the terms of its entries.
func (e *Execution) String() string { return strings.Join(e.lines, "\n") }

// shorten removes the steps that a violation doesn't need.
func shorten(m *Model, steps []Step, property Property) []Step {
	for i := len(steps) - 1; i >= 0; i-- {
		fewer := slices.Concat(steps[:i], steps[i+1:])
		e, err := Replay(m, fewer)
		if err != nil {
			continue
		}
		if v := e.Violation(); v != nil && v.Property == property {
			steps = fewer
		}
	}
	return steps
}
