package address

import (
	"slices"
	"strings"

	"raftarium/internal/plaintext"
	"raftarium/internal/teach/textkind"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
)

// IsRun reports whether pasted text is meant as a scenario or a recording. A scenario that only sets up logs doesn't
// count, because it belongs in the question editor. One with a mistake counts if it begins like a scenario, so that the user
// gets the parser's error.
func IsRun(text string) bool {
	if recording.Is(text) {
		return true
	}
	if sc, err := script.Parse(strings.NewReader(text), ""); err == nil {
		return describesRun(sc)
	}
	if textkind.Of(text) == textkind.Logs {
		return false
	}
	sc, err := script.Parse(strings.NewReader(plaintext.FirstStatement(text)), "")
	return err == nil && describesRun(sc)
}

// describesRun reports whether sc has more than the question editor can hold.
func describesRun(sc *script.Scenario) bool {
	hasOnlySettings := len(sc.Set) > 0 && sc.Config.Given.IsZero()
	return hasOnlySettings || HasActions(sc)
}

// HasActions reports whether sc does anything that a question can't state, or switches a rule off.
func HasActions(sc *script.Scenario) bool {
	return (len(sc.Steps) > 0 && !IsQuestion(sc)) || len(sc.Futures) > 0 || len(sc.Config.Without) > 0
}

// IsQuestion reports whether sc has initial logs, and no steps apart from crashes and a partition at 0s. Those steps
// state an exam question's premises.
func IsQuestion(sc *script.Scenario) bool {
	isOtherStep := func(step script.Step) bool {
		crash, _ := step.Action.(script.Crash)
		_, isPartition := step.Action.(script.Partition)
		isFault := len(crash.Servers.IDs) > 0 || isPartition
		return step.At != 0 || !isFault
	}
	return !sc.Config.Given.IsZero() && !slices.ContainsFunc(sc.Steps, isOtherStep)
}
