package mitlab

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

// conventions has edits of the small lab. STYLE selects a habit, which can be combined with a BUG.
var conventions = []string{
	"const noVote = -1", `const noVote = -1; var style = os.Getenv("STYLE"); var past = map[string]int{"commit-is-next": 1}[style]`,

	// The probe reads commitIndex and lastIncludedIndex, but the Raft works with safe and Base.
	"commit, applied,", "commitIndex, lastIncludedIndex, safe, applied,",
	"r.commit = r.Base\n", `if style == "unsaved-offset" { r.Base = 0 }; r.safe = r.Base; if style != "stale-after-restart" { r.lastIncludedIndex = r.Base }` + "\n",
	"r.commit = index", "r.safe = index; r.commitIndex = index + past",
	"r.commit, append", "r.commitIndex, append",
	"r.commit < u.Commit", "r.safe < u.Commit-past",
	"r.commit", "r.safe",
	"r.compact(index, r.termAt(index), image)", "r.compact(index, r.termAt(index), image); r.lastIncludedIndex = index",
	"u.PrevTerm, u.Image)", `u.PrevTerm, u.Image); if style != "stale-after-install" { r.lastIncludedIndex = r.Base }`,
	"out <- m //", `if style == "late-apply" { time.Sleep(200 * time.Millisecond) }; out <- m` + "\n" +
		`if style == "repeat" && m.CommandIndex%10 == 3 { out <- m } //`,

	"if term > r.Term {", `if term > r.Term { if style == "term-saved-late" { r.VotedFor = noVote; r.save() }`,
	"r.postpone()\n\t\tr.save()", `r.postpone(); if style != "term-saved-late" && style != "term-unsaved" { r.save() }`,
	"if forgets {", `if forgets || style == "vote-never-set" {`,

	// A Ballot has two extra fields, and Colour marks a pre-vote.
	"LastIndex, LastTerm int }", "LastIndex, LastTerm, Trace int; Colour string }",
	"r.termAt(r.last())})", `r.termAt(r.last()), r.Term*100 + peer, ""})`,
	"r.campaign()", "r.canvass()",
	"known := ", `if b.Colour == "green" { a.Term, a.OK = r.Term, b.Term >= r.Term; return }; known := `,
	"func (r *Raft) ask(", `func (r *Raft) canvass() {
		ahead, asksFirst := map[string]int{"pre-vote": 1, "pre-vote-in-own-term": 0}[style]
		if !asksFirst { r.campaign(); return }
		r.postpone()
		term, grants := r.Term, 1
		for peer := range r.ends {
			go func(peer int) {
				var a Answer
				if peer == r.self || !r.ends[peer].Call("Raft.Vote", &Ballot{Term: term + ahead, From: r.self, Colour: "green"}, &a) { return }
				r.Lock()
				defer r.Unlock()
				if r.see(a.Term); a.OK && r.Term == term {
					if grants++; 2*grants > len(r.ends) { r.campaign() }
				}
			}(peer)
		}
	}
	func (r *Raft) ask(`,
}

func TestUnusualCodeIsJudgedByItsBehaviour(t *testing.T) {
	slow.Test(t, "builds a lab")
	dir := edited(t, conventions...)
	r := variant(t, dir, "raft")
	const (
		offsetAdvice = "Try --field lastIncludedIndex=durable.Base"
		preVote      = "may be a pre-vote"
	)

	for _, c := range []struct {
		style, bug, test string
		rule             string // of the failure, or ""
		text             string // in the failure, a warning or a reason; with "", the report must have no warning or reason
	}{
		{"", "", snapshotTest, "", ""},
		{"commit-is-next", "", "agreement", "", "no entry with that index arrives on applyCh"},
		{"commit-is-next", "minority", "agreement", judge.CommitRule, "applied entry"},
		{"late-apply", "minority", "agreement", judge.CommitRule, "raises commitIndex"},
		{"stale-after-restart", "", snapshotTest, "", offsetAdvice},
		{"stale-after-install", "", snapshotTest, "", offsetAdvice},
		{"unsaved-offset", "", snapshotTest, judge.Persistence, "restarted without entry"},
		{"term-saved-late", "", "persistence", "", "forgotten vote"},
		{"term-saved-late", "no-op", "persistence", "", "forgotten vote"},
		{"term-unsaved", "", "persistence", "", ""},
		{"", "second-vote", "election", judge.OneVote, ""},
		{"", "stale-replies", "election", judge.VoteMajority, ""},
		{"", "unsaved-vote", "persistence", judge.Persistence, ""},
		{"vote-never-set", "", "crashes", "", "unrecorded vote"},
		{"pre-vote", "", "election", "", preVote},
		{"pre-vote", "", "persistence", "", preVote},
		{"pre-vote-in-own-term", "", "election", "", preVote},
		{"pre-vote", "second-vote", "election", judge.OneVote, preVote},
		{"pre-vote", "unsaved-vote", "persistence", judge.Persistence, preVote},
		{"repeat", "", "agreement", "", "applies index 3: " + positionOf(t, dir, "raft/raft.go", `"repeat"`)},
	} {
		t.Run(fmt.Sprintf("style=%s,bug=%s,test=%s", c.style, c.bug, c.test), func(t *testing.T) {
			t.Setenv("STYLE", c.style)
			t.Setenv("BUG", c.bug)
			r.Tests = []string{c.test}
			r.Seeds = seedsFor(c.rule)
			s, failed := searched(t, r)
			must(0, s.adviseFields(t.Context()))

			rule := ""
			text := fmt.Sprint(s.report.Warnings, s.report.Reasons)
			if failed != nil {
				rule = failed.rule()
				text += fmt.Sprint(failed.Failure.Finding.Format())
			}
			if rule != c.rule {
				t.Errorf("got the broken rule %q, want %q (empty for a pass); the report: %s", rule, c.rule, text)
			}
			expect.Contains(t, "the report", text, c.text)
			expect.Equal(t, "a warning about an unused majority", s.report.hasWarning(judge.UnusedMajority), false)
			if c.text == "" {
				expect.Len(t, "warnings", s.report.Warnings, 0)
				expect.Equal(t, fmt.Sprintf("number of reasons not to judge %q", s.report.Reasons), len(s.report.Reasons), 0)
			}
		})
	}

	// A replay can have any subset of the steps, and so can end before a leader's request exposes a misread field.
	t.Setenv("BUG", "")
	random := rand.New(rand.NewPCG(1, 0))
	for _, style := range []string{"stale-after-restart", "stale-after-install", "commit-is-next", "pre-vote", "pre-vote-in-own-term", "term-unsaved"} {
		t.Setenv("STYLE", style)
		for seed := range uint64(6) {
			s := runSpec{test: snapshotTest, config: r.Config, keptSteps: []int{1}}
			s.config.Servers = minServers
			s.config.Seed = seed
			for step := 2; step <= 32; step++ { // up to the first commit after all servers have restarted
				if random.IntN(3) > 0 {
					s.keptSteps = append(s.keptSteps, step)
				}
			}
			if o := must(r.run(t.Context(), s)); o.Failure != nil {
				t.Errorf("a correct Raft in the style %q, seed %d, snapshot steps %s: got %v, want no failure", style, seed, formatSteps(s.keptSteps), o.Failure.Finding.Format())
			}
		}
	}
}

// ownEnd has edits of the small lab, whose followers then overwrite entries in place and never shorten the slice. That
// is correct with STYLE=own-end, where the log ends at a field, and otherwise a bug.
var ownEnd = []string{
	"Term, VotedFor, Base int", "Term, VotedFor, Base, End int",
	"r.Log = append(r.Log, Item{r.Term, value})", "r.put(r.last()+1, Item{r.Term, value})",
	"r.Log = append(r.Log[:i-r.Base], item)", "r.put(i, item)",
	"r.Log[index-r.Base+1:]", "r.from(index + 1)",
	"r.Log[next-r.Base:]", "r.from(next)",
	"rest, index, image //", "rest, index, image; r.End = index + len(rest) - 1 //",
	"{ return r.Base + len(r.Log) - 1 }", `{ return r.End }
	func (r *Raft) from(index int) []Item { return r.Log[index-r.Base : r.End-r.Base+1] }
	func (r *Raft) put(index int, item Item) {
		if index-r.Base == len(r.Log) { r.Log = append(r.Log, item) }
		r.Log[index-r.Base] = item
		if os.Getenv("STYLE") == "own-end" || index > r.End { r.End = index }
	}`,
}

func TestALogMayEndBeforeItsSlice(t *testing.T) {
	slow.Test(t, "builds a lab")
	r := variant(t, edited(t, ownEnd...), "raft")

	for _, c := range []struct{ style, bug, test, rule string }{
		{"own-end", "", "backup", ""},
		{"own-end", "", "figure8", ""},
		{"own-end", "", snapshotTest, ""},
		{"own-end", "minority", "agreement", judge.CommitRule},
		{"own-end", "no-previous-check", "backup", judge.StateMachineSafety},
		{"own-end", "relative-index", snapshotTest, job.Contract},
		{"keeps-the-rest", "", "backup", judge.LogMatching},
	} {
		t.Run(fmt.Sprintf("style=%s,bug=%s,test=%s", c.style, c.bug, c.test), func(t *testing.T) {
			t.Setenv("STYLE", c.style)
			t.Setenv("BUG", c.bug)
			r.Tests = []string{c.test}
			r.Seeds = seedsFor(c.rule)
			rule := ""
			if _, failed := searched(t, r); failed != nil {
				rule = failed.rule()
			}
			expect.Equal(t, "the broken rule (empty for a pass)", rule, c.rule)
		})
	}
}
