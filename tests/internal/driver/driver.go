// Package driver advances a simulated cluster for a test. [Run] waits for conditions, and [Report] describes failures.
// Package sim, the course suites and the exercises' tests share it. It's part of the handout, so it can't import our
// Raft.
package driver

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// Config returns a cluster configuration with no clients, workload or time limit.
func Config(servers int, seed uint64) script.Config {
	cfg := script.DefaultConfig()
	cfg.Servers, cfg.Clients, cfg.Seed, cfg.For = servers, 0, seed, 0
	cfg.Workload, cfg.Keys = script.NoWorkload, 1
	return cfg
}

// Run wraps a session with wait methods that stop as soon as Check fails.
type Run struct {
	*cluster.Session
	// Check returns an error if the checkers found a violation that should fail the test.
	Check func() error
	// Completed is called for each operation that completes during Until. It may perform actions.
	Completed func(*cluster.Completion)
}

// Until advances the run until done returns true or the time reaches end. It calls done after every event.
func (r Run) Until(end netsim.Time, done func() bool) error {
	var completed []cluster.Completion
	for atEnd := false; !done() && !atEnd; {
		atEnd = r.AdvanceWithin(end, 1)
		if err := r.Check(); err != nil {
			return err
		}
		// The session reuses its slice during the next action.
		completed = append(completed[:0], r.TakeCompleted()...)
		for i := range completed {
			r.Completed(&completed[i])
		}
	}
	return nil
}

// Poll is like Until, but calls done only once per interval, and doesn't call Completed. Use it for conditions that
// need a cluster View.
func (r Run) Poll(end netsim.Time, interval time.Duration, done func() bool) error {
	for !done() && r.Now() < end {
		for next := min(r.Now().Add(interval), end); r.Now() < next; {
			r.AdvanceTo(next) // stops early at any violation
			if err := r.Check(); err != nil {
				return err
			}
		}
	}
	return nil
}

// Never is a done function that makes a wait run its full length.
func Never() bool { return false }

// Recorded returns a scenario that reproduces the run so far.
func (r Run) Recorded() *script.Scenario {
	sc := r.Scenario()
	sc.Config.For = max(r.Now().Duration(), time.Millisecond)
	if loss := sc.Config.Loss; loss > 0 {
		// The loss setting would expire before For (see cluster.HealAt), so use an action instead. That shifts every
		// step by one event.
		for i := range sc.Steps {
			sc.Steps[i].Event++
		}
		sc.Config.Loss, sc.Steps = 0, append([]script.Step{{Event: 1, Action: script.Loss{Ratio: loss}}}, sc.Steps...)
	}
	return sc
}

// abort is Must's panic value. It distinguishes a test failure from a panic in the code under test.
type abort struct{ err error }

// Must aborts the enclosing [Catch] if err is not nil.
func Must(err error) {
	if err != nil {
		panic(abort{err})
	}
}

// Catch runs steps and returns the error from any [Must] that aborts it. Other panics propagate.
func Catch(steps func()) (err error) {
	defer func() {
		switch p := recover().(type) {
		case nil:
		case abort:
			err = p.err
		default:
			panic(p)
		}
	}()
	steps()
	return nil
}
