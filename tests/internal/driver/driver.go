// Package driver advances a simulated cluster for a test. Package sim, the course suites and the
// exams of the exercises share it. It names no algorithm, because it is part of the handout.
package driver

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// Config returns the configuration of a cluster without clients, load or end.
func Config(servers int, seed uint64) script.Config {
	cfg := script.DefaultConfig()
	cfg.Servers, cfg.Clients, cfg.Seed, cfg.For = servers, 0, seed, 0
	cfg.Workload, cfg.Keys = script.NoWorkload, 1
	return cfg
}

// Run is a session whose waits end at the first error of Check.
type Run struct {
	*cluster.Session
	// Check returns an error if the checkers have found a violation that counts.
	Check func() error
	// Completed receives each operation that completes during Until. It may perform actions.
	Completed func(*cluster.Completion)
}

// Until advances the run until done returns true, but at most to end. It calls done after each
// event.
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

// Poll advances the run until done returns true, but at most to end. It calls done once per
// interval, which suits conditions that need a view of the cluster.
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

// Never is the condition of a wait that lasts to its end.
func Never() bool { return false }

// Recorded returns a scenario that repeats the run up to now.
func (r Run) Recorded() *script.Scenario {
	sc := r.Scenario()
	sc.Config.For = max(r.Now().Duration(), time.Millisecond)
	if loss := sc.Config.Loss; loss > 0 {
		// The setting would end before For (see cluster.HealAt). An action lasts, and is one more event.
		for i := range sc.Steps {
			sc.Steps[i].Event++
		}
		sc.Config.Loss, sc.Steps = 0, append([]script.Step{{Event: 1, Action: script.Loss{Ratio: loss}}}, sc.Steps...)
	}
	return sc
}

// abort is the panic of Must. Its type tells a failed test from a panic of the code under test.
type abort struct{ err error }

// Must ends the enclosing [Catch] with err, unless err is nil.
func Must(err error) {
	if err != nil {
		panic(abort{err})
	}
}

// Catch runs the steps of a test and returns the error of the [Must] that ended them, or nil.
// Other panics continue.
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
