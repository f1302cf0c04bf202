package judge

import (
	"slices"

	"raftarium/netsim/cluster/recording/tape"
)

// A diagnosis replays the writes to a key in the order of the log, with one assumed mistake, such as a retry that takes
// effect again. That mistake is the cause if the wrong result fits the state after this replay.

// execution is one committed entry of a write. A write that was retried can have several.
type execution struct {
	access
	try   *try // nil for a write that has returned without an entry
	order int  // its place in the log; see groupLog.order. It is never if there is no entry
	retry bool // the write has an earlier entry, so a correct service skips this one
}

// succeeded reports whether the Clerk or the server has confirmed the write.
func (e *execution) succeeded() bool {
	return e.op.returned(tape.OK) || (e.try != nil && e.try.replyErrors.ok)
}

// executions returns the entries of the writes among accesses, in the order of the log. At the end come the writes that
// have returned before the wrong operation, but have no entry.
func executions(accesses []access, wrong *operation) (list []execution) {
	for _, a := range accesses {
		if !a.op.writes() {
			continue
		}
		a.returnsOldValue = false // in a replay, an Append takes effect whatever it has returned
		tries := a.op.acceptedTries()
		if len(tries) == 0 && a.returnPos < wrong.callPos {
			list = append(list, execution{access: a, order: never})
		}
		for i, t := range tries {
			list = append(list, execution{access: a, try: t, order: t.order(), retry: i > 0})
		}
	}
	slices.SortStableFunc(list, func(a, b execution) int { return a.order - b.order })
	return list
}

// stateAfter returns the state of a new key after a correct service has executed some entries.
func stateAfter(list []execution) register { return register{}.replay(list) }

// replay is like stateAfter, but begins in the state r.
func (r register) replay(list []execution) register {
	for _, e := range list {
		if next, possible := r.perform(&e.access); possible && !e.retry {
			r = next
		}
	}
	return r
}

// statesWithRepeats returns the states after some entries if the retries that repeats selects take effect again.
// There are two states, because a Put with a version can be repeated in two ways: it raises the present version, or
// it sets the same version as the first time.
func statesWithRepeats(list []execution, repeats func(execution) bool) []register {
	return []register{replayWithRepeats(list, repeats, true), replayWithRepeats(list, repeats, false)}
}

// replayWithRepeats returns one of the states of statesWithRepeats.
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

// earlierStates returns the states that lack the last writes of a list: the state before each of its last
// maxRecentWrites entries, and the empty state.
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

// damagedStates returns the states that a faulty snapshot can have instead of the state after some entries: an earlier
// state, the right version without its value, or the right value with a lower version.
func damagedStates(list []execution) []register {
	right := stateAfter(list)
	states := append(earlierStates(list), register{version: right.version})
	for version := range max(right.version, 1) {
		states = append(states, register{value: right.value, version: version})
	}
	return states
}

// lastEffective returns the last of some entries that changes the state, and reports whether there is one.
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
