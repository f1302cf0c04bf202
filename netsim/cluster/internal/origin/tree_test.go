package origin

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"raftarium/raft"
)

func TestTreeHasSurvivingLogsBeforeOverwrittenOnes(t *testing.T) {
	m, _ := newModel(Target{Logs: [][]raft.Term{{1}}, Terms: []raft.Term{2}}, superset)
	var got []string
	for _, l := range m.tree {
		got = append(got, fmt.Sprint(l.log, l.overwritten, l.survivingPrefix))
	}
	want := []string{"[] false 0", "[1] false 1", "[1 1] true 1", "[2] true 0", "[1 2] true 1"}
	if !slices.Equal(got, want) {
		t.Errorf("the tree's nodes (log, overwritten, surviving prefix) are %q, want %q", got, want)
	}
}

func TestCountHoldersAgreesWithANaiveCount(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 200 {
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
					t.Fatalf("log %d has %d holders: counted as having more than %d = %t, want %t", id, n, k, got, want)
				}
			}
		}
	}
}
