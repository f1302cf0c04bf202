package blame

import (
	"math"

	"raftarium/internal/searchwork"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
)

// The costs of other work, in events.
const (
	cloneCost = 50
	finalCost = 5_000
)

// worker runs a sequence of replays, and can pause after any event. Which replay comes next depends on the result of
// the last, so each one is started with a function that takes its result. That function starts at most one more replay,
// and the work is done if it starts none.
type worker struct {
	run    *cluster.Session   // the current replay
	step   func() (more bool) // runs its next event; nil once the work is done
	then   func()             // is called when step returns false
	budget int                // the events left in the current call of Work
}

// Work replays about the given number of events, and reports whether the result is ready.
func (w *worker) Work(events int) (done bool) {
	for w.budget = events; w.budget > 0 && w.step != nil; {
		var more bool
		cost := searchwork.Cost(w.run.Judge(), func() { more = w.step() })
		w.budget -= cost
		if !more {
			w.run = nil
			w.step = nil
			w.then()
		}
	}
	return w.step == nil
}

// finish does all the remaining work.
func (w *worker) finish() {
	for !w.Work(math.MaxInt) {
	}
}

// start starts a replay of run, which ends when step returns false.
func (w *worker) start(run *cluster.Session, step func() (more bool), then func()) {
	w.run = run
	w.step = step
	w.then = then
}

// clone returns a copy of s, and charges for it.
func (w *worker) clone(s *cluster.Session) *cluster.Session {
	w.budget -= cloneCost
	return s.Checkpoint()
}

// final returns a list that includes the violations of p in s's final verdict, and charges for it. s must not be used
// afterwards.
func (w *worker) final(s *cluster.Session, p check.Property) []check.Violation {
	if p != check.Linearizability {
		// The search for a linearization can take a second. The checkers skip it if they already know the answer.
		s.Judge().Report(check.Violation{Property: check.Linearizability})
	}
	w.budget -= finalCost
	return s.Final().Violations
}

// cloneAfter runs a copy of s up to and including the given event, and passes it to then.
func (w *worker) cloneAfter(s *cluster.Session, event netsim.EventID, then func(*cluster.Session)) {
	c := w.clone(s)
	step := func() bool { return c.Events() < event && c.Step() }
	w.start(c, step, func() { then(c) })
}
