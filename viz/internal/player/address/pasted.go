package address

import (
	"strings"

	"raftarium/internal/plaintext"
	"raftarium/internal/teach/exam"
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
	sc, err := script.Parse(strings.NewReader(plaintext.FirstStatement(text)), "")
	return err == nil && describesRun(sc)
}

// describesRun reports whether sc has more than the question editor can hold.
func describesRun(sc *script.Scenario) bool {
	hasOnlySettings := len(sc.Set) > 0 && sc.Config.Given.IsZero()
	return hasOnlySettings || exam.HasActions(sc)
}
