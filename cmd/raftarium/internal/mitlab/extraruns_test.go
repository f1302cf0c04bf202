package mitlab

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

func TestALateRequestExposesADuplicateTableThatKnowsOnlyTheLastOperation(t *testing.T) {
	r := smallService(t, "kvraft", "equal-only", 1)
	r.Extra = true

	report := expectReport(t, r, 0, "this isn't a clean pass")

	w := requireSeriousWarning(t, report, judge.ExactlyOnce)
	expect.Contains(t, "the warning", w.Text, `returned "[1][2][3][2]", not "[1][2][3]"`)
	expect.Contains(t, "the warning", w.Text, `". C1 had already moved on`, "Every earlier sequence number is a duplicate too")
	expect.Contains(t, "the evidence", strings.Join(w.Lines, "\n"), `C1's Append("k", "[3]") returns`)
	expectReplayFails(t, r, w, lateRequestRun)
}

func TestARetryOfTheLatestOperationGetsNoAdviceAboutEarlierNumbers(t *testing.T) {
	r := smallService(t, "kvraft", "handler-only", replaySeeds)
	r.Tests = []string{"retry"}

	text := requireFailure(t, r, judge.ExactlyOnce).Failure.Finding.Text

	if strings.Contains(text, "moved on") {
		t.Errorf("got the finding %q, want no claim that the clerk had moved on", text)
	}
}

func TestCorrectServicesIgnoreALateRequest(t *testing.T) {
	for _, c := range []struct{ pkg, variant string }{
		{"kvraft", ""}, {"kvraft", "no-op"}, {"kvraft", "numbered-tries"}, {"kvraft", "worker"}, {"kvraft", "no-timeout"}, {"kvraft1", ""},
	} {
		t.Run(c.pkg+" "+c.variant, func(t *testing.T) {
			r := smallService(t, c.pkg, c.variant, DefaultSeeds)
			r.Tests = []string{lateRequestRun}

			expect.Len(t, "warnings", requirePass(t, r).Warnings, 0)
		})
	}
}

func TestExtraRunsWorkWithAnySeedAndClusterSize(t *testing.T) {
	for _, servers := range []int{3, 4, 7} {
		t.Run(fmt.Sprint(servers, " servers"), func(t *testing.T) {
			r := small(t, "", 5, NamesOf(raftExtras())...)
			r.Config.Servers = servers

			expect.Len(t, "warnings", requirePass(t, r).Warnings, 0)
		})
	}
}

func TestWhateverStopsAnExtraRunIsOnlyAWarning(t *testing.T) {
	for bug, rule := range map[string]string{"panic": job.Panic, "deadlock": job.Deadlock, "exit": job.Exit} {
		t.Run(bug, func(t *testing.T) {
			s := newSearch(small(t, bug, 1, Names()...))

			if err := s.runExtras(t.Context()); err != nil {
				t.Fatalf("the extra runs end with the error %v, want none", err)
			}

			expect.Equal(t, "the exit status", s.report.Status, 0)
			expect.Contains(t, "the replay command", requireSeriousWarning(t, s.report, rule).Replay, "--test early-start")
		})
	}
}

func TestAnExtraRunThatHitsALimitIsNotJudged(t *testing.T) {
	r := small(t, "memory", 1, Names()...)
	r.Jobs = 1
	r.Memory = minMemory
	s := newSearch(r)

	if err := s.runExtras(t.Context()); err != nil {
		t.Fatalf("the extra runs end with the error %v, want none", err)
	}

	expect.Len(t, "warnings", s.report.Warnings, 0)
	expect.Contains(t, "the reasons for skipped checks", strings.Join(s.report.Reasons, "\n"), "the extra run early-start", "--test early-start")
}

func TestOnlyTheDefaultCommandHasExtraRuns(t *testing.T) {
	slow.Test(t, "builds a lab")
	for _, c := range []struct {
		args []string
		want bool
	}{
		{nil, true},
		{[]string{"--test", strings.Join(Names(), ",")}, false},
		{[]string{"--test", "election", "--steps", "1-2"}, false},
		{[]string{"--for", "1s"}, false},
		{[]string{"--run", "TestCount4A"}, false},
	} {
		status, out := command(t, append(c.args, smallLab, "--seed", "1")...)
		expect.Equal(t, fmt.Sprintf("lab %q: exit status", c.args), namedStatus(status), 0)
		expect.Equal(t, fmt.Sprintf("lab %q: the report lists extra runs", c.args), strings.Contains(out, "extra runs"), c.want)
	}
}
