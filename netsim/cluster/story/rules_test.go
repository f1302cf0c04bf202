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
	without := func(rule string) string { return strings.Replace(figure8, "without", "without "+rule, 1) }
	for _, c := range []struct{ scenario, about, untrue, want string }{
		{stubborn, "term:1", "steps down", "S1 sees term 2 but stays leader"},
		{stubborn, "term:2", "S1 wins", "S1 sees term 2 but stays leader"},
		{without("current-term-commit"), "entry:2", "but that does not commit it", "The entry was committed."},
		{without("compare-last-terms"), "term:3", "its log ends in term", "its log is longer"},
	} {
		got := strings.Join(tell(t, c.scenario, c.about, 600), "\n")
		if strings.Contains(got, c.untrue) {
			t.Errorf("%s: want no %q in the story:\n%s", c.about, c.untrue, got)
		}
		expect.Contains(t, c.about+": story", got, c.want)
	}
}
