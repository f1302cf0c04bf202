package script_test

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestLabelsAndHolesDecideWhetherLogsArePossible(t *testing.T) {
	const figure7 = `leader for term 8: 1 1 1 4 4 5 5 6 6 6
(a) 1 1 1 4 4 5 5 6 6
(b) 1 1 1 4
(c) 1 1 1 4 4 5 5 6 6 6 6
(d) 1 1 1 4 4 5 5 6 6 6 7 7
(e) 1 1 1 4 4 4 4
(f) 1 1 1 2 2 2 3 3 3 3 3`
	for _, c := range []struct {
		name, text string
		possible   bool
		reason     string
	}{
		{"Figure 7", figure7, true, "also possible that S1 leads term 8"},
		{"leader behind one follower", "leader for term 3: 1\n(a) 1 2\n(b) 1", true, "also possible that S1 leads term 3"},
		{"leaders of two terms", "S1 (leader, term 1): 1 1\nS2 (leader, term 2): 1 2\nS3: 1", true, "S1 leads term 1 and S2 leads term 2"},
		{"followers need a later term", "leader for term 3: 1 1\n(a) 1 1\n(b) 1 2", true, "if S2 and S3 are in term 3"},
		{"leader behind a majority", "leader for term 3: 1\n(a) 1 2\n(b) 1 2", false, "S2 and S3 had a more up-to-date log"},
		{"leader's term in its own line", "S1 (leader): 1\nS2: 1 2\nS3: 1 2\nterm s1 3", false, "impossible that S1 leads term 3"},
		{"leader lacks its own entry", "S1 (leader, term 2): 1 2\nS2: 1 2 2\nS3: 1", false, "lacks the entry from that term that S2 has at index 3"},
		{"two leaders of one term", "S1 (leader, term 2): 1\nS2 (leader, term 2): 1\nS3: 1", false, "cannot both lead term 2"},
		{"no voter reached the term", "S1 (leader, term 3): 1\nS2 (term 2): 1\nS3 (term 2): 1", false, "only S1 reached term 3"},
		{"hole in a log", "servers 3\nlog s1 1,,2\nlog s2 1\nlog s3 1", false, "can't have gaps"},
	} {
		t.Run(c.name, func(t *testing.T) {
			sc := parse(t, c.text)
			o, err := sc.Origin()
			if err != nil {
				t.Fatalf("%q: Origin failed: %v", c.text, err)
			}
			expect.Equal(t, fmt.Sprintf("Origin().Possible for %q", c.text), o.Possible, c.possible)
			expect.Equal(t, fmt.Sprintf("Origin().Impossible for %q", c.text), o.Impossible, !c.possible)
			expect.Contains(t, fmt.Sprintf("Origin().Reason for %q", c.text), o.Reason, c.reason)
			if !c.possible {
				expect.Contains(t, fmt.Sprintf("warnings of Parse(%q)", c.text), strings.Join(sc.Warnings(), " "), c.reason)
			}
		})
	}
}
