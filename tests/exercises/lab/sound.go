package lab

import (
	"bytes"
	"fmt"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/internal/driver"
)

// Unsound reports that a machine is not deterministic, or that its Clone is wrong.
type Unsound struct {
	text string
	// kind is the symptom. It determines which causes are likely.
	kind Symptom
}

// Symptom is an observed effect of an unsound machine.
type Symptom int

const (
	RunsPart   Symptom = iota // two equal runs differ
	ClonesPart                // a clone behaves differently from its original, or affects it
	StateHides                // AppendState omits a part of the state
)

// Error describes the difference and its usual causes.
func (u *Unsound) Error() string { return u.text }

// unsound returns the error for a symptom, followed by its usual causes.
func unsound(kind Symptom, format string, args ...any) error {
	text := fmt.Sprintf(format, args...)
	switch kind {
	case ClonesPart:
		text += ". " + breaksClones
	case RunsPart:
		text += ". " + breaksRuns
	}
	return &Unsound{text: text, kind: kind}
}

// Explanations of the usual causes, for students.
const (
	breaksRuns = "A machine must produce the same effects for the same events. So its effects depend on nothing else: " +
		"not on the order of a map, a clock (time.Now), random numbers, goroutines or package variables"
	breaksClones = "A clone must behave the same and share nothing that either will write. So Clone copies each field, " +
		"with slices.Clone or maps.Clone if a step writes to its elements, and with slices.Clip if a step appends to it. " +
		"All machines share package variables, so these must not change"
)

// Sound returns the test of the machine contract. Two runs with the same seed must be equal. A
// clone in the middle of a run must continue in the same way, and must not affect the original.
// trouble contains action lines, which are performed at intervals of 300 ms.
func Sound(points int, config func(*script.Config), trouble ...string) Test {
	return Test{
		Name: "deterministic", Points: points, Config: config,
		What: "two runs of a seed are the same, and so is a clone's; messages stay as they were sent",
		Play: func(r *Run) error { return sound(r, trouble) },
	}
}

// step is the virtual time between two comparisons of the runs.
const step = 100 * time.Millisecond

// stepsPerAction is the length of a round of the test. A round makes a new clone after its second step, and
// performs an action before its third.
const stepsPerAction = 3

// twinRuns is a run with two others that must stay equal to it.
type twinRuns struct {
	run *Run
	// again is a second run of the seed. It has different garbage in memory, and a different order of maps.
	again *cluster.Session
	found verdict          // of the watched machines of again
	clone *cluster.Session // of run, or nil before the first one
}

func sound(r *Run, trouble []string) error {
	t := &twinRuns{run: r}
	options := cluster.Options{Trace: -1, VerifyMessages: true}
	var err error
	if t.again, err = cluster.Open(watch(r.Code, &t.found), &script.Scenario{Config: r.Config()}, options); err != nil {
		return err
	}

	steps := stepsPerAction * (len(trouble) + 2)
	for i := 0; i < steps || t.awaitsAnswer(steps); i++ {
		if err := t.performStep(i, trouble); err != nil {
			return err
		}
	}

	if r.Stats().Elections == 0 {
		return fmt.Errorf("the runs cannot be compared: in %v no server started an election", r.Now())
	}
	if lacksAnswer(r.Session) {
		return fmt.Errorf("the runs cannot be compared: in %v no client got an answer%s", r.Now(), driver.Run{Session: r.Session}.ExcessivePause())
	}
	return nil
}

// performStep performs the step with a number, from 0, in all runs.
func (t *twinRuns) performStep(number int, trouble []string) error {
	round, phase := number/stepsPerAction, number%stepsPerAction
	if phase == 2 && round < len(trouble) {
		if err := t.do(trouble[round]); err != nil {
			return err
		}
	}

	if err := t.run.Wait(step); err != nil {
		return err
	}
	if err := t.advanceSecondRun(); err != nil {
		return err
	}
	if err := t.advanceClone(); err != nil {
		return err
	}

	if phase == 1 && !t.run.collectsPrints { // a server that restarts in a clone would print twice
		return t.renewClone()
	}
	return nil
}

// do performs an action in all runs. The action may be impossible, but then it must be so in all of them.
func (t *twinRuns) do(action string) error {
	succeeds := func(s *cluster.Session) bool {
		_, err := s.Do(action)
		return err == nil
	}
	succeeded := succeeds(t.run.Session)
	if succeeds(t.again) != succeeded {
		return t.runsDiffer()
	}
	if t.clone != nil && succeeds(t.clone) != succeeded {
		return t.cloneDiffers()
	}
	return nil
}

// advanceSecondRun lets the second run catch up with the first one, and compares them.
func (t *twinRuns) advanceSecondRun() error {
	r := t.run
	catchUp(t.again, r.Now())
	if t.found.err != nil {
		return fmt.Errorf("by %v, %w", r.Now(), t.found.err)
	}
	if r.Digest() != t.again.Digest() || !bytes.Equal(r.AppendState(nil), t.again.AppendState(nil)) {
		return t.runsDiffer()
	}
	return nil
}

// advanceClone lets the clone, if there is one, catch up with its original, and compares them.
func (t *twinRuns) advanceClone() error {
	if t.clone == nil {
		return nil
	}
	r := t.run
	before := r.AppendState(nil)
	catchUp(t.clone, r.Now())
	if !bytes.Equal(before, r.AppendState(nil)) {
		return unsound(ClonesPart, "what a clone did changed its original, by %v", r.Now())
	}
	if t.clone.Digest() != r.Digest() || !bytes.Equal(t.clone.AppendState(nil), before) {
		return t.cloneDiffers()
	}
	return nil
}

func (t *twinRuns) renewClone() error {
	r := t.run
	before := r.AppendState(nil)
	t.clone = r.Clone()
	if !bytes.Equal(t.clone.AppendState(nil), before) {
		return unsound(ClonesPart, "a clone made at %v differs from its original: AppendState returns different bytes", r.Now())
	}
	if !bytes.Equal(before, r.AppendState(nil)) {
		return unsound(RunsPart, "AppendState returns different bytes each time at %v, though nothing happened in between", r.Now())
	}
	return nil
}

// catchUp advances a session to a time. AdvanceTo alone would stop at each violation.
func catchUp(s *cluster.Session, end netsim.Time) {
	for s.Now() < end {
		s.AdvanceTo(end)
	}
}

// awaitsAnswer reports whether the test goes on beyond its planned number of steps. Clients with long pauses get
// more time for their first answer.
func (t *twinRuns) awaitsAnswer(steps int) bool {
	r := t.run
	rules := r.monitor.rules
	end := netsim.Time(max(time.Duration(steps)*step, rules.pauseAllowance(r.Session, 2*soon)))
	return rules.waitsForProgress && lacksAnswer(r.Session) && r.Now() < driver.Run{Session: r.Session}.Postpone(end)
}

// lacksAnswer reports whether the run has clients, of which none has completed an operation.
func lacksAnswer(s *cluster.Session) bool {
	st := s.Stats()
	return s.Config().Clients > 0 && st.Puts+st.Appends+st.Gets == 0
}

func (t *twinRuns) runsDiffer() error {
	what := "do not do the same"
	if t.run.Digest() == t.again.Digest() {
		what = "say different things of their state (AppendState)"
	}
	return unsound(RunsPart, "two runs of the same seed %s by %v", what, t.run.Now())
}

func (t *twinRuns) cloneDiffers() error {
	return unsound(ClonesPart, "a clone and its original, given the same input, had done different things by %v", t.run.Now())
}
