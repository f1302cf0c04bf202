package story_test

import (
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestStoriesStayTrueWithoutARule(t *testing.T) {
	const stubborn = `servers 3
workload none
election 10s..20s
without pre-vote leader-stickiness step-down-on-higher-term
at 0s timeout s1
at 100ms timeout s2`
	follows := strings.Replace(stubborn, "at 100ms timeout s2", "at 100ms isolate s1\nat 100ms timeout s2\nat 200ms partition s3\nat 200ms cut s1 -> s2", 1)
	without := func(rule string) string { return strings.Replace(figure8, "without", "without "+rule, 1) }
	for _, c := range []struct{ name, scenario, about, untrue, want string }{
		{"old term without step-down-on-higher-term", stubborn, "term:1", "steps down", "S1 sees term 2 but stays leader"},
		{"new term without step-down-on-higher-term", stubborn, "term:2", "S1 wins", "S1 sees term 2 but stays leader"},
		{"a leader that follows another without step-down-on-higher-term", follows, "term:1", "learns of term", "S1 accepts S2 as leader of term 2"},
		{"Figure 8 without current-term-commit", without("current-term-commit"), "entry:2", "but that does not commit it", "The entry was committed."},
		{"Figure 8 without compare-last-terms", without("compare-last-terms"), "term:3", "its log ends in term", "its log is longer"},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := strings.Join(tell(t, c.scenario, c.about, 600), "\n")
			if strings.Contains(got, c.untrue) {
				t.Errorf("the story of %s says %q, which is untrue in this run:\n%s", c.about, c.untrue, got)
			}
			expect.Contains(t, "the story of "+c.about, got, c.want)
		})
	}
}
