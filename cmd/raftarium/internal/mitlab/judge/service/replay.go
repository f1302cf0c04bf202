package service

import (
	"slices"

	"raftarium/netsim/cluster/recording/tape"
)

// A diagnosis replays a key's writes in log order while simulating one mistake, such as a retry taking effect again. If
// the resulting state matches the wrong result, that mistake is the cause.

// execution is one committed entry of a write. A write that was retried can have several.
type execution struct {
	access
	attempt *attempt // nil if the write returned without an entry
	order   int      // see groupLog.order; the constant never if there is no entry
	retry   bool     // the write has an earlier entry, so a correct service skips this one
}

// succeeded reports whether the Clerk or the server has confirmed the write.
func (e *execution) succeeded() bool {
	return e.op.returned(tape.OK) || (e.attempt != nil && e.attempt.replyErrors.ok)
}

// executions returns the write entries among accesses, in log order. Writes that returned before wrong was called but
// have no entry go at the end.
func executions(accesses []access, wrong *operation) (list []execution) {
	for _, a := range accesses {
		if !a.op.isWrite() {
			continue
		}
		a.returnsOldValue = false // in a replay, an Append takes effect regardless of its result
		attempts := a.op.acceptedAttempts()
		if len(attempts) == 0 && a.returnPos < wrong.callPos {
			list = append(list, execution{access: a, order: never})
		}
		for i, t := range attempts {
			list = append(list, execution{access: a, attempt: t, order: t.order(), retry: i > 0})
		}
	}
	slices.SortStableFunc(list, func(a, b execution) int { return a.order - b.order })
	return list
}

// stateAfter returns a new key's state after a correct service executes list.
func stateAfter(list []execution) register { return register{}.replay(list) }

// replay is like stateAfter, but starts from r.
func (r register) replay(list []execution) register {
	for _, e := range list {
		if next, possible := r.perform(&e.access); possible && !e.retry {
			r = next
		}
	}
	return r
}

// statesWithRepeats returns the possible states after list if the retries selected by repeats take effect again. There
// are two, because a repeated versioned Put may either increment the current version or set the same version as before.
func statesWithRepeats(list []execution, repeats func(execution) bool) []register {
	return []register{replayWithRepeats(list, repeats, true), replayWithRepeats(list, repeats, false)}
}

// replayWithRepeats computes one of statesWithRepeats' results.
func replayWithRepeats(list []execution, repeats func(execution) bool, raisesVersion bool) (state register) {
	tookEffect := map[*operation]bool{}
	for _, e := range list {
		next, takesEffect := state.perform(&e.access)
		if e.retry {
			takesEffect = tookEffect[e.op] && repeats(e)
			if raisesVersion && e.call.Method == tape.PutIf {
				next.version = state.version + 1
			}
		}
		if takesEffect {
			state = next
			tookEffect[e.op] = true
		}
	}
	return state
}

// earlierStates returns the states that result from losing a suffix of list: the state before each of its last
// maxRecentWrites entries, plus the empty state.
func earlierStates(list []execution) []register {
	var states []register
	var state register
	for i := range list {
		states = append(states, state)
		state = state.replay(list[i : i+1])
	}
	recent := states[max(len(states)-maxRecentWrites, 0):]
	return append(recent, register{})
}

// corruptedStates returns what a faulty snapshot might hold instead of the state after list: an earlier state, the
// right version without its value, or the right value with a lower version.
func corruptedStates(list []execution) []register {
	right := stateAfter(list)
	states := append(earlierStates(list), register{version: right.version})
	for version := range max(right.version, 1) {
		states = append(states, register{value: right.value, version: version})
	}
	return states
}

// lastEffective returns the last entry in list that changes the state, if any.
func lastEffective(list []execution) (last execution, found bool) {
	var state register
	for i, e := range list {
		if next := state.replay(list[i : i+1]); next != state {
			state = next
			last = e
			found = true
		}
	}
	return last, found
}
