package story_test

import (
	"strings"
	"testing"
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
		if got := strings.Join(tell(t, c.scenario, c.about, 600), "\n"); strings.Contains(got, c.untrue) || !strings.Contains(got, c.want) {
			t.Errorf("%s has %q or lacks %q:\n%s", c.about, c.untrue, c.want, got)
		}
	}
}
