package cluster_test

import (
	"fmt"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/check"
)

// lateFindings holds runs of 8 s with a violation that only the final verdict reports.
var lateFindings = map[check.Property]string{
	check.ExactlyOnce: "servers 3\nclients 1\nworkload none\nlatency 1ms\nwithout answer-after-commit\nfor 8s\n" +
		"at 10ms timeout s1\nat 100ms isolate s1\nat 110ms put c1 x a via s1\nat 800ms heal\n",
	check.Progress: "servers 3\nlatency 2s\nfor 8s\n",
}

func TestOnlyAnExpectationAtTheEndSeesTheFinalFindings(t *testing.T) {
	for property, text := range lateFindings {
		for at, want := range map[string]bool{"7999ms": false, "8s": true} {
			t.Run(fmt.Sprint(property, " at ", at), func(t *testing.T) {
				s, _ := play(t, text+fmt.Sprintf("at %s expect violation %q\nat %[1]s expect not violation %[2]q\n", at, property))
				if results := s.Expectations(); expect.Len(t, "expectations", results, 2) {
					expect.Equal(t, "`expect violation` holds", results[0].OK, want)
					expect.Equal(t, "`expect not violation` holds", results[1].OK, !want)
				}
			})
		}
	}
}

func TestExpectationsAtTheEndAgreeWithTheVerdict(t *testing.T) {
	const settings = "servers 3\nclients 4\nkeys 3\nfor 3s\nloss 5%\nfaults partition,pause\n"
	var expectations, neutral string
	for _, property := range check.Properties() {
		expectations += fmt.Sprintf("at 3s expect violation %q\n", property)
		neutral += "at 3s expect leaders 1\n"
	}

	for _, rule := range []string{"answer-after-commit", "reads-through-log", "session-table"} {
		for seed := 1; seed <= 5; seed++ {
			t.Run(fmt.Sprint(rule, " seed ", seed), func(t *testing.T) {
				text := settings + fmt.Sprintf("without %s\nseed %d\n", rule, seed)
				s, verdict := play(t, text+expectations)
				for _, e := range s.Expectations() {
					hasProperty := func(v check.Violation) bool { return string(v.Property) == e.Fact.Property }
					expect.Equal(t, fmt.Sprintf("`expect %v` holds", e.Fact), e.OK, slices.ContainsFunc(verdict.Violations, hasProperty))
				}

				_, undisturbed := play(t, text+neutral)
				expect.DeepEqual(t, "the verdict, compared with a run that expects other facts", verdict, undisturbed)
			})
		}
	}
}
