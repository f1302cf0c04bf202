//go:build !js || !viz

package course

import (
	"slices"

	checker "raftarium/netsim/cluster/check"
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/lab"
)

// causeFinder looks for the mistake behind a violated guarantee. "A heartbeat cleared the vote" tells a student more
// than "S7 voted twice, 900 events into the run", even if the test that says so belongs to a later step.
type causeFinder struct {
	steps *ladder.Ladder
	// firstFailure runs the named tests in step order, and returns the first failure or nil. names isn't empty.
	firstFailure func(names []string) (*lab.Result, error)
}

// find returns a failure that names a broken rule and may explain symptom, the exercise's first failure. It returns nil
// if the student should read symptom itself.
func (f causeFinder) find(symptom *lab.Result) (*lab.Result, error) {
	rung, hasStep := f.steps.Rung(symptom.Name)
	if !hasStep || rung.Origin != rung.Step || !breaksGuarantee(symptom) {
		return nil, nil
	}

	// A full cluster depends on all earlier exercises: for example, a double vote can cause a violation in a snapshot
	// test. An undirected failure there may just reflect unfinished work, such as a service that doesn't reply yet.
	if checks := f.steps.EarlierChecks(); len(checks) > 0 {
		earlier, err := f.firstFailure(checks)
		if err != nil || (earlier != nil && earlier.Directed) {
			return earlier, err
		}
	}
	// A stall usually means that its step is unfinished, and the hunt runs after all other tests have passed.
	if !showsOnlyDamage(symptom) || symptom.Name == lab.HuntName {
		return nil, nil
	}
	return f.findLater(rung)
}

// findLater searches the tests after symptom. It gives up at a step that the student hasn't written yet, because the
// tests of that step fail for lack of code.
func (f causeFinder) findLater(symptom ladder.Rung) (*lab.Result, error) {
	rest := f.ownTests(func(r ladder.Rung) bool { return r.Step.Number >= symptom.Step.Number })
	failed := []string{symptom.Test.Name}
	for {
		rest = rest[slices.Index(rest, failed[len(failed)-1])+1:]
		if len(rest) == 0 {
			return nil, nil
		}
		failure, err := f.firstFailure(rest)
		if err != nil || failure == nil || failure.Limit != "" {
			return nil, err
		}
		failed = append(failed, failure.Name)
		if showsOnlyDamage(failure) {
			continue
		}

		rung, _ := f.steps.Rung(failure.Name)
		isWritten, err := f.isWritten(rung.Step, symptom.Step, failed)
		if err != nil || !isWritten {
			return nil, err
		}
		if failure.Directed {
			return failure, nil
		}
	}
}

// isWritten reports whether the student has evidently written step: its first test passes, or the following step's
// checks do. Only the latter counts for the symptom's own step, which may show the damage on purpose, as the reason for
// its rule. failed names the tests that have failed so far.
func (f causeFinder) isWritten(step, symptomStep ladder.Step, failed []string) (bool, error) {
	tests := f.ownTests(func(r ladder.Rung) bool { return r.Step == step })
	if step != symptomStep && !slices.Contains(failed, tests[0]) {
		return true, nil
	}
	following := f.ownTests(func(r ladder.Rung) bool { return r.Step.Number == step.Number+1 && r.Test.Points == 0 })
	if len(following) == 0 {
		return false, nil
	}
	failure, err := f.firstFailure(following)
	return failure == nil, err
}

// ownTests returns the names of the exercise's own tests that match, except the hunt, which is slow and names no rule.
func (f causeFinder) ownTests(matches func(ladder.Rung) bool) (names []string) {
	for _, r := range f.steps.Rungs {
		if r.Origin == r.Step && r.Test.Name != lab.HuntName && matches(r) {
			names = append(names, r.Test.Name)
		}
	}
	return names
}

// breaksGuarantee reports whether res is a violation in a cluster that names no mistake.
func breaksGuarantee(res *lab.Result) bool {
	return res.Property != "" && res.Property != checker.Contract && !res.Directed
}

// showsOnlyDamage is like breaksGuarantee, but only for a violation of safety.
func showsOnlyDamage(res *lab.Result) bool {
	return breaksGuarantee(res) && res.Property != checker.Progress && res.Property != checker.ChangeEnds
}
