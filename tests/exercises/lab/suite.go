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

// Course wraps the named test from package suite as an exercise test. It checks every property, including those that
// the exercise ignores.
func Course(points int, name, what string) Test {
	return Test{
		Name: name, What: what, Points: points, Seeds: 1,
		fromSuite: true,
		Play:      func(r *Run) error { return playSuiteTest(name, r.Code, r.Config().Seed, nil) },
	}
}

// playSuiteTest runs the named test from package suite. If opened is non-nil, it's called with the test's session.
func playSuiteTest(name string, code cluster.Code, seed uint64, opened func(*cluster.Session)) error {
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

	failed := &suiteFailure{Failure: f, session: session}
	if len(f.Violations) > 0 && f.Violations[0].Property == check.Progress {
		failed.cause = driver.NoEntryOfItsTerm(viewOf(session))
	}
	return failed
}

// suiteFailure is a failure in a [Course] test, which runs in its own session.
type suiteFailure struct {
	*suite.Failure
	session *cluster.Session
	cause   string // the likely cause of the first violation, or ""
}

// Error describes the failure, or the first violation if there is one.
func (f *suiteFailure) Error() string {
	if len(f.Violations) > 0 {
		text := (&violation{Violation: f.Violations[0]}).Error()
		return text + continuation(text, f.cause)
	}
	return fmt.Sprintf("at %v, %v", f.Scenario.Config.For.Round(time.Millisecond), f.Why)
}

// Unwrap returns the underlying suite failure.
func (f *suiteFailure) Unwrap() error { return f.Failure }
