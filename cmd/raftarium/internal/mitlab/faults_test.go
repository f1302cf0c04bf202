package mitlab

import (
	"fmt"
	"os"
	"path/filepath"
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
	"func() { r.deliver(out) })", `func() { if bug == "gated-sends" { go r.deliver(out) } else { r.deliver(out) } })`,
	"\tstop                         chan struct{}\n", "\tstop chan struct{}\n\tgate *struct{ turn sync.Mutex }\n",
	"\tr.firstBase = r.Base\n", "\tr.firstBase = r.Base\n\tr.gate = new(struct{ turn sync.Mutex })\n",
	`	if bug == "parallel-apply" {`, `	if bug == "gated-sends" {
		for _, m := range batch {
			r.gate.turn.Lock()
			out <- m
			r.gate.turn.Unlock()
		}
	} else if bug == "parallel-apply" {`,
	`if bug == "blocked-applier-under-lock" {`, `if bug == "blocked-applier-under-lock" || bug == "sends-under-lock" {`,

	"\tr.Log, r.Base, r.image = rest, index, image", `	if bug == "two-saves" {
		r.Log, r.Base = rest, index
		r.save()
	}
	if bug == "saves-twice" {
		r.save()
	}
	r.Log, r.Base, r.image = rest, index, image`,

	"func (r *Raft) Kill() {", `func (r *Raft) CondInstallSnapshot(_, _ int, _ []byte) bool { return bug != "refuses-snapshots" }

func (r *Raft) Kill() {`,
}

// plantLateGet lets a Get lower its clerk's number in the small service.
func plantLateGet(t *testing.T, dir string) {
	const before = "\tfor _, done := range s.waiters[m.CommandIndex] {"
	const plant = `if ok && c.Method == "Get" && bug == "late-get" { s.Sessions[c.Clerk] = c.Number }`
	text := string(must(os.ReadFile(filepath.Join(dir, "kvraft", "server.go"))))
	writeFiles(t, dir, "kvraft/server.go", strings.Replace(text, before, plant+"\n"+before, 1))
}

// countLateSnapshots counts the InstallSnapshots that arrive although the network had lost them.
func countLateSnapshots(events []tape.Event) (count int) {
	var sent []*tape.Message
	for _, e := range events {
		if e.Kind == tape.Send {
			sent = append(sent, e.Message)
		}
		if e.Kind == tape.Deliver && sent[e.N].RPC == tape.InstallSnapshot && sent[e.N].Latency == 0 {
			count++
		}
	}
	return count
}

// The subtests share one build.
func TestGeneralFaults(t *testing.T) {
	slow.Test(t, "builds a lab")
	pollQuickly(t)
	dir := edited(t, faultPlants...)
	plantLateGet(t, dir)
	built := variant(t, dir, "kvraft")
	planted := func(t *testing.T, bug string, seeds int, tests ...string) *runner {
		r := small(t, bug, seeds, tests...)
		r.Tree = built.Tree
		r.program = built.program
		r.setTarget(r.findTarget())
		return r
	}

	for _, c := range []struct{ bug, test, rule, evidence string }{
		{"late-get", "concurrent", judge.ExactlyOnce, `'s Get("k"), sent at `},
		{"gated-sends", "agreement", judge.ApplyOrder, "the test delays the service"},
		{"two-saves", snapshotTest, judge.StateMachineSafety, "crashes right after this save"},
		{"refuses-snapshots", snapshotTest, judge.ApplyOrder, "its CondInstallSnapshot returns false"},
	} {
		t.Run(c.bug+" fails with "+c.rule, func(t *testing.T) {
			r := planted(t, c.bug, DefaultSeeds, c.test)

			o := requireFailure(t, r, c.rule)

			expect.Contains(t, "the evidence", fmt.Sprint(o.Failure.Finding.Lines), c.evidence)
			expectPlayback(t, r, o)
		})
	}

	for _, c := range []struct{ design, test string }{
		{"sends-under-lock", "agreement"}, {"saves-twice", snapshotTest}, {"saves-twice", faultsTest},
	} {
		t.Run(c.design+" passes "+c.test, func(t *testing.T) {
			report := requirePass(t, planted(t, c.design, 2, c.test))

			expect.Len(t, "warnings", report.Warnings, 0)
			expect.Len(t, "unread fields", report.Unread, 0)
		})
	}

	for _, test := range []string{snapshotTest, faultsTest} {
		t.Run("lost snapshots still arrive in "+test, func(t *testing.T) {
			r := planted(t, "", 1, test)

			o := must(r.run(t.Context(), newSearch(r).spec(0, 1)))

			expect.Equal(t, "the broken rule", o.rule(), "")
			expect.Equal(t, "a lost snapshot arrives", countLateSnapshots(o.events) > 0, true)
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
