package lab

import (
	"errors"
	"fmt"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/exercises/internal/spy"
)

// Test is a requirement for the machines of an exercise.
type Test struct {
	Name    string // unique within the exercise: "one-leader"
	What    string // the requirement, as a sentence
	Section string // its place in the paper: "§5.2"
	Points  int
	// Seeds is the number of seeds for the test. 0 is [DefaultSeeds].
	Seeds int
	// Config changes the configuration. The default is three servers, no clients, and links with a
	// latency of 1 to 10 ms.
	Config func(*script.Config)
	// Ledger records the answers of the nodes to proposals, for [Run.Owed].
	Ledger bool
	// Machine is "server" or "client" if the test judges only that machine of a service. The test then
	// passes if it does so with a simple machine in place of the other one, or with both of the student's.
	// With "raft", it judges only the Raft below a service, so simple machines replace both.
	Machine string
	// Play performs the actions of the test and returns an error if a requirement is not met.
	// [Steps] makes it from a scenario without error handling.
	Play func(*Run) error

	// consecutive means that the test always has Seeds seeds in a row. [Options.Seeds] selects only the
	// first of them, so that a long list does not multiply an expensive test.
	consecutive bool
	// course means that the test is one of package suite, which opens its own session.
	course bool
}

// DefaultSeeds is the default number of seeds for a test.
const DefaultSeeds = 3

// Settings returns the [Test.Config] for header lines of a scenario, such as "loss 5%". It panics
// at an invalid line.
func Settings(lines ...string) func(*script.Config) {
	return func(c *script.Config) {
		for _, line := range lines {
			if _, err := script.ParseConfigLine(c, line); err != nil {
				panic(err)
			}
		}
	}
}

// perform runs a test on a seed, and returns the outcome that decides it. begin is called with each run before its
// first action. standin.go explains the second attempt.
func (t *Test) perform(e *Exercise, code cluster.Code, seed uint64, begin func(*Run)) *outcome {
	attempt := func(code cluster.Code) *outcome {
		r, err := newRun(e, t, code, seed)
		if err != nil {
			return &outcome{err: err}
		}
		begin(r)
		err = guarded(func() error { return t.Play(r) })
		if err == nil {
			err = r.End()
		}
		return &outcome{err: err, session: r.Session, monitor: &r.monitor, code: r.Code}
	}
	if t.Machine == "" {
		return attempt(code)
	}

	mixed, replaced := withStandIn(code, t.Machine)
	first := attempt(mixed)
	if _, probed := errors.AsType[*spy.Failure](first.err); first.err == nil || probed || first.session == nil {
		return first
	}
	own := attempt(code)
	if own.err == nil {
		return own
	}
	failsAlike := own.session != nil && own.failureKind() == first.failureKind()
	if failsAlike {
		return own
	}
	first.standIn = replaced
	return first
}

// guarded runs play and converts a panic to an error, because a student's machine may report
// nonsense that the test does not expect.
func guarded(play func() error) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("the test could not go on, because the machines report an impossible state: %v", p)
		}
	}()
	return play()
}

// recordTurns runs a test again that has failed outside a run, and returns the turns of the failing machine. It
// returns nil if the test does not fail in the same way.
func (t *Test) recordTurns(e *Exercise, code cluster.Code, seed uint64, first *spy.Failure) []spy.Turn {
	journal := new(spy.Journal)
	end := t.perform(e, code, seed, func(r *Run) {
		r.Code = journal.Around(r.Code)
		r.Tap.Journal = journal
	})
	again, ok := errors.AsType[*spy.Failure](end.err)
	if !ok || again.Mismatch() == nil || again.Mismatch().Mistake != first.Mismatch().Mistake {
		return nil
	}
	return journal.Turns()
}

// failed returns the result of a failed test.
func (t *Test) failed(seed uint64, reason string) Result {
	return Result{Name: t.Name, What: t.What, Section: t.Section, Of: t.Points, Reason: reason, Seed: seed}
}

// passed returns the result of a test that passed.
func (t *Test) passed() Result {
	return Result{Name: t.Name, What: t.What, Section: t.Section, Points: t.Points, Of: t.Points, Passed: true}
}
