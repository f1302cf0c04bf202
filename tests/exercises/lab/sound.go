package lab

import (
	"bytes"
	"fmt"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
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
	breaksRuns = "A machine must produce the same effects for the same events. Common mistakes: " +
		"ranging over a map (its order changes), reading a clock (time.Now), drawing random numbers, " +
		"starting goroutines, and package variables that machines share"
	breaksClones = "A clone must behave the same and share nothing that either will write. Common mistakes: " +
		"a slice or map that is copied by assignment (use slices.Clone and maps.Clone), a slice with spare capacity " +
		"to which both append (use slices.Clip), pointers, package variables, and fields that Clone forgets"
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

func sound(r *Run, trouble []string) error {
	var found verdict
	again, err := cluster.Open(watch(r.Code, &found), &script.Scenario{Config: r.Config()}, cluster.Options{Trace: -1, VerifyMessages: true})
	if err != nil {
		return err
	}
	// The second run has different garbage in memory and a different order of maps.
	var clone *cluster.Session
	// Clients with long pauses get more time for their first answer.
	steps := 3*len(trouble) + 6
	awaitsAnswer := func() bool {
		end := netsim.Time(max(time.Duration(steps)*step, r.pauseAllowance(2*soon)))
		return r.waitsForProgress && lacksAnswer(r) && r.Now() < r.driver().Postpone(end)
	}
	for i := 0; i < steps || awaitsAnswer(); i++ {
		if i%3 == 2 && i/3 < len(trouble) {
			_, err1 := r.Session.Do(trouble[i/3])
			_, err2 := again.Do(trouble[i/3])
			if (err1 == nil) != (err2 == nil) {
				return runsDiffer(r, again)
			}
			if clone != nil {
				if _, err3 := clone.Do(trouble[i/3]); (err1 == nil) != (err3 == nil) {
					return cloneDiffers(r)
				}
			}
		}
		if err := r.Wait(step); err != nil {
			return err
		}
		for end := r.Now(); again.Now() < end; {
			again.AdvanceTo(end)
		}
		if found.err != nil {
			return fmt.Errorf("by %v, %w", r.Now(), found.err)
		}
		if r.Digest() != again.Digest() || !bytes.Equal(r.AppendState(nil), again.AppendState(nil)) {
			return runsDiffer(r, again)
		}
		if clone != nil {
			before := r.AppendState(nil)
			for end := r.Now(); clone.Now() < end; {
				clone.AdvanceTo(end)
			}
			if !bytes.Equal(before, r.AppendState(nil)) {
				return unsound(ClonesPart, "what a clone did changed its original, by %v", r.Now())
			}
			if clone.Digest() != r.Digest() || !bytes.Equal(clone.AppendState(nil), before) {
				return cloneDiffers(r)
			}
		}
		if i%3 == 1 && !r.marked { // a server that restarts in a clone would print twice
			before := r.AppendState(nil)
			clone = r.Clone()
			if !bytes.Equal(clone.AppendState(nil), before) {
				return unsound(ClonesPart, "a clone made at %v differs from its original: AppendState returns different bytes", r.Now())
			}
			if !bytes.Equal(before, r.AppendState(nil)) {
				return unsound(RunsPart, "AppendState returns different bytes each time at %v, though nothing happened in between", r.Now())
			}
		}
	}
	if r.Stats().Elections == 0 {
		return fmt.Errorf("the runs cannot be compared: in %v no server started an election", r.Now())
	}
	if lacksAnswer(r) {
		return fmt.Errorf("the runs cannot be compared: in %v no client got an answer%s", r.Now(), r.driver().ExcessivePause())
	}
	return nil
}

// lacksAnswer reports whether the run has clients, of which none has completed an operation.
func lacksAnswer(r *Run) bool {
	st := r.Stats()
	return r.Config().Clients > 0 && st.Puts+st.Appends+st.Gets == 0
}

func runsDiffer(r *Run, again *cluster.Session) error {
	what := "do not do the same"
	if r.Digest() == again.Digest() {
		what = "say different things of their state (AppendState)"
	}
	return unsound(RunsPart, "two runs of the same seed %s by %v", what, r.Now())
}

func cloneDiffers(r *Run) error {
	return unsound(ClonesPart, "a clone and its original, given the same input, had done different things by %v", r.Now())
}
