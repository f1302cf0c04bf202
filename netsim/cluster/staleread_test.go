package cluster_test

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
)

// staleReadAfterBursts returns a scenario in which S1, cut off and deposed, answers a Get at 7 s that misses a write.
func staleReadAfterBursts(settings string, bursts int, write string) string {
	var b strings.Builder
	fmt.Fprintf(&b, "servers 3\nclients 5\nfor 8s\n%s\nat 10ms timeout s1\nat 200ms get c1 x\n", settings)
	for i := range bursts {
		fmt.Fprintf(&b, "at %dms fire 5 x\n", 300+100*i)
	}
	b.WriteString("at 5.9s clock s1 -90%\nat 6s partition s1 c1 | s2 s3 c2\n") // the slow clock preserves S1's lease
	fmt.Fprintf(&b, "at 6.6s %s\nat 7s get c1 x via s1\n", write)
	return b.String()
}

func TestAStaleReadAfterBurstsIsProvedWithEachKindOfReads(t *testing.T) {
	kinds := map[string]string{
		"log":   "without reads-through-log",
		"index": "reads index\nwithout confirm-before-read",
		"lease": "reads lease",
	}
	for kind, settings := range kinds {
		for _, bursts := range []int{3, 50} {
			for _, write := range []string{"append c2 x z", "put c2 x z"} {
				t.Run(fmt.Sprintf("reads %s, %d bursts, %s", kind, bursts, write), func(t *testing.T) {
					s := openIdle(t, ours(), staleReadAfterBursts(settings, bursts, write))
					for !s.AdvanceTo(ms(7100)) {
					}

					var view cluster.View
					s.View(&view)
					expect.Equal(t, "linearizable in the view", view.Verdict.Linearizable, check.No)
					expect.Equal(t, "linearizable in the final verdict", s.Final().Linearizable, check.No)
				})
			}
		}
	}
}

// A leader that replies before it commits leaves no record of the log order, so the Get's long result is unknown.
func TestAReadThatMissesALostWriteAfterBurstsIsProved(t *testing.T) {
	for _, bursts := range []int{3, 50} {
		var b strings.Builder
		b.WriteString("servers 3\nclients 5\nfor 8s\nwithout answer-after-commit check-quorum\nat 10ms timeout s1\n")
		for i := range bursts {
			fmt.Fprintf(&b, "at %dms fire 5 x\n", 300+100*i)
		}
		b.WriteString("at 6s partition s1 c1 | s2 s3 c2\nat 6.1s append c1 x lost\nat 7s get c2 x\n")
		s := openIdle(t, ours(), b.String())

		for !s.AdvanceTo(ms(8000)) {
		}

		expect.Equal(t, fmt.Sprintf("linearizable after %d bursts", bursts), s.Final().Linearizable, check.No)
	}
}
