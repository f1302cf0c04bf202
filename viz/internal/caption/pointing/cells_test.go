package pointing

import (
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/widget/widgettest"
	"raftarium/viz/scene"
)

// In this run, every server has "A" at index 2, and S1 loses its "B" at index 3 to S2's no-op.
const overwriteScenario = `servers 3
clients 1
workload none
election 5s..6s
without pre-vote leader-stickiness check-quorum
at 10ms timeout s1
at 100ms append c1 x A via s1
at 200ms isolate s1
at 200ms append c1 x " B" via s1
at 250ms timeout s2
at 300ms heal
`

func TestCellsNeedAnOwnerAndAnExistingEntry(t *testing.T) {
	_, v := widgettest.Run(t, builtin.Code(), overwriteScenario, 500*time.Millisecond)
	removed := []scene.Cells{{Server: 1, From: 3, To: 3, Overwritten: true}}
	for text, want := range map[string][]scene.Cells{
		"S1's entry 3": {{Server: 1, From: 3, To: 3}},
		"S2’s “A”":     {{Server: 2, From: 2, To: 2}},
		"S1 asks S3. Its “A” is S2's entry 2.": {{Server: 3, From: 2, To: 2}, {Server: 2, From: 2, To: 2}},
		"S1's “B”":                           removed,
		"S1 lost its old entry 3.":           removed,
		"S2's old entry 3":                   nil,
		"S2's “B”":                           nil,
		"S1 commits “A”.":                    nil,
		"its entry 2":                        nil,
		"S9's entry 2":                       nil,
		"S1's entry 0":                       nil,
		"S1's entry 99999999999999999999999": nil,
	} {
		expect.DeepEqual(t, "the cells for "+text, Cells(text, v), want)
	}
}
