package mitlab

import (
	"cmp"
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

// figure2Calls has the edits that connect the small lab to testdata/figure2, and the mistakes that need no function.
var figure2Calls = []string{
	"\tdurable\n", "\tdurable\n\textras\n",
	"\tr.commit = r.Base\n", "\tr.commit = r.Base\n\tr.afterRestore()\n",
	"\tvar b bytes.Buffer\n", "\tr.saved = r.last()\n\tvar b bytes.Buffer\n",
	"Term, Retry int", "Term, Retry, Match, Behind int",
	"\tImage                             []byte\n", "\tImage []byte\n\tFrom int\n",
	"Image: r.image}", "Image: r.image, From: r.self}",
	"...), nil})", "...), nil, r.self})",

	"if term > r.Term {\n\t\tr.Term, r.VotedFor, r.role = term, noVote, roleFollower\n", "if r.adopts(term) {\n\t\tr.Term = term\n\t\tr.VotedFor, r.role = r.afterAdoption()\n",
	"\tvar a Answer\n", "\tvar a Answer\n\tsent := time.Now()\n",
	"if r.see(a.Term); !a.OK", `if !r.readsReply("vote", peer, b.Term, sent, a) || !a.OK`,
	"\tr.see(a.Term)\n\tend := u.PrevIndex + len(u.Entries)\n",
	"\tif !r.readsReply(\"append\", peer, u.Term, sent, a) {\n\t\treturn\n\t}\n\tend := acknowledged(u.PrevIndex+len(u.Entries), a)\n",
	"case !a.OK && u.PrevIndex", `case !a.OK && a.Retry > 0 && bug != "never-backs-up" && u.PrevIndex`,
	"\tswitch {\n\tcase time.Now()", "\tr.beforeTick()\n\tswitch {\n\tcase time.Now()",
	"\tknown := ", "\tif !r.beforeVote(b, a) {\n\t\treturn\n\t}\n\tknown := ",
	"r.see(u.Term) || bug == \"stale-leader\"\n\ta.Term = r.Term\n", "r.obeys(u)\n\ta.Term = r.replyTerm(current)\n",
	"r.role = roleFollower", "r.role = r.followerRole()",
	"\tif bug == \"commit-unchecked\"", "\tif r.answersInsideSnapshot(u, a) {\n\t\treturn\n\t}\n\tif bug == \"commit-unchecked\"",
	`bug != "unsaved-start"`, "!savesLater()",
	"\tfor peer, next := range", "\tr.beforeApply()\n\tr.beforeBroadcast()\n\tfor peer, next := range",
	"copies := 1", "copies := r.ownCopies(index)",
	"\tif r.applied < r.Base {", "\tr.beforeApply()\n\tif r.applied < r.Base {",
	"\t\tr.campaign()", "\t\tr.onTimeout()",
	"r.Term+1, r.self", "r.nextTerm(), r.self",
	"case peer == r.self:", "case peer == r.self, r.skips(peer):",
	"range u.Entries", "range r.entriesToStore(u)",
	"\t\tr.commit = index", "\t\tr.beforeCommit()\n\t\tr.commit = index",
	"r.applied < r.commit", "r.applied < r.applyLimit()",
	"\t\t\tr.Log = append(r.Log[:i-r.Base], item)", "\t\t\tr.saved = min(r.saved, i-1)\n\t\t\tr.Log = append(r.Log[:i-r.Base], item)",
	"\tif len(u.Entries) > 0 && bug != \"unsaved-log\"", "\tif r.savesBeforeReply(u, a) && bug != \"unsaved-log\"",
	"\tif bug == \"always-truncate\"", "\tu = firstEntries(u, a)\n\tif bug == \"always-truncate\"",
	"\t\t\tgo r.push(peer, \"Raft.Append\"", "\t\t\tr.beforeAppend(peer)\n\t\t\tgo r.push(peer, \"Raft.Append\"",
	"end > r.match[peer]", "end+matchOffset() > r.match[peer]",
	"= end, end+1", "= end+matchOffset(), r.nextAfter(peer, end)",
	"r.next[peer] = a.Retry", "r.next[peer] = r.nextAfterRefusal(peer, a.Retry)",
	"m >= index", "m >= index+matchOffset()",

	"roleCandidate, 1\n", "roleCandidate, 1\n\tif bug == \"no-own-vote\" {\n\t\tr.VotedFor = noVote\n\t}\n",
	"\t\tr.applied++\n", "\t\tr.applied++\n\t\tif r.Log[r.applied-r.Base].Value == nil {\n\t\t\tcontinue\n\t\t}\n",
	"r.commit = u.PrevIndex\n", "r.commit = u.PrevIndex\n\t\tif bug == \"snapshot-drops-log\" {\n\t\t\tr.Log = r.Log[:1]\n\t\t}\n",
	"2*r.votes > len(r.ends)", `2*r.votes > len(r.ends) || bug == "wins-with-two-votes"`,
	"if peer != r.self {", `if peer != r.self && (bug != "asks-one-peer" || peer == (r.self+1)%len(r.ends)) {`,
	"90 * time.Millisecond", `time.Duration(90+map[string]int{"slow-heartbeat": 260}[bug]) * time.Millisecond`,
}

// unreadableMatch has the edits that rename matchIndex, and add a field that could be it too.
var unreadableMatch = []string{"r.match", "r.confirmed", "next, match", "next, spare, confirmed"}

// figure2Lab builds the small lab with figure2Calls and further edits. It returns the lab's folder, and a function that
// returns a runner for a variant, with the given tests or else the default ones.
func figure2Lab(t *testing.T, edits ...string) (dir string, runnerFor func(t *testing.T, bug string, seeds int, tests ...string) *runner) {
	slow.Test(t, "builds a lab")
	dir = edited(t, figure2Calls...)
	if err := os.CopyFS(dir, os.DirFS(smallLab+"/../figure2")); err != nil {
		t.Fatalf("copying the variants into the lab: %v", err)
	}
	for _, file := range must(filepath.Glob(dir + "/raft/*.go")) {
		text := strings.NewReplacer(edits...).Replace(string(must(os.ReadFile(file))))
		writeFiles(t, filepath.Dir(file), filepath.Base(file), text)
	}

	built := variant(t, dir, "raft")
	return dir, func(t *testing.T, bug string, seeds int, tests ...string) *runner {
		if len(tests) == 0 {
			tests = Names()
		}
		r := small(t, bug, seeds, tests...)
		r.Tree = built.Tree
		r.program = built.program
		return r
	}
}

// The subtests share one build. TestBugsAreFoundWithTheirLines and TestMistakesThatRarelyDoHarm have the plants for
// the other lines of Figure 2.
func TestFigure2(t *testing.T) {
	dir, runnerFor := figure2Lab(t)
	at := func(file, text string) string { return positionOf(t, dir, "raft/"+file, text) }

	for _, c := range []struct{ bug, test, rule, evidence string }{
		{"blind-ack", snapshotTest, judge.Acknowledged, at("variants.go", "blame: blind-ack")},
		{"saves-later", "persistence", judge.Persistence, at("replication.go", "r.commit = index")},
		{"saves-5ms-after-commit", "persistence", judge.Persistence, at("replication.go", "r.commit = index")},
		{"saves-just-after-commit", "persistence", judge.Persistence, at("replication.go", "r.commit = index")},
		{"saves-a-copy-after-commit", "persistence", judge.Persistence, at("replication.go", "r.commit = index")},
		{"background-saves+skips-the-disk", "persistence", judge.Persistence, "then counts"},
		{"background-saves+skips-the-disk+pipelines+match-is-next", "persistence", judge.Persistence, "then counts"},
		{"keeps-conflicting-entries", "agreement", judge.Acknowledged, "has term 1, not the leader's term 2"},
		{"snapshot-drops-log", snapshotTest, judge.Acknowledged, "takes or installs a snapshot up to index"},
		{"keeps-role", "election", judge.VoteMajority, at("raft.go", "r.Term = term")},
		{"keeps-vote", "election", job.Progress, "keeps its votedFor"},
		{"never-backs-up", "backup", job.Progress, "rightly rejects"},
		{"no-own-vote", "election", judge.OneVote, "sends a request as leader"},
		{"unsaved-term", "persistence", judge.Persistence, "restarts"},
		{"commits-log-at-restart", "crashes", judge.StateMachineSafety, "restarts"},
		{"campaigns-in-same-term", "election", job.Progress, "term 1"},
		{"wins-with-two-votes", "election", judge.VoteMajority, at("election.go", "r.role = roleLeader")},
		{"asks-one-peer", "election", job.Progress, "vote"},
		{"stores-one-entry", "agreement", judge.Acknowledged, at("replication.go", "a.OK = true")},
		{"applies-before-commit", "partitions", judge.StateMachineSafety, "applies"},
	} {
		t.Run(c.bug+" fails with "+c.rule, func(t *testing.T) {
			r := runnerFor(t, c.bug, DefaultSeeds, c.test)

			o := requireFailure(t, r, c.rule)

			expect.Contains(t, "the evidence", fmt.Sprint(o.Failure.Finding.Lines), c.evidence)
			expectPlayback(t, r, o)
			expectOnlyAWarning(t, o)
		})
	}

	for _, c := range []struct{ bug, rule, evidence string }{
		{"ignores-term-in-append-reply", judge.IgnoredTerm, at("replication.go", ".Call(method")},
		{"ignores-term-in-vote-reply", judge.IgnoredTerm, at("election.go", `Call("Raft.Vote"`)},
		{"refusal-without-term", judge.IgnoredTerm, "its reply doesn't carry that term"},
		{"vote-refusal-without-term", judge.IgnoredTerm, at("election.go", ") Vote(")},
		{"old-append-deposes", judge.ObeyedOldTerm, at("variants.go", "blame: old-append-deposes")},
		{"old-ballot-deposes", judge.ObeyedOldTerm, at("variants.go", "blame: old-ballot-deposes")},
		{"votes-in-old-term", judge.ObeyedOldTerm, at("variants.go", "blame: votes-in-old-term")},
		{"accepts-old-heartbeat", judge.ObeyedOldTerm, at("replication.go", "a.OK = true")},
		{"adopts-any-term", judge.ObeyedOldTerm, at("raft.go", "r.Term = term")},
		{"follows-only-its-vote", judge.RefusedLeader, at("replication.go", ") Append(")},
		{"stays-candidate", judge.RefusedLeader, "stays a candidate"},
		{"append-keeps-term", judge.RefusedLeader, "stays in term"},
		{"no-idle-heartbeats", "unstable leader", ""},
	} {
		t.Run(c.bug+" gets the warning "+c.rule, func(t *testing.T) {
			s, o := searched(t, runnerFor(t, c.bug, DefaultSeeds, "election"))

			expect.Equal(t, "the test fails", o != nil, c.bug == "adopts-any-term")
			i := slices.Index(rulesOf(s.report), c.rule)
			if i < 0 {
				t.Fatalf("got the warnings %q, want %q among them", rulesOf(s.report), c.rule)
			}
			expect.Contains(t, "the warning's evidence", fmt.Sprint(s.report.Warnings[i].Lines), c.evidence)
		})
	}

	for _, design := range []string{
		"", "sticky", "check-quorum", "pre-vote", "pre-vote+sticky+check-quorum", "ignores-ballots+check-quorum",
		"drops-late-replies", "drops-replies-to-old-requests", "reads-terms-from-a-timer", "refuses-first-request",
		"acknowledges-its-commit", "refuses-inside-snapshot", "saves-later-and-waits", "saves-later-but-before-use",
		"saves-just-before-commit", "background-saves", "background-saves+pipelines", "background-saves+match-is-next",
		"background-saves+pipelines+match-is-next", "accepts-eight-entries", "accepts-eight-entries+match-is-next",
	} {
		t.Run(cmp.Or(design, "plain")+" passes without a warning", func(t *testing.T) {
			report := expectReport(t, withFewServers(runnerFor(t, design, 1)), 0, allJudged)

			expect.Len(t, "warnings", report.Warnings, 0)
		})
	}

	t.Run("a false success reply gets no warning about the leader", func(t *testing.T) {
		o := requireFailure(t, runnerFor(t, "blind-ack", 1, "early-snapshot"), judge.Acknowledged)

		expect.Len(t, "warnings", o.Warnings, 0)
	})

	t.Run("a follower that never acknowledges doesn't get the leader blamed", func(t *testing.T) {
		o := requireFailure(t, runnerFor(t, "background-saves+stops-saving", 1, "agreement"), job.Progress)

		expect.Contains(t, "the finding", o.Failure.Finding.Text+fmt.Sprint(o.Failure.Finding.Lines), "your reply's field Behind", "accepts a request with entries")
	})

	t.Run("going past a skipped empty entry passes", func(t *testing.T) {
		r := runnerFor(t, "no-op", 1, "agreement", snapshotTest)
		expect.Contains(t, "the finding", requireFailure(t, r, judge.ApplyOrder).Failure.Finding.Text, "Entry 1 has no command")

		r.Warn = []string{judge.ApplyOrder}

		expect.DeepEqual(t, "the warnings with --warn", rulesOf(requirePass(t, r)), r.Warn)
	})

	t.Run("a reduced lack of progress passes on correct code", func(t *testing.T) {
		r := runnerFor(t, "slow-heartbeat", 10, "winner-restarts")
		original := requireFailure(t, r, job.Progress)
		reduced := must(newExaminer(r).reduce(t.Context(), original))

		o := must(runnerFor(t, "", 1).run(t.Context(), reduced.runSpec))

		expect.Equal(t, "the broken rule of correct code in the steps "+formatSteps(reduced.keptSteps), o.rule(), "")
	})
}

func TestFalsePromisesFailEvenIfTheLogIsUnreadable(t *testing.T) {
	_, runnerFor := figure2Lab(t, "Log", "Diary", "[]Item\n}", "[]Item; spare []Item\n}")

	for _, c := range []struct{ bug, run string }{
		{"blind-ack", "early-snapshot"}, {"saves-later", "commit-crash"}, {"background-saves+claims-one-more", "commit-crash"},
	} {
		t.Run(c.bug, func(t *testing.T) {
			report := expectReport(t, runnerFor(t, c.bug, DefaultSeeds, c.run), cli.StatusUnsafe)

			expect.Contains(t, "the unread fields", fmt.Sprint(report.Unread), "log")
		})
	}
}

func TestAReplyMayAcknowledgeLessEvenIfMatchIndexIsUnreadable(t *testing.T) {
	_, runnerFor := figure2Lab(t, unreadableMatch...)

	for _, design := range []string{"background-saves", "background-saves+pipelines"} {
		report := expectReport(t, runnerFor(t, design, DefaultSeeds, "persistence", "crashes"), 0)

		expect.Len(t, "warnings for "+design, report.Warnings, 0)
		expect.DeepEqual(t, "the properties that aren't judged for "+design, report.NotJudged, []string{judge.Persistence})
		expect.Contains(t, "the skipped checks for "+design, fmt.Sprint(report.Reasons), "the field Behind in your successful replies", "--field matchIndex=NAME")
	}
	requireFailure(t, runnerFor(t, "unsaved-log", DefaultSeeds, "persistence"), judge.Persistence)

	o := requireFailure(t, runnerFor(t, "background-saves+claims-one-more", DefaultSeeds, "commit-crash"), judge.Persistence)
	expect.Contains(t, "the evidence", fmt.Sprint(o.Failure.Finding.Lines), "then counts")
}

func TestABackgroundSavePassesWhateverTheNamesAre(t *testing.T) {
	for name, edits := range map[string][]string{
		"a field that sounds like a commit index":  {"Behind", "NotCommittedToDisk"},
		"that field, and an unreadable matchIndex": append([]string{"Behind", "NotCommittedToDisk"}, unreadableMatch...),
	} {
		t.Run(name, func(t *testing.T) {
			_, runnerFor := figure2Lab(t, edits...)

			for _, design := range []string{"background-saves", "background-saves+pipelines"} {
				report := expectReport(t, runnerFor(t, design, 1, "persistence", "crashes", "commit-crash"), 0)

				expect.Len(t, "warnings for "+design, report.Warnings, 0)
			}
			requireFailure(t, runnerFor(t, "background-saves+claims-one-more", DefaultSeeds, "commit-crash"), judge.Persistence)
		})
	}
}

func TestMatchIndexIsReadInEachOfItsForms(t *testing.T) {
	const declaration, reset = "next, match                  []int", "), make([]int, len(r.ends))"
	structs := []string{"r.match[peer]", "r.peers[peer].Match", "range r.match", "range r.peers", "m >= index", "m.Match >= index", "r.match =", "r.peers ="}
	for form, edits := range map[string][]string{
		"renamed": {"r.match", "r.confirmed", "next, match", "next, confirmed"},
		"map":     {declaration, "next []int; match map[int]int", reset, "), map[int]int{}"},
		"structs": append(structs,
			declaration, "next []int; peers []struct{ Next, Match int }; queue []Answer", reset, "), make([]struct{ Next, Match int }, len(r.ends))"),
	} {
		t.Run(form, func(t *testing.T) {
			_, runnerFor := figure2Lab(t, edits...)

			report := expectReport(t, withFewServers(runnerFor(t, "background-saves+pipelines", 1)), 0, allJudged)

			expect.Len(t, "warnings", report.Warnings, 0)
			expect.Len(t, "skipped checks", report.Reasons, 0)
			requireFailure(t, runnerFor(t, "stores-one-entry", DefaultSeeds, "agreement"), judge.Acknowledged)
		})
	}
}

func TestAFieldThatOnlyHasTheTypeOfMatchIndexIsIgnored(t *testing.T) {
	_, runnerFor := figure2Lab(t, "r.match", "r.confirmed", "next, match                  []int", "next, sends []int; confirmed map[int]int",
		"), make([]int, len(r.ends))", "), map[int]int{}; r.sends = make([]int, len(r.ends))",
		"r.beforeAppend(peer)", "r.beforeAppend(peer); r.sends[peer]++")

	expect.Len(t, "warnings", expectReport(t, withFewServers(runnerFor(t, "", 1)), 0, allJudged).Warnings, 0)
	o := requireFailure(t, runnerFor(t, "unsaved-log", DefaultSeeds, "persistence"), judge.Persistence)
	hasMatchIndex := slices.ContainsFunc(o.events, func(e tape.Event) bool { return e.State != nil && e.State.Match != nil })
	expect.Equal(t, "some state has a matchIndex", hasMatchIndex, false)
	expectReport(t, runnerFor(t, "always-truncate", DefaultSeeds, "agreement"), cli.StatusUnsafe)
}

func TestOtherFieldsOfAReplyExcuseNoFollower(t *testing.T) {
	_, runnerFor := figure2Lab(t, append(unreadableMatch,
		"Match, Behind int", "Match, Behind, To, CommitIndex, LogLength, Next int",
		"a.OK = true // blame: unsaved-log", "a.To, a.CommitIndex, a.LogLength, a.Next = u.From, r.commit, r.last()+1, u.PrevIndex+len(u.Entries)\n\ta.OK = true //")...)

	o := requireFailure(t, runnerFor(t, "unsaved-log", DefaultSeeds, "persistence"), judge.Persistence)

	expect.Contains(t, "the finding", o.Failure.Finding.Text, "which it had acknowledged to the leader")
	expect.Len(t, "warnings", o.Warnings, 0)
}

func TestALateSaveRaftStateFails(t *testing.T) {
	_, runnerFor := figure2Lab(t,
		"r.disk.Save(b.Bytes(), r.image)", "r.disk.SaveRaftState(b.Bytes())",
		"func MakePersister", "func (p *Persister) SaveRaftState(state []byte) { p.state = state }\n\nfunc MakePersister")

	requireFailure(t, runnerFor(t, "saves-just-after-commit", DefaultSeeds, "commit-crash"), judge.Persistence)
}
