package cluster_test

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

func TestViewLogEndsOmitsOnlyOlderEntries(t *testing.T) {
	const text = "servers 5\nclients 10\nlatency 1ms\ndisk 1ms\nfor 5s\nseed %d\n" +
		"at 10ms timeout s1\nat 2s crash s5\nat 2s isolate s1\nat 3s heal\n"
	for seed := 1; seed <= 3; seed++ {
		sc, err := script.Parse(strings.NewReader(fmt.Sprintf(text, seed)), "test")
		if err != nil {
			t.Fatalf("parsing the scenario: %v", err)
		}
		s := open(t, sc.Config, cluster.Options{Narrate: true}, sc.Steps...).Clone() // only a clone's views copy the logs
		s.AdvanceTo(ms(3000))

		var whole, ends cluster.View
		overwriting := 0
		for s.Now() < ms(3100) && s.Step() && !t.Failed() {
			s.View(&whole)
			s.ViewLogEnds(&ends)
			for i := range whole.Servers {
				got, want := &ends.Servers[i], &whole.Servers[i]
				if len(want.Overwriting) > 0 || s.Events()%100 == 0 {
					expectSameLogEnd(t, fmt.Sprintf("seed %d, event %d, %v", seed, s.Events(), want.ID), got, want)
				}
				overwriting += len(want.Overwriting)
			}
		}
		if overwriting == 0 {
			t.Errorf("setup: with seed %d no entry is overwritten, want some of S1's", seed)
		}
	}
}

func expectSameLogEnd(t *testing.T, where string, got, want *cluster.ServerView) {
	t.Helper()
	if len(got.Raft.Log) >= len(want.Raft.Log) {
		t.Errorf("%s: the log has %d entries, want fewer than all %d", where, len(got.Raft.Log), len(want.Raft.Log))
	}

	var wantLog []raft.Entry
	for i := got.Raft.FirstIndex(); i <= want.Raft.Last(); i++ {
		wantLog = append(wantLog, *want.Raft.Entry(i))
	}
	expect.DeepEqual(t, where+": the log's end", got.Raft.Log, wantLog)
	expect.DeepEqual(t, where+": the entries being overwritten", got.Overwriting, want.Overwriting)
}
