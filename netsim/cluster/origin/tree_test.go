package origin

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
)

func TestTreeHasSurvivingLogsBeforeOverwrittenOnes(t *testing.T) {
	m, _ := newModel(Target{Logs: [][]raft.Term{{1}}, Terms: []raft.Term{2}}, superset)
	var got []string
	for _, l := range m.tree {
		kind := "surviving"
		if l.overwritten {
			kind = "overwritten"
		}
		got = append(got, fmt.Sprintf("%s %v, prefix node %d", kind, l.log, l.survivingPrefix))
	}
	want := []string{"surviving [], prefix node 0", "surviving [1], prefix node 1", "overwritten [1 1], prefix node 1", "overwritten [2], prefix node 0", "overwritten [1 2], prefix node 1"}
	expect.DeepEqual(t, "the tree's logs and the nodes of their longest surviving prefixes, for the final log [1] in term 2", got, want)
}

func TestCountHoldersAgreesWithANaiveCount(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for round := range 200 {
		logs := make([]set, 1+random.IntN(9))
		var holders [setCapacity]int
		for i := range logs {
			logs[i] = set(random.Uint64())
			for id := range logs[i].all() {
				holders[id]++
			}
		}
		for k, held := range countHolders(logs) {
			for id, n := range holders {
				if got, want := held.has(id), n > k; got != want {
					t.Fatalf("round %d: %d of %d servers hold log %d; countHolders finds more than %d: got %t, want %t", round, n, len(logs), id, k, got, want)
				}
			}
		}
	}
}
