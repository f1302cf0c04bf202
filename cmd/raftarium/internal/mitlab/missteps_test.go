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

	"\tr.save()\n\tfor peer :=", "\tr.saveCandidacy()\n\tfor peer :=",
	"\t\tr.broadcast()\n\t}\n}\n\nfunc (r *Raft) Vote", "\t\tr.afterVictory()\n\t\tr.broadcast()\n\t}\n}\n\nfunc (r *Raft) Vote",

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

// expectWarning checks that a report has only the warning with the given rule, and that its lines contain evidence.
func expectWarning(t *testing.T, r *Report, rule, evidence string) {
	t.Helper()
	if !slices.Equal(rulesOf(r), []string{rule}) {
		t.Fatalf("want only the warning %q in the report:\n%s", rule, plainText(t, r))
	}
	expect.Contains(t, "the warning's evidence", strings.Join(r.Warnings[0].Lines, "\n"), evidence)
}

// The subtests share one build.
func TestMistakesThatRarelyDoHarm(t *testing.T) {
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
		return r
	}

	for _, c := range []struct {
		bug, test, run, rule, evidence string
	}{
		{"cuts-whole-term", "", "", judge.RemovedCommit, at("variants.go", "blame: cuts-whole-term")},
		{"empty-log-has-term-0", snapshotTest, "", judge.OutdatedVote, at("election.go", "a.OK = b.From, true")},
		{"claims-current-term", "partitions", "partitions", judge.OutdatedVote, at("election.go", `Call("Raft.Vote"`)},
		{"no-second-election", "election", "split-vote", job.Progress, "term 1"},
		{"candidate-never-saves", "persistence", "winner-restarts", judge.OneVote, "restarts"},
		{"commits-two-terms-back", "early-start", "early-start", judge.CommitRule, at("replication.go", "r.commit = index")},
		{"last-entrys-term", "figure8", "early-start", judge.CommitRule, at("replication.go", "r.commit = index")},
	} {
		t.Run(c.bug+" fails with "+c.rule, func(t *testing.T) {
			r := defaultCommand(t, c.bug, DefaultSeeds)
			if c.test != "" {
				r.Tests = []string{c.test}
			}

			o := requireFailure(t, r, c.rule)

			expect.Equal(t, "the failed run", o.test, cmp.Or(c.run, o.test))
			expect.Contains(t, "the evidence", fmt.Sprint(o.Failure.Finding.Lines), c.evidence)
			expectPlayback(t, r, o)
			expectOnlyAWarning(t, o)
		})
	}

	t.Run("an extra run fails its test", func(t *testing.T) {
		report := expectReport(t, defaultCommand(t, "no-second-election", 1), cli.StatusNoProgress,
			"election  FAILED  in run 1, in its extra run split-vote", "in which all connected servers become candidates at once", "lab --test split-vote")

		expect.Equal(t, "the result of election", report.Tests[0].Result, Failed)
	})

	for _, c := range []struct{ bug, rule, evidence string }{
		{"heartbeat-ignores-commit", judge.IgnoredCommit, at("replication.go", "a.OK = true")},
		{"old-match", judge.HighMatch, at("replication.go", "r.match[peer], r.next[peer] =")},
		{"current-snapshot-term", judge.SnapshotTerm, at("variants.go", "blame: current-snapshot-term")},
	} {
		t.Run(c.bug+" gets the warning "+c.rule, func(t *testing.T) {
			expectWarning(t, requirePass(t, defaultCommand(t, c.bug, 1)), c.rule, c.evidence)
		})
	}

	for _, c := range []struct {
		bug, test, rule, evidence string
		status                    int
	}{
		{"negative-snapshot-term", snapshotTest, judge.SnapshotTerm, at("variants.go", "blame: negative-snapshot-term"), cli.StatusNoProgress},
		{"current-snapshot-term", snapshotTest, judge.SnapshotTerm, at("variants.go", "blame: current-snapshot-term"), cli.StatusUnsafe},
	} {
		t.Run(c.bug+" explains a later failure", func(t *testing.T) {
			pollQuickly(t)
			r := defaultCommand(t, c.bug, replaySeeds)
			r.Tests = []string{c.test}

			report := expectReducedReport(t, r, c.status, fmt.Sprintf("the warning %q above could explain this failure", c.rule))

			expectWarning(t, report, c.rule, c.evidence)
		})
	}

	t.Run("a failure doesn't point at a warning that its own run lacks", func(t *testing.T) {
		pollQuickly(t)
		r := defaultCommand(t, "unsaved-snapshot-term", 1)
		r.Tests = []string{snapshotTest}

		report := expectReport(t, r, cli.StatusUnsafe, "in its extra run empty-log")

		expectWarning(t, report, judge.SnapshotTerm, "restarts from its Persister")
		expect.Len(t, "suspect warnings", report.Tests[0].Failure.Suspects, 0)
	})

	for _, design := range []string{
		"", "no-op", "slow-backup", "cuts-at-conflict", "dummy-heartbeats", "commits-a-second-later", "commits-only-current-term",
		"match-from-minus-1", "match-from-snapshot", "match-from-last", "commits-previous-term", "heartbeats-from-0", "saves-on-winning",
	} {
		t.Run(cmp.Or(design, "plain")+" passes without a warning", func(t *testing.T) {
			report := expectReport(t, withFewServers(defaultCommand(t, design, 1)), 0, allJudged)

			expect.Len(t, "warnings", report.Warnings, 0)
			expect.DeepEqual(t, "the extra runs", report.ExtraRuns, NamesOf(extrasAfter(Names()...)))
		})
	}
}
