package tests

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// If all disks are slow, no other server could do better, and an election may never succeed.
func TestLeaderStaysIfAllDisksAreSlow(t *testing.T) {
	t.Parallel()
	for seed := range uint64(slow.Count(6, 60)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 4))
			servers := 3 + r.IntN(5)
			text := fmt.Sprintf(`
			seed %d
			servers %d
			clients %d
			latency 1ms..%dms
			for 40s

			at 0s timeout s1`,
				seed, servers, 1+r.IntN(2), 1+r.IntN(30))
			fastest, spread := 2500+r.IntN(3000), []int{1, 100, 2000}[seed%3]
			for id := 1; id <= servers; id++ {
				text += fmt.Sprintf("\nat 1s disk s%d %dms", id, fastest+r.IntN(spread))
			}
			sc, err := script.Parse(strings.NewReader(text), "slow disks")
			if err != nil {
				t.Fatalf("parsing the scenario: %v%s", err, text)
			}
			s, err := cluster.Open(ours(), sc, cluster.Options{Trace: -1})
			if err != nil {
				t.Fatalf("opening the scenario: %v%s", err, text)
			}
			runTo(s, sc.Config.For)
			if elections := s.Stats().Elections; elections != 1 {
				t.Errorf("got %d elections, want only the first, because no other leader could do better; scenario:%s", elections, text)
			}
		})
	}
}
