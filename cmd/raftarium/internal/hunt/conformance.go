package hunt

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/internal/conformance"
	"raftarium/internal/failure"
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
)

// Before its first seed, a hunt runs the conformance tests on the machines that the user replaced. They name a mistaken
// step, where a hunt can only show the damage. A failed test fails the hunt, even if no seed does.

// conformanceLimit is a variable for our tests, which are much slower with the race detector.
var conformanceLimit = conformance.HuntLimit

// testResult is the result of one conformance test.
type testResult struct {
	Name    string              `json:"name"`
	Outcome conformance.Outcome `json:"outcome"`
	Status  int                 `json:"status,omitempty"` // the exit status of a failure
	Text    string              `json:"text"`
	Details []string            `json:"details,omitempty"`
}

// runConformanceTests returns nil if code has only raftarium's own machines. Call it while nothing else is running,
// because its time limit counts the whole process.
func runConformanceTests(ctx context.Context, code cluster.Code) (results []testResult) {
	own := findings.OwnMachines(code)
	canAbandonALoop := runtime.GOOS != "js" // WebAssembly doesn't preempt goroutines
	if own == (conformance.Machines{}) || !canAbandonALoop {
		return nil
	}
	for _, r := range conformance.Check(ctx, code, own, conformanceLimit) {
		results = append(results, testResult{Name: r.Test, Outcome: r.Outcome, Status: statusForTest(r), Text: r.Summary, Details: r.Details})
	}
	return results
}

func statusForTest(r conformance.Result) int {
	if r.Outcome != conformance.Failed {
		return cli.StatusOK
	}
	return findings.StatusForProperty(r.Property)
}

// outcomeRanks orders the outcomes for a merge. All shards run the same tests, but a slow one may not have finished
// them, and code that isn't deterministic may fail in only some.
var outcomeRanks = map[conformance.Outcome]int{conformance.NotChecked: 1, conformance.Passed: 2, conformance.Failed: 3}

// mergeTests adds another shard's results to list, which holds each test at most once.
func mergeTests(list, more []testResult) []testResult {
	for _, r := range more {
		i := slices.IndexFunc(list, func(old testResult) bool { return old.Name == r.Name })
		if i < 0 {
			list = append(list, r)
		} else if outcomeRanks[r.Outcome] > outcomeRanks[list[i].Outcome] {
			list[i] = r
		}
	}
	return list
}

// formatTests returns a line for each reason that left tests unchecked, and a report for each failure. Tests that
// passed add nothing.
func formatTests(list []testResult, style failure.Style) string {
	var reasons []string
	unchecked := map[string][]string{} // maps reasons to the tests' names
	for _, r := range list {
		if r.Outcome != conformance.NotChecked {
			continue
		}
		if unchecked[r.Text] == nil {
			reasons = append(reasons, r.Text)
		}
		unchecked[r.Text] = append(unchecked[r.Text], r.Name)
	}

	var b strings.Builder
	for _, reason := range reasons {
		b.WriteString(style.Paragraph("not checked: ", words.List(unchecked[reason])+": "+reason))
	}
	for _, r := range list {
		if r.Outcome != conformance.Failed {
			continue
		}
		b.WriteString(style.Paragraph("failed: ", fmt.Sprintf("%s (%s)", r.Text, r.Name)))
		for _, line := range r.Details {
			b.WriteString(strings.TrimRight("  "+line, " ") + "\n")
		}
		b.WriteString("\n")
	}
	return failure.Sanitize(b.String())
}
