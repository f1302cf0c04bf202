package lab

import (
	"errors"
	"fmt"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/tests/internal/driver"
	"raftarium/tests/suite"
)

// Course returns a test of the well-known course from package suite. It checks all properties, even
// those that the exercise does not check.
func Course(points int, name, what string) Test {
	return Test{
		Name: name, What: what, Points: points, Seeds: 1,
		course: true,
		Play:   func(r *Run) error { return playCourse(name, r.Code, r.Config().Seed, nil) },
	}
}

// playCourse runs a test of package suite. opened receives its session, and may be nil.
func playCourse(name string, code cluster.Code, seed uint64, opened func(*cluster.Session)) error {
	t, ok := suite.Named(name)
	if !ok {
		return fmt.Errorf("package suite has no test %s", name)
	}
	var session *cluster.Session
	t.Opened = func(s *cluster.Session) {
		session = s
		if opened != nil {
			opened(s)
		}
	}
	_, err := t.Run(code, seed)
	f, ok := errors.AsType[*suite.Failure](err)
	if !ok {
		return err
	}

	failed := &courseFailure{Failure: f, session: session}
	if len(f.Violations) > 0 && f.Violations[0].Property == check.Progress {
		failed.cause = driver.NoEntryOfItsTerm(viewOf(session))
	}
	return failed
}

// courseFailure is a failure that has its own run.
type courseFailure struct {
	*suite.Failure
	session *cluster.Session
	cause   string // the likely cause of the first violation, or ""
}

// Error describes the failure, or the first violation if there is one.
func (f *courseFailure) Error() string {
	if len(f.Violations) > 0 {
		text := (&violation{Violation: f.Violations[0]}).Error()
		return text + next(text, f.cause)
	}
	return fmt.Sprintf("at %v, %v", f.Scenario.Config.For.Round(time.Millisecond), f.Why)
}

// Unwrap returns the failure of the suite.
func (f *courseFailure) Unwrap() error { return f.Failure }
