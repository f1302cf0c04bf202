package script

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

// The leader of term 2 had only entry 1. So a voter can have entry 2 of term 1 only from a later
// leader. That leader need not have left an entry, but a majority must have reached its term.
func TestALeaderWithoutEntriesNeedsAMajorityToo(t *testing.T) {
	for _, c := range []struct {
		terms    [3]int
		possible bool
	}{
		{[3]int{2, 2, 2}, false},
		{[3]int{3, 2, 2}, false},
		{[3]int{9, 2, 2}, false},
		{[3]int{3, 3, 2}, true},
		{[3]int{3, 2, 3}, true},
	} {
		t.Run(fmt.Sprint("current terms ", c.terms), func(t *testing.T) {
			text := fmt.Sprintf("servers 3\nlog s1 1 1\nlog s2 1 1\nlog s3 1 2\nterm s1 %d\nterm s2 %d\nterm s3 %d\n", c.terms[0], c.terms[1], c.terms[2])
			sc, err := Parse(strings.NewReader(text), "f")
			if err != nil {
				t.Fatalf("parsing %q: %v", text, err)
			}
			got := sc.Config.Given.Contradiction(3)
			switch logs := sc.Config.Given.Logs; {
			case c.possible && got != nil:
				t.Errorf("logs %v: got the contradiction %v, want none, since a majority has reached term 3", logs, got)
			case !c.possible && got == nil:
				t.Errorf("logs %v: got no contradiction, want one, since no majority has passed term 2", logs)
			case got != nil:
				expect.Equal(t, fmt.Sprintf("rule that the logs %v contradict", logs), got.Rule, ruleRestriction)
			}
		})
	}
}
