package promise

import "raftarium/raft"

// Table is a set of combinations to play on a Raft.
type Table struct {
	play func(*runner)
	// scriptsPeers is set if only S1 runs the code under test.
	scriptsPeers bool
}

// Hooks lets a caller observe a table's machines. Both fields are optional.
type Hooks struct {
	// NewForReplay creates the machines for the replay of a failed combination, instead of the implementation's New.
	NewForReplay func() raft.Machine
	// OnStep is called before each step, and done is called afterwards. A panic in OnStep ends the table, and reaches
	// the caller. So does a panic in any of a machine's methods other than Step.
	OnStep func(raft.ID) (done func())
}

// Result is the outcome of playing a table.
type Result struct {
	Failure *Failure // nil if the code kept all promises
	// Combinations counts the combinations in which the code got into the planned situation, and passed.
	Combinations int
	// Gap names a kind of situation that the code never got into, and says why. It follows "not checked:", and is ""
	// if there is none. Ignore it after a failure.
	Gap string
}

// First plays the table up to its first failure.
func (t Table) First(code raft.Implementation, hooks Hooks) Result {
	r := &runner{code: code, hooks: hooks, stopsEarly: true}
	r.result.Failure = catch(func() { t.play(r) })
	return r.result
}

// Simplest plays the whole table, and reports the failure with the fewest events, along with its [Failure.Situation].
// It reports a panic only if no promise is broken.
//
// Unlike First, it doesn't assume that the code follows the exercises' conventions. If the table can't judge the code,
// the result has only a Gap.
func (t Table) Simplest(code raft.Implementation, hooks Hooks) Result {
	r := &runner{code: code, hooks: hooks}
	if t.scriptsPeers {
		if r.result.Gap = r.obstacle(); r.result.Gap != "" {
			return r.result
		}
	}
	t.play(r)
	if r.result.Failure != nil {
		r.explainFailure(t.scriptsPeers)
	}
	return r.result
}
