package address

import (
	"slices"
	"strings"

	"raftarium/internal/plaintext"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
)

// IsRun reports whether pasted text is meant as a scenario or a recording. A scenario that only sets up logs doesn't
// count, because it belongs in the log editor. One with a mistake counts if it begins like a scenario, so that the user
// gets the parser's error.
func IsRun(text string) bool {
	if recording.Is(text) {
		return true
	}
	if sc, err := script.Parse(strings.NewReader(text), ""); err == nil {
		return describesRun(sc)
	}
	if _, err := script.ReadLogs(text); err == nil {
		return false
	}
	sc, err := script.Parse(strings.NewReader(plaintext.FirstStatement(text)), "")
	return err == nil && describesRun(sc)
}

// describesRun reports whether sc has more than the log editor can hold.
func describesRun(sc *script.Scenario) bool {
	hasActions := (len(sc.Steps) > 0 && !IsQuestion(sc)) || len(sc.Futures) > 0
	hasOnlySettings := len(sc.Set) > 0 && sc.Config.Given.IsZero()
	return hasActions || hasOnlySettings || len(sc.Config.Without) > 0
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
