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
	"raftarium/netsim/cluster/script"
)

// expectOnlyAWarning judges a failed run again with --warn for its rule, and then for all rules. The program doesn't
// know about --warn, so it needn't run again.
func expectOnlyAWarning(t *testing.T, failed *outcome) {
	t.Helper()
	want := failed.Failure.Finding.Rule
	for _, warn := range [][]string{{want}, judge.Tolerable()} {
		var o outcome
		o.Verdict, _ = judgeEachGroup(failed.runSpec, []*group{{events: failed.events}}, failed.reported, warn)

		warned := slices.ContainsFunc(o.Warnings, func(w tape.Finding) bool { return w.Rule == want && w.Text != "" })
		if !warned {
			t.Errorf("--warn %q: got the warnings %v, want one for the rule %q", warn, o.Warnings, want)
		}
		expect.Equal(t, fmt.Sprintf("--warn %q: the run is marked as warned", warn), o.Warned, true)
		if slices.Contains(warn, o.rule()) {
			t.Errorf("--warn %q: the run fails with the rule %q, want only a warning", warn, o.rule())
		}
	}
}

// printedCommand returns the arguments of the last command after a label, without "raftarium lab".
func printedCommand(t *testing.T, out, label string) []string {
	t.Helper()
	i := strings.LastIndex(out, label)
	if i < 0 {
		t.Fatalf("want a command after %q in:\n%s", label, out)
	}
	line, _, _ := strings.Cut(out[i+len(label):], "\n")
	_, args, _ := strings.Cut(line, " lab ")
	return strings.Fields(args)
}

func TestThePrintedCommandsGoPastAFindingAndOnToMoreSeeds(t *testing.T) {
	slow.Test(t, "builds a lab")
	t.Setenv("BUG", "always-truncate")
	given := []string{smallLab, "--test", "agreement", "--servers", "3", "--seed", "2", "--seeds", "2"}
	status, out := command(t, append(given, "--out", t.TempDir())...)
	if status != cli.StatusUnsafe {
		t.Fatalf("without --warn: got status %v, want 3 (unsafe):\n%s", namedStatus(status), out)
	}
	past := printedCommand(t, out, "\n  go past  ")
	if want := append(given, "--warn", "acknowledged-entries"); !slices.Equal(past, want) {
		t.Fatalf("got the \"go past\" arguments %q, want %q in:\n%s", past, want, out)
	}

	status, out = command(t, append(past, "--warn", "Leader Completeness,state-machine-safety,committed-entry-removed")...)
	expect.Equal(t, "the status with --warn", namedStatus(status), 0)
	expect.Contains(t, "the report with --warn", out, "warning: acknowledged entries", "only because of --warn")
	const more = " --test agreement --servers 3 --seed 2 --seeds 20 --warn acknowledged-entries,leader-completeness,state-machine-safety,committed-entry-removed\n"
	expect.Contains(t, "the report with --warn", out, more, "warning: "+judge.RemovedCommit)
	if strings.Contains(out, "no violation found: ") {
		t.Errorf("want no \"no violation found\" in a report that passes only because of --warn:\n%s", out)
	}
}

func TestMoreSeedsCommandAddsSeedsWithinTheLimit(t *testing.T) {
	for seeds, want := range map[int]string{1: "--seeds 20", 20: "--seeds 100", maxSeeds: "--seed 1000001 --seeds 1000000"} {
		r := &runner{Options: Options{Program: "raftarium", Seeds: make([]uint64, seeds), Time: defaultTime, Memory: defaultMemory}}
		r.Config.Seed = 1
		expect.Equal(t, fmt.Sprintf("the command after %d seeds", seeds), r.commands().moreSeedsCommand(), "raftarium lab "+want)
	}
}

func TestAReportSaysWhetherTheTestOfTheCourseFailed(t *testing.T) {
	for _, c := range []struct {
		bug, test, result, text string
		status                  int
	}{
		{"minority", "TestShards5A", coursePassed, "test     the lab's own test passed; only raftarium's checks failed", cli.StatusUnsafe},
		{"minority", "TestMessages5B", courseFailed, "test     the lab's own test failed too", cli.StatusUnsafe},
		{"", "TestMessages5B", courseFailed, "The test failed, but raftarium's checks found no violation.", cli.StatusCourseTest},
		{"panic", "TestShards5A", courseUnfinished, "test     the lab's own test didn't finish\n", cli.StatusUnsafe},
	} {
		r := small(t, c.bug, 1, c.test)
		r.CoursePackage = "counter"
		if got := expectReport(t, r, c.status, c.text).Tests[0].Failure.CourseTest; got != c.result {
			t.Errorf("bug %q: the result of the lab's own %s is %q, want %q", c.bug, c.test, got, c.result)
		}
	}
	o := outcome{reported: &job.Finding{Rule: job.Deadlock}}
	o.Failure = &judge.Failure{Finding: &job.Finding{Rule: judge.Acknowledged}}
	if _, text := o.courseResult(); !strings.HasSuffix(text, "a later finding: deadlock") {
		t.Errorf(`with a deadlock after the first finding, the lab's own test is described as %q, want "a later finding: deadlock" at the end`, text)
	}
}

func TestEachSetOfWarningsHasItsOwnFiles(t *testing.T) {
	name := func(warn ...string) string {
		return outputFolder{warn: warn}.fileName(runSpec{test: "backup", config: script.Config{Seed: 2}}, ".rec.txt")
	}
	if got, want := name(judge.CommitRule), "backup-2-warn-commit-rule.rec.txt"; got != want {
		t.Errorf("with --warn commit-rule: got the file name %s, want %s", got, want)
	}

	rules := judge.Tolerable()
	seen := map[string]bool{"backup-2.rec.txt": true}
	for from := range rules {
		for to := from; to < len(rules); to++ {
			got := name(rules[from : to+1]...)
			if seen[got] {
				t.Errorf("--warn %q: got the file name %s, want one that no other set of warnings has", rules[from:to+1], got)
			}
			if len(got) > 100 {
				t.Errorf("--warn %q: the file name %s has %d bytes, want at most 100", rules[from:to+1], got, len(got))
			}
			seen[got] = true
		}
	}
}
