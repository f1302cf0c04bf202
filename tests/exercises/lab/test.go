package lab

import (
	"errors"
	"fmt"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/exercises/internal/spy"
)

// Test checks one of an exercise's requirements.
type Test struct {
	Name    string // unique within the exercise: "one-leader"
	What    string // the requirement, as a sentence
	Section string // section of the paper, such as "§5.2"
	Points  int
	// Seeds is the number of seeds to run. 0 means [DefaultSeeds].
	Seeds int
	// Config changes the configuration. The default is three servers, no clients, and links with a
	// latency of 1 to 10 ms.
	Config func(*script.Config)
	// Ledger enables tracking of the nodes' answers to proposals, for [Run.Owed].
	Ledger bool
	// Machine is "server" or "client" to test only that half of a service. It's then enough to pass with either a
	// simple stand-in or the student's own code as the other half. "raft" tests only the underlying Raft, with
	// stand-ins for both halves.
	Machine string
	// Advisory marks a check that `next` runs, but that doesn't affect the credit for its step.
	Advisory bool
	// Play runs the test and returns an error if it fails. Use [Steps] to write it without error handling.
	Play func(*Run) error

	// consecutive makes the test always use Seeds consecutive seeds. [Options.Seeds] only picks the first, so that a
	// long list doesn't multiply the cost of an expensive test.
	consecutive bool
	// fromSuite marks a test from package suite, which opens its own session.
	fromSuite bool
}

// DefaultSeeds is the default number of seeds for a test.
const DefaultSeeds = 3

// Settings returns a [Test.Config] that applies scenario header lines, such as "loss 5%". That function panics on an
// invalid line.
func Settings(lines ...string) func(*script.Config) {
	return func(c *script.Config) {
		for _, line := range lines {
			if _, err := script.ParseConfigLine(c, line); err != nil {
				panic(err)
			}
		}
	}
}

// perform runs t on one seed and returns the deciding outcome. It may make a second attempt (see standin.go), and calls
// begin before each attempt's first action.
func (t *Test) perform(e *Exercise, code cluster.Code, seed uint64, begin func(*Run)) *outcome {
	attempt := func(code cluster.Code) *outcome {
		r, err := newRun(e, t, code, seed)
		if err != nil {
			return &outcome{err: err}
		}
		begin(r)
		err = catchPanic(func() error { return t.Play(r) })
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

// catchPanic calls play and turns a panic into an error, because a student's machine may report nonsense that the test
// doesn't expect.
func catchPanic(play func() error) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("the test could not continue, probably because your code reported an impossible state: %v", p)
		}
	}()
	return play()
}

// recordTurns reruns a test whose probe failed, and returns the failing machine's turns. It returns nil if the failure
// doesn't reproduce.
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

func (t *Test) failed(seed uint64, reason string) Result {
	return Result{Name: t.Name, What: t.What, Section: t.Section, Of: t.Points, Reason: reason, Seed: seed}
}

func (t *Test) passed() Result {
	return Result{Name: t.Name, What: t.What, Section: t.Section, Points: t.Points, Of: t.Points, Passed: true}
}
