package mitlab

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

// variantCalls has the edits that connect the small lab to testdata/missteps, and two mistakes that need no function.
var variantCalls = []string{
	"\tr.commit = r.Base\n", "\tr.afterRestore()\n\tr.commit = r.Base\n",
	"r.compact(index, r.termAt(index), image)\n", "r.compact(index, r.termAt(index), image)\nr.afterCompaction()\n",
	"r.last(), r.termAt(r.last())})", "r.last(), r.claimedTerm()})",
	"r.see(b.Term), r.termAt(r.last())", "r.see(b.Term), r.comparedTerm()",
	"make([]int, len(r.ends)), make([]int, len(r.ends))", "make([]int, len(r.ends)), r.firstMatch()",
	"end > r.match[peer]", "r.isNews(peer, end)",
	"r.termAt(next - 1)", "r.previousTerm(peer)",
	"\t\tcase next <= r.Base:", "\t\tcase r.sendsBareHeartbeat(peer):\n\t\tcase next <= r.Base:",
	"\tif u.PrevIndex > r.last() ||", "\tr.beforeCheck(&u)\n\tif u.PrevIndex > r.last() ||",
	"\t\t\ta.Retry = u.PrevIndex\n\t\t}\n", "\t\t\ta.Retry = u.PrevIndex\n\t\t}\n\t\tr.afterRejection(u, a)\n",
	"for r.commit < u.Commit &&", "for commit := r.leaderCommit(u); r.commit < commit &&",
	"u.PrevIndex+len(u.Entries) {\n", "u.PrevIndex+len(u.Entries); {\n",

	`case bug != "no-election":`, `case bug != "no-election" && (bug != "no-second-election" || r.role == roleFollower):`,
	"|| everywhere ||", `|| bug == "last-entrys-term" && r.termAt(r.last()) == r.Term || r.countsOldEntry(index) || everywhere ||`,
}

// rulesOf returns the rules of a report's warnings.
func rulesOf(r *Report) (rules []string) {
	for _, w := range r.Warnings {
		rules = append(rules, w.Rule)
	}
	return rules
}

// requireSeriousWarning returns the warning with the given rule.
func requireSeriousWarning(t *testing.T, r *Report, rule string) Warning {
	t.Helper()
	i := slices.IndexFunc(r.Warnings, func(w Warning) bool { return w.Rule == rule && w.Serious })
	if i < 0 {
		t.Fatalf("want the serious warning %q in the report:\n%s", rule, plainText(t, r))
	}
	return r.Warnings[i]
}

// expectReplayFails checks that an extra run's replay command selects a test that breaks the warning's rule.
func expectReplayFails(t *testing.T, r *runner, w Warning, extra string) {
	t.Helper()
	expect.Equal(t, "the replay command", w.Replay, "raftarium lab --test "+extra+" --servers 5 --seed 1 --seeds 20")
	r.Tests = []string{extra}
	r.Seeds = []uint64{1}
	expectPlayback(t, r, requireFailure(t, r, w.Rule))
}

// The subtests share one build.
func TestMistakesThatPassEveryTest(t *testing.T) {
	slow.Test(t, "builds a lab")
	dir := edited(t, variantCalls...)
	if err := os.CopyFS(dir, os.DirFS(smallLab+"/../missteps")); err != nil {
		t.Fatalf("copying the variants into the lab: %v", err)
	}
	built := variant(t, dir, "raft")
	at := func(file, text string) string { return positionOf(t, dir, "raft/"+file, text) }
	defaultCommand := func(t *testing.T, bug string, seeds int) *runner {
		r := small(t, bug, seeds, Names()...)
		r.Tree = built.Tree
		r.program = built.program
		r.Extra = true
		return r
	}

	for _, c := range []struct {
		bug, rule string
		extra     string // the extra run that must find it, or ""
		evidence  string
	}{
		{"cuts-whole-term", judge.RemovedCommit, "", at("variants.go", "blame: cuts-whole-term")},
		{"heartbeat-ignores-commit", judge.IgnoredCommit, "", at("replication.go", "a.OK = true")},
		{"old-match", judge.HighMatch, "", at("replication.go", "r.match[peer], r.next[peer] =")},
		{"unsaved-snapshot-term", judge.SnapshotTerm, "", "restarts from its Persister"},
		{"current-snapshot-term", judge.SnapshotTerm, "", at("variants.go", "blame: current-snapshot-term")},
		{"empty-log-has-term-0", judge.OutdatedVote, "", at("election.go", "a.OK = b.From, true")},
		{"empty-log-has-term-0", judge.LeaderCompleteness, emptyLogRun, at("election.go", "a.OK = b.From, true")},
		{"no-second-election", job.Progress, "split-vote", "term 1"},
		{"commits-two-terms-back", judge.CommitRule, "early-start", at("replication.go", "r.commit = index")},
		{"last-entrys-term", judge.CommitRule, "early-start", at("replication.go", "r.commit = index")},
	} {
		t.Run(c.bug+" gets the warning "+c.rule, func(t *testing.T) {
			r := defaultCommand(t, c.bug, 1)

			report := expectReport(t, r, 0, "this isn't a clean pass")

			w := requireSeriousWarning(t, report, c.rule)
			expect.Contains(t, "the warning's evidence", strings.Join(w.Lines, "\n"), c.evidence)
			if text := plainText(t, report); strings.Contains(text, "no violation found") {
				t.Errorf("want no \"no violation found\" in the report:\n%s", text)
			}
			if c.extra != "" {
				expectReplayFails(t, r, w, c.extra)
			}
		})
	}

	for _, c := range []struct {
		bug, test, rule, evidence string
		status                    int
	}{
		{"negative-snapshot-term", snapshotTest, judge.SnapshotTerm, at("variants.go", "blame: negative-snapshot-term"), cli.StatusNoProgress},
		{"current-snapshot-term", snapshotTest, judge.SnapshotTerm, at("variants.go", "blame: current-snapshot-term"), cli.StatusUnsafe},
		{"claims-current-term", "partitions", judge.OutdatedVote, at("election.go", `Call("Raft.Vote"`), cli.StatusUnsafe},
	} {
		t.Run(c.bug+" explains a later failure", func(t *testing.T) {
			r := defaultCommand(t, c.bug, replaySeeds)
			r.Tests = []string{c.test}

			report := expectReport(t, r, c.status, fmt.Sprintf("the warning %q above could explain this failure", c.rule))

			w := requireSeriousWarning(t, report, c.rule)
			expect.Contains(t, "the warning's evidence", strings.Join(w.Lines, "\n"), c.evidence)
			expect.DeepEqual(t, "the warnings, which must not accuse the servers that were misled", rulesOf(report), []string{c.rule})
		})
	}

	for _, design := range []string{
		"", "no-op", "slow-backup", "cuts-at-conflict", "dummy-heartbeats", "commits-a-second-later", "commits-only-current-term",
		"match-from-minus-1", "match-from-snapshot", "match-from-last", "commits-previous-term", "heartbeats-from-0",
	} {
		t.Run(cmp.Or(design, "plain")+" is a clean pass", func(t *testing.T) {
			report := expectReport(t, defaultCommand(t, design, 1), 0, allJudged)

			expect.Len(t, "warnings", report.Warnings, 0)
			expect.DeepEqual(t, "the extra runs", report.ExtraRuns, NamesOf(raftExtras()))
		})
	}
}
