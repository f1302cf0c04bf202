package story_test

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestTheStoryOfAnOverwrittenAppendHasItsRetry(t *testing.T) {
	const scenario = `seed %d
clients 1
workload none
election 1h..2h
without pre-vote leader-stickiness check-quorum %s
at 10ms timeout s1
at 200ms partition s1 s2 c1 | s3 s4 s5
at 210ms append c1 x F
at 400ms timeout s3
at 900ms heal
`
	for seed := range 8 {
		t.Run(fmt.Sprint("seed ", seed+1), func(t *testing.T) {
			// Without the no-op, the retry itself overwrites the entry, and so precedes its loss.
			off, subject := "", "entry:2:1"
			if seed%2 == 1 {
				off, subject = "leader-noop", "entry:1:1"
			}
			got := strings.Join(tell(t, fmt.Sprintf(scenario, seed+1, off), subject, 3000), "\n")
			expect.Contains(t, fmt.Sprintf("story of %s (leader-noop on: %t)", subject, off == ""), got, "S1 replaces it", "C1 retries, and S3 proposes", "the operation is committed as entry", "answers C1")
		})
	}
}
