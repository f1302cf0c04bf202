package run

import (
	"raftarium/internal/format/failedtest"
)

// explainMode selects what --explain prints. In every mode except explainNothing, the report includes the violations'
// causes.
type explainMode int

const (
	explainNothing    explainMode = iota
	explainRun                    // narrate the run as it plays
	explainAbout                  // explain the subject that --about names
	explainFailedTest             // replace the report with the events leading to a test failure
)

// chooseExplainMode picks the mode for a run. test is the test failure that the run reproduces, or nil.
func chooseExplainMode(o runOptions, until breakpoint, test *failedtest.Failure) explainMode {
	switch {
	case !o.explain:
		return explainNothing
	case len(o.about) > 0:
		return explainAbout
	case test != nil && !o.json && until.kind == noBreakpoint:
		return explainFailedTest
	}
	return explainRun
}
