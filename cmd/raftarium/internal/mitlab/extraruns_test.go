package mitlab

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/testutil/expect"
)

func TestALateRequestExposesADuplicateTableThatKnowsOnlyTheLastOperation(t *testing.T) {
	r := smallService(t, "kvraft", "equal-only", DefaultSeeds)
	r.Tests = []string{"concurrent"}

	o := requireFailure(t, r, judge.ExactlyOnce)

	f := o.Failure.Finding.Format()
	expect.Contains(t, "the finding", f.Text, "took effect twice", "had already moved on", "with <= instead of ==", "If it uses random IDs")
	expectPlayback(t, r, o)
}

func TestAnOldTryExposesAnApplierThatKnowsOnlyTheLastOperation(t *testing.T) {
	r := smallService(t, "kvraft", "equal-at-apply", 1)
	r.Tests = []string{"lost-reply"}

	o := requireFailure(t, r, judge.ExactlyOnce)

	expect.Equal(t, "the failed run", o.test, "old-try")
	expect.Contains(t, "the finding", o.Failure.Finding.Text, `returned "[1][2][3][2]", not "[1][2][3]"`, "When a server applies an entry")
	expectPlayback(t, r, o)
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
			r.Tests = []string{"late-request", "old-try"}

			expect.Len(t, "warnings", requirePass(t, r).Warnings, 0)
		})
	}
}

func TestExtraRunsWorkWithAnySeedAndClusterSize(t *testing.T) {
	for _, servers := range []int{3, 4, 7} {
		t.Run(fmt.Sprint(servers, " servers"), func(t *testing.T) {
			r := small(t, "", 5, NamesOf(extrasAfter(Names()...))...)
			r.Config.Servers = servers

			expect.Len(t, "warnings", requirePass(t, r).Warnings, 0)
		})
	}
}

func TestEachExtraRunFollowsOneGradedTest(t *testing.T) {
	graded := append(Names(), NamesOf(ServiceSuite())...)

	expect.Len(t, "graded tests", graded, 16)
	expect.Len(t, "extra runs after them", extrasAfter(graded...), len(extraRuns()))
}

func TestExtraRunsFollowTheirTestWithoutCountingAsRuns(t *testing.T) {
	report := requirePass(t, small(t, "", 2, "agreement", snapshotTest))

	expect.DeepEqual(t, "the extra runs", report.ExtraRuns, []string{"empty-log", "snapshot-term", "early-snapshot"})
	expect.Equal(t, "the runs of snapshots with two seeds", report.Tests[1].Runs, 2)
}
