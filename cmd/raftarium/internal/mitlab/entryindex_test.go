package mitlab

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

// indexedEntries has edits of the small lab, whose entries then hold an index that nothing reads. STYLE selects its
// value, which is right only for "indexed".
var indexedEntries = []string{
	"const noVote = -1", `const noVote = -1
	var style = os.Getenv("STYLE")
	var skew = map[string]int{"one-too-high": 1}[style]
	func (r *Raft) nextLabel() int {
		if style == "position" { return len(r.Log) }
		return r.last() + 1 + skew
	}
	func (r *Raft) dummyLabel(index, term int) int {
		hasEntry := index >= r.Base && index <= r.last() && r.termAt(index) == term
		switch {
		case style == "constant-dummy", style == "placeholder" && !hasEntry:
			return 1
		case hasEntry:
			return r.Log[index-r.Base].Index
		}
		return index + skew
	}`,
	"Value interface{}", "Value interface{}; Index int",
	"[]Item{{}}", "[]Item{{Index: skew}}",
	"Item{r.Term, value}", "Item{r.Term, value, r.nextLabel()}",
	"[]Item{{Term: term}}", "[]Item{{Term: term, Index: r.dummyLabel(index, term)}}",
}

func TestAnEntrysIndexIsTrustedOnlyIfTheRunConfirmsIt(t *testing.T) {
	slow.Test(t, "builds a lab")
	r := variant(t, edited(t, indexedEntries...), "raft")

	for _, c := range []struct {
		style, bug, test string
		rule             string // of the failure, or ""
	}{
		{"indexed", "", snapshotTest, ""},
		{"indexed", "", "figure8", ""},
		{"indexed", "unsaved-log", snapshotTest, judge.Persistence},
		{"indexed", "minority", snapshotTest, judge.CommitRule},
		{"indexed", "old-snapshot", snapshotTest, judge.Acknowledged},
		{"indexed", "erased-snapshot", snapshotTest, judge.StateMachineSafety},
		{"indexed", "no-truncation", "backup", judge.LogMatching},
		{"placeholder", "", snapshotTest, ""},
		{"constant-dummy", "", snapshotTest, ""},
		{"position", "", snapshotTest, ""},
		{"one-too-high", "", snapshotTest, ""},
		{"one-too-high", "", "persistence", ""},
		{"one-too-high", "", "figure8", ""},
	} {
		t.Run(fmt.Sprintf("style=%s,bug=%s,test=%s", c.style, c.bug, c.test), func(t *testing.T) {
			t.Setenv("STYLE", c.style)
			t.Setenv("BUG", c.bug)
			r.Tests = []string{c.test}
			r.Seeds = seedsFor(c.rule)

			s, failed := searched(t, r)

			rule, finding := "", ""
			if failed != nil {
				rule = failed.rule()
				finding = fmt.Sprint(failed.Failure.Finding.Format())
			}
			if rule != c.rule {
				t.Errorf("got the broken rule %q, want %q (empty for a pass): %s", rule, c.rule, finding)
			}
			gaps := slices.Concat(s.report.Reasons, s.report.Unread)
			expect.Equal(t, fmt.Sprintf("the report omits checks (%q)", gaps), len(gaps) > 0, c.style != "indexed")
		})
	}

	// A replay can have any subset of the steps, and so can end before a request exposes a misleading index.
	t.Setenv("BUG", "")
	random := rand.New(rand.NewPCG(1, 0))
	for _, style := range []string{"indexed", "placeholder", "constant-dummy", "position", "one-too-high"} {
		t.Setenv("STYLE", style)
		for seed := range uint64(4) {
			s := runSpec{test: snapshotTest, config: r.Config, keptSteps: []int{1}}
			s.config.Servers = minServers
			s.config.Seed = seed
			for step := 2; step <= 32; step++ {
				if random.IntN(3) > 0 {
					s.keptSteps = append(s.keptSteps, step)
				}
			}
			if o := must(r.run(t.Context(), s)); o.Failure != nil {
				t.Errorf("style %q, seed %d, steps %s: got %v, want no failure", style, seed, formatSteps(s.keptSteps), o.Failure.Finding.Format())
			}
		}
	}
}
