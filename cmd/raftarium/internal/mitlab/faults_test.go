package mitlab

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/recording/tape"
)

// faultPlants has the edits that add this file's mistakes and designs to the small Raft.
var faultPlants = []string{
	"func (r *Raft) Kill() {", `func (r *Raft) CondInstallSnapshot(_, _ int, _ []byte) bool { return bug != "refuses-snapshots" }

func (r *Raft) Kill() {`,
}

// The subtests share one build.
func TestGeneralFaults(t *testing.T) {
	slow.Test(t, "builds a lab")
	dir := edited(t, faultPlants...)
	built := variant(t, dir, "kvraft")
	planted := func(t *testing.T, bug string, seeds int, tests ...string) *runner {
		r := small(t, bug, seeds, tests...)
		r.Tree = built.Tree
		r.program = built.program
		r.setTarget(r.findTarget())
		return r
	}

	for _, c := range []struct{ bug, test, rule, evidence string }{
		{"refuses-snapshots", snapshotTest, judge.ApplyOrder, "its CondInstallSnapshot returns false"},
	} {
		t.Run(c.bug+" fails with "+c.rule, func(t *testing.T) {
			r := planted(t, c.bug, DefaultSeeds, c.test)

			o := requireFailure(t, r, c.rule)

			expect.Contains(t, "the evidence", fmt.Sprint(o.Failure.Finding.Lines), c.evidence)
			expectPlayback(t, r, o)
		})
	}

	t.Run("a leftover CondInstallSnapshot isn't called", func(t *testing.T) {
		r := planted(t, "refuses-snapshots", 1, "snapshot-term")
		requireFailure(t, r, judge.ApplyOrder)

		r.skipsCondInstall = true

		requirePass(t, r)
	})

	t.Run("a failure doesn't point at another test's warning", func(t *testing.T) {
		s, failed := searched(t, planted(t, "minority", 1, "agreement"))
		failed.keptSteps = allStepNumbers(failed.runSpec) // skips the reduction
		s.addWarning(&outcome{runSpec: runSpec{test: "backup"}}, tape.Finding{Rule: judge.HighMatch})

		must(0, s.conclude(t.Context()))

		expect.Equal(t, "the broken rule", failed.rule(), judge.CommitRule)
		expect.Len(t, "suspect warnings", s.report.Tests[0].Failure.Suspects, 0)
	})

	t.Run("a deadlock begins with the send that holds the lock", func(t *testing.T) {
		o := requireFailure(t, planted(t, "blocked-applier-under-lock", 1, "basic"), job.Deadlock)

		lines := slices.DeleteFunc(o.Failure.Finding.Lines, func(l job.Line) bool { return l.Kind == job.Fact })
		expect.Contains(t, "the first line after the operation's events", lines[0].String(), "sending on a channel", "(deliver)")
	})

	t.Run("--all prints a finding once", func(t *testing.T) {
		r := planted(t, "panic", 1, "election", "agreement")
		r.All = true

		report := expectReport(t, r, cli.StatusUnsafe, "also in  agreement")

		expect.Equal(t, "the printed failures", strings.Count(plainText(t, report), "\nFAILED "), 1)
		expect.Equal(t, "the last test's failure is in the JSON report", report.Tests[1].Failure != nil, true)
	})
}

func TestASuspectWarningShowsTheRunOfItsFailure(t *testing.T) {
	warningIn := func(run string) Warning { return Warning{Finding: tape.Finding{Rule: judge.HighMatch}, Open: run} }
	failureAt := func(line int, run string) *Failure {
		finding := &job.Finding{Rule: judge.CommitRule, Lines: []job.Line{{Site: job.Site{{File: "raft.go", Line: line}}}}}
		return &Failure{Finding: *finding.Format(), finding: finding, suspects: []Warning{warningIn(run)}}
	}
	r := &Report{Tests: []TestReport{{Name: "a"}, {Name: "b"}, {Name: "c"}}, Warnings: []Warning{warningIn("a passing run")}}

	r.setFailure(0, failureAt(10, "a"))
	r.setFailure(1, failureAt(20, "b"))
	r.setFailure(2, failureAt(10, "c"))

	var runs []string
	for _, w := range r.Warnings {
		runs = append(runs, w.Open)
	}
	expect.DeepEqual(t, "the runs of the warnings", runs, []string{"a", "b"})
	expect.DeepEqual(t, "the other tests with a's finding", r.Tests[0].Failure.sameIn, []string{"c"})
	expect.Len(t, "the other tests with b's finding", r.Tests[1].Failure.sameIn, 0)
}

func TestOneUnjudgedHistoryKeepsLinearizabilityOutOfAPass(t *testing.T) {
	r := &Report{
		Layers:   []string{judge.RaftLayer, judge.ServiceLayer},
		Judged:   append(judge.Properties(), judge.Linearizability, judge.ExactlyOnce),
		Warnings: []Warning{{Finding: tape.Finding{Rule: judge.HistoryNotJudged}}},
	}

	r.Judged, r.NotJudged = r.splitProperties()

	expect.Contains(t, "the report", plainText(t, r), allJudged+"\n", "not judged: linearizability, exactly once (in at least one run, too many")
}
