package judge

import (
	"slices"

	"raftarium/netsim/cluster/recording/tape"
)

// A diagnosis replays the writes to a key in the order of the log, with one assumed mistake. The
// mistake is a cause if the wrong result fits the state after this replay.

// execution is an entry of a write.
type execution struct {
	access
	try   *try // nil for a write that has returned without one
	order int
	retry bool // the write has an earlier entry
}

// succeeded reports whether the Clerk or the server has confirmed the write.
func (e *execution) succeeded() bool {
	return e.op.returned(tape.OK) || e.try != nil && e.try.replyErrors.ok
}

// acceptedTries returns the entries of an operation without those that a group has refused, unless it has no others.
func (h *history) acceptedTries(op *operation) []*try {
	all := h.committedTries(op)
	if list := slices.DeleteFunc(slices.Clone(all), (*try).wrongGroup); len(list) > 0 {
		return list
	}
	return all
}

// executions returns the entries of the writes in the order of the log. A write that has returned
// without an entry comes last.
func (d *diagnosis) executions() (list []execution) {
	for _, a := range d.accesses {
		if !a.op.writes() {
			continue
		}
		a.returnsOldValue = false
		entries := d.acceptedTries(a.op)
		if len(entries) == 0 && a.returnPos < d.wrong.callPos {
			list = append(list, execution{a, nil, never, false})
		}
		for i, t := range entries {
			list = append(list, execution{a, t, t.order(), i > 0})
		}
	}
	slices.SortStableFunc(list, func(a, b execution) int { return a.order - b.order })
	return list
}

// executionsBefore returns the executions that precede the result of an operation.
func (d *diagnosis) executionsBefore(op *operation) []execution {
	if t := op.answeredTry; t != nil && d.isCommitted(t) {
		return slices.DeleteFunc(slices.Clone(d.log), func(e execution) bool { return e.order >= t.order() && e.order != never })
	}
	return d.log
}

// replay returns the state after a correct service has executed some entries.
func (r register) replay(list []execution) register {
	for _, e := range list {
		if next, ok := r.step(&e.access); ok && !e.retry {
			r = next
		}
	}
	return r
}

// replayTwice returns the states that can follow if some retries take effect again.
// A repeated Put with a version either raises the current version, or sets its own again.
func replayTwice(list []execution, repeats func(execution) bool) (states [2]register) {
	for i := range states {
		r, took := &states[i], map[*operation]bool{}
		for _, e := range list {
			next, ok := r.step(&e.access)
			if e.retry {
				ok = took[e.op] && repeats(e)
				if i == 0 && e.call.Method == tape.PutIf {
					next.version = r.version + 1
				}
			}
			if ok {
				*r, took[e.op] = next, true
			}
		}
	}
	return states
}

// resultFits reports whether the result of an operation reveals a state. ErrVersion reveals none: it fits nearly all.
func (op *operation) resultFits(r register) bool {
	call, result := op.call.Op, op.result.Op
	switch {
	case call.Method != tape.PutIf:
		return r == register{result.Value, result.Version}
	case result.Status == tape.OK:
		return r.version == call.Version
	}
	return result.Status == tape.NoKey && r.version == 0 && call.Version != 0
}

// earlierStates returns the first state, and those before the last of some entries.
func earlierStates(list []execution) []register {
	var states []register
	var r register
	for i := range list {
		states, r = append(states, r), r.replay(list[i:i+1])
	}
	return append(states[max(len(states)-maxRecentWrites, 0):], register{})
}

// damagedStates returns the states that a faulty snapshot can have in the place of that after some entries:
// earlier ones, one without its value, and ones with a lower version.
func damagedStates(list []execution) []register {
	r := register{}.replay(list)
	states := append(earlierStates(list), register{version: r.version})
	for version := range max(r.version, 1) {
		states = append(states, register{r.value, version})
	}
	return states
}

// lastEffective returns the last of some entries that changes the state, and reports whether there is one.
func lastEffective(list []execution) (last execution, ok bool) {
	var state register
	for i, e := range list {
		if next := state.replay(list[i : i+1]); next != state {
			last, state, ok = e, next, true
		}
	}
	return last, ok
}
