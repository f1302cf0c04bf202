package blame_test

import (
	"slices"
	"testing"

	"raftarium/internal/searchwork"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/blame"
	"raftarium/netsim/cluster/check"
)

// finishSearch does all of a Search's work, and returns the rule that it blames, or "".
func finishSearch(s *blame.Search) string {
	for !s.Work(100) {
	}
	d, _ := s.Result()
	return d.Rule
}

// No search during the run covers a key with this many operations.
func TestOnlyLastChanceRepeatsTheFinalSearch(t *testing.T) {
	sc := parse(t, "servers 3\nclients 10\nkeys 1\nworkload none\nlatency 1ms\nfor 2s\nwithout reads-through-log check-quorum\n"+
		"at 10ms timeout s1\nat 100ms load append\nat 1500ms load none\nat 1600ms isolate s3\n"+
		"at 1700ms put c1 x a via s1\nat 1800ms get c2 x via s3\n")
	end := open(t, sc)
	v := &finish(end)[0]
	expect.Len(t, "setup: the violations before the final verdict", end.Judge().Quick().Violations, 0)

	d, _ := blame.LastChance(open(t, sc), v)
	expect.Equal(t, "the rule that LastChance blames", d.Rule, "reads-through-log")
	expect.Equal(t, "the rule that a Search blames", finishSearch(blame.NewSearch(open(t, sc), v)), "")
}

func TestASearchBlamesALostWriteWithoutSeekingALinearization(t *testing.T) {
	sc := parse(t, "servers 3\nclients 1\nworkload none\nlatency 1ms\nfor 2s\nwithout answer-after-commit\n"+
		"at 10ms timeout s1\nat 100ms isolate s1\nat 110ms put c1 x a via s1\nat 120ms load append\n")
	all := finish(open(t, sc))
	lost := slices.IndexFunc(all, func(v check.Violation) bool { return v.Missing })

	var rule string
	searched := searchwork.Events(func() { rule = finishSearch(blame.NewSearch(open(t, sc), &all[lost])) })
	expect.Equal(t, "the blamed rule", rule, "answer-after-commit")
	expect.Equal(t, "the cost of searches, in events", searched, 0)
}
