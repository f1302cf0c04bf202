// Package lecture turns a scenario into an interactive lesson. It finds the stops (the notes and questions at which
// playback pauses) and runs the turn-based tasks that a lesson can end with.
//
// Finding the stops means running the scenario, since only the run shows when a "when" fires and whether an "expect"
// holds. [Stops] does that in one call, [Outline] incrementally.
//
// # Terms
//
//   - A future is a branch of a scenario, forked from its parent. Stops are listed future by future, with shared ones
//     only under the parent.
//   - A task is a final stop at which the student must act. In a turn-based [Task], the student picks a [Move] and the
//     cluster then runs for a fixed time, one turn.
//   - A puzzle is a turn-based task that disables a Raft rule, so that the student can break a guarantee. "Real Raft"
//     is the same code with the rule enabled.
//   - An [Attempt] is the moves played since the task began. Any other action invalidates it.
//   - A puzzle's [Moment] is where the same moves first go differently on real Raft.
//
// # Design
//
// The simulator knows nothing about turns. Moves are saved as ordinary steps, so links and files preserve an attempt. A
// puzzle disables its rule only when the task starts, so the replay on real Raft is just another future of the same
// run.
//
// The text for this decisive moment must be true however the puzzle was won; tests/internal/scenarios/moments_test.go
// checks this for each puzzle.
package lecture

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// Stop is a note or question, and its position in a scenario.
type Stop struct {
	cluster.Stop
	// Future is an index into [script.Scenario.Branches].
	Future int

	// Task means that the student must act here: either Turns is set, or a "when ... note" is waiting for a
	// solution.
	Task bool
	// These three fields describe a turn-based task, and are zero for other stops:
	//
	//	task definition          Turns   Draft   Mistake
	//	complete                 set     nil     ""
	//	lacks only a solution    nil     set     set
	//	otherwise invalid        nil     nil     set
	Turns   *Task  // ready to play
	Draft   *Task  // ready for a solver to find the solution
	Mistake string // error message for the author; copied to Failed unless an expectation failed

	// Failed describes an expectation that failed before the next stop, meaning that this stop's text may not match
	// the run. It's "" if all is well.
	Failed string
	// Cue is the first "press" since the previous stop, or nil. Its button is shown at that previous stop.
	Cue *Cue
}

// Stops runs a scenario and returns its stops.
func Stops(code cluster.Code, sc *script.Scenario) ([]Stop, error) {
	o := NewOutline(code, sc)
	for !o.Work(1 << 30) {
	}
	return o.Stops, o.Err
}

// Key identifies a stop across the futures that share it. Distinct stops after a fork can also have equal keys.
type Key struct {
	event netsim.EventID
	at    netsim.Time
	text  string
}

// KeyOf returns s's Key.
func KeyOf(s cluster.Stop) Key { return Key{s.Event, s.At, s.Text} }
