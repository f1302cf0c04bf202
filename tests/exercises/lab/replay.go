package lab

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// replay is a session driven by a scenario rather than a test. It shares no state with the original run.
type replay struct {
	waiter
	scenario *script.Scenario
	view     cluster.View // buffer reused by see
}

// openReplay returns a replay positioned at the start of sc.
func openReplay(code cluster.Code, rules rules, sc *script.Scenario) (*replay, error) {
	m := &monitor{rules: rules}
	session, err := cluster.Open(code, sc, sessionOptions(m.observe))
	if err != nil {
		return nil, err
	}
	return &replay{waiter: waiter{session, m}, scenario: sc}, nil
}

// see returns a view that is valid until the replay advances.
func (r *replay) see() *cluster.View {
	r.session.View(&r.view)
	return &r.view
}

// play advances the replay by d and runs the final checks. It returns the first failure that counts.
func (r *replay) play(d time.Duration) error {
	if err := r.advance(d); err != nil {
		return err
	}
	return r.monitor.checkFinal(r.session)
}

// firstViolation plays the whole scenario, and returns the first violation that counts, or nil.
func (r *replay) firstViolation() *violation { return violationOf(r.play(r.scenario.Config.For)) }

// timesOutAgain plays the scenario to its last action, then waits for timeout's goal with the same time limit. It
// reports whether the goal is missed again, and when.
func (r *replay) timesOutAgain(timeout *timeoutError) (at netsim.Time, ok bool) {
	start, end := netsim.Time(0), netsim.Time(r.scenario.Config.For)
	if steps := r.scenario.Steps; len(steps) > 0 {
		start = steps[len(steps)-1].At
	}
	if start.Add(timeout.within) > end || r.advance(start.Duration()) != nil {
		return 0, false
	}

	see := r.see
	for since := start; ; {
		now := r.session.Now()
		switch {
		case timeout.goal.unmet(r.session, see) == "":
			since = now.Add(pollInterval)
		case now >= r.deadline(since, timeout.within):
			return now, true
		}
		if now >= end || r.advance(min(pollInterval, end.Sub(now))) != nil {
			return 0, false
		}
	}
}
