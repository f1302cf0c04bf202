package lab

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// replay is a session that follows a scenario instead of a test. It shares no state with the run that it repeats.
type replay struct {
	waiter
	scenario *script.Scenario
	view     cluster.View // the result of see
}

// openReplay returns a replay that has not begun.
func openReplay(code cluster.Code, rules rules, sc *script.Scenario) (*replay, error) {
	m := &monitor{rules: rules}
	session, err := cluster.Open(code, sc, sessionOptions(m.observe))
	if err != nil {
		return nil, err
	}
	return &replay{waiter: waiter{session, m}, scenario: sc}, nil
}

// see returns a view of the replay. It is valid until the replay continues.
func (r *replay) see() *cluster.View {
	r.session.View(&r.view)
	return &r.view
}

// play plays the scenario for a duration, and ends the replay there. It returns the first failure that counts.
func (r *replay) play(d time.Duration) error {
	if err := r.advance(d); err != nil {
		return err
	}
	return r.monitor.checkFinal(r.session)
}

// firstViolation plays the whole scenario, and returns the first violation that counts, or nil.
func (r *replay) firstViolation() *violation { return violationOf(r.play(r.scenario.Config.For)) }

// stillLate plays the scenario, and waits after its last step with the time limit of l. It reports whether the
// goal of l is missed again, and when.
func (r *replay) stillLate(l *late) (at netsim.Time, ok bool) {
	start, end := netsim.Time(0), netsim.Time(r.scenario.Config.For)
	if steps := r.scenario.Steps; len(steps) > 0 {
		start = steps[len(steps)-1].At
	}
	if start.Add(l.within) > end || r.advance(start.Duration()) != nil {
		return 0, false
	}

	see := r.see
	for since := start; ; {
		now := r.session.Now()
		switch {
		case l.goal.instead(r.session, see) == "":
			since = now.Add(pollInterval)
		case now >= r.deadline(since, l.within):
			return now, true
		}
		if now >= end || r.advance(min(pollInterval, end.Sub(now))) != nil {
			return 0, false
		}
	}
}
