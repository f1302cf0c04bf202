package script

import (
	"testing"

	"raftarium/raft"
)

func TestCommittedOldEntryNeedsALaterEntryOnAMajority(t *testing.T) {
	g := Given{Logs: [][]raft.Term{{1, 2, 4}, {1, 2}, {1, 3}}, Committed: 2}
	if c := g.Contradiction(3); c == nil || c.Rule != ruleCompleteness {
		t.Errorf("with the entry of term 4 only on S1: got the contradiction %v, want %s", c, ruleCompleteness)
	}
	g.Logs[1] = g.Logs[0]
	if c := g.Contradiction(3); c != nil {
		t.Errorf("with the entry of term 4 on a majority: got %v, want no contradiction", c)
	}
}
