package mitlab

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/testutil/expect"
)

// habits has edits of the small lab that keep the numbers of its lines. The first three are harmless, and BUG selects
// one of the others.
var habits = []string{
	// save copies the state into another struct, and each AppendEntries calls it.
	"var b bytes.Buffer\n", "var b bytes.Buffer; var page durable; page.Term, page.VotedFor, page.Log = r.Term, r.VotedFor, r.Log\n",
	`len(u.Entries) > 0 && bug != "unsaved-log"`, "true",
	// Vote assigns the term a second time.
	"if current && free &&", "r.Term = a.Term; if current && free &&",

	"known := ", `if bug == "keeps-role" && b.Term > r.Term && b.LastIndex < r.last() { r.Term, r.VotedFor = b.Term, noVote; r.save() }; known := `,
	"r.role = term, noVote,", `r.role = term, map[bool]int{false: noVote, true: r.VotedFor}[bug == "keeps-vote"],`,
	"var a Answer\n\tif bug == \"race\"", "var a Answer; if bug == \"no-entries\" { u.Entries = nil }\n\tif bug == \"race\"",
}

// positionOf returns the place of a text in a file of a lab, such as "raft/raft.go:12".
func positionOf(t *testing.T, dir, file, text string) string {
	t.Helper()
	before, _, found := strings.Cut(string(must(os.ReadFile(filepath.Join(dir, file)))), text)
	if !found {
		t.Fatalf("setup: %s has no %q, whose line this test needs", file, text)
	}
	return fmt.Sprintf("%s:%d", file, strings.Count(before, "\n")+1)
}

func TestAReportBlamesTheFaultyLineNotALineThatCopiesState(t *testing.T) {
	dir := edited(t, habits...)
	r := variant(t, dir, "raft")
	at := func(file, text string) string { return positionOf(t, dir, "raft/"+file, text) }
	const unsent = "no request carried any of them"

	for _, c := range []struct {
		bug, test      string
		want, unwanted string
	}{
		{"always-truncate", "agreement", at("replication.go", "blame: always-truncate"), "(save)"},
		{"clears-vote", "persistence", "its term stays the same: " + at("replication.go", "blame: clears-vote"), "(save)"},
		{"keeps-role", snapshotTest, "but stays leader: " + at("election.go", "keeps-role"), "the last vote"},
		{"no-entries", "agreement", unsent, "vote requests in a row"},
		{"no-commit", "agreement", "no new command reached", unsent},
		{"keeps-vote", "election", "'s votedFor is ", unsent},
	} {
		t.Run(c.bug, func(t *testing.T) {
			t.Setenv("BUG", c.bug)
			r.Tests = []string{c.test}
			s, failed := searched(t, r)
			got := fmt.Sprint(s.report.Warnings)
			if failed != nil {
				got += fmt.Sprint(failed.Failure.Finding.Format())
			}
			expect.Contains(t, "the report of the test "+c.test, got, c.want)
			if strings.Contains(got, c.unwanted) {
				t.Errorf("want no %q, which isn't the cause, in the report:\n%s", c.unwanted, got)
			}
		})
	}
}

func TestARunThatWarnCannotContinueIsNotShownAsPassed(t *testing.T) {
	for _, c := range []struct {
		bug, test, rule string
		status          int
		unchecked       string
	}{
		{"erased-snapshot", snapshotTest, judge.StateMachineSafety, cli.StatusUnsafe, ` steps in the test "snapshots", which check persistence`},
		{"no-election", "election", job.Progress, cli.StatusNoProgress, ` steps in the test "election", which check progress`},
		{"panic", "election", job.Panic, cli.StatusUnsafe, "not checked: the last "},
	} {
		t.Run(c.bug, func(t *testing.T) {
			r := small(t, c.bug, 1, c.test)
			failed := expectReport(t, r, c.status)
			if text := plainText(t, failed); strings.Contains(text, "--warn") {
				t.Errorf("want no advice to use --warn, because the run can't continue, got:\n%s", text)
			}
			expect.Equal(t, "the JSON report has a command with --warn", failed.Tests[0].Failure.Warn != "", true)

			r.Warn = []string{c.rule}
			warned := expectReport(t, r, statusNotJudged, c.test+"  ENDED EARLY  in 1 of 1 run\n", c.unchecked, "can't continue after this finding: "+c.rule)
			text := plainText(t, warned)
			for _, unwanted := range []string{"passed", "more seeds"} {
				if strings.Contains(text, unwanted) {
					t.Errorf("with --warn: want no %q for a run that ended early, got:\n%s", unwanted, text)
				}
			}
			expect.Equal(t, "with --warn: the test's result in the JSON report", warned.Tests[0].Result, Passed)
			expect.Equal(t, "with --warn: runs with a warning", warned.Tests[0].Warned, 1)
			expect.Equal(t, "with --warn: the JSON report suggests more seeds", warned.MoreSeeds != "", true)
		})
	}
}

func TestAnEarlyEndDescribesTheRunThatGotFurthest(t *testing.T) {
	planned := []job.Step{{Op: job.Elect}, {Op: job.Restart}, {Op: job.Submit}, {Op: job.Trimmed}}
	var end earlyEnd
	for seed, begun := range []int{1, 2, 1} {
		o := &outcome{reported: &job.Finding{Rule: job.Deadlock}, stepsBegun: begun}
		o.test = "crashes"
		o.config.Seed = uint64(seed)
		end.add(o, planned)
	}
	const want = "not checked: the last 2 of the 4 steps in the test \"crashes\", which check log size\n  the run with seed 1 ended at "
	expect.Equal(t, "runs that ended early", end.runs, 3)
	if got := end.describe(); !strings.HasPrefix(got, want) {
		t.Errorf("after seeds 0, 1 and 2 began 1, 2 and 1 steps: got the description %q, want the prefix %q", got, want)
	}
}
