package script

import (
	"testing"

	"raftarium/raft"
)

func TestCommittedOldEntryNeedsALaterEntryOnAMajority(t *testing.T) {
	g := Given{Logs: [][]raft.Term{{1, 2, 4}, {1, 2}, {1, 3}}, Committed: 2}
	if c := g.Contradiction(3); c == nil || c.Rule != ruleCompleteness {
		t.Errorf("logs %v with index 2 committed, but term 4 only on S1: got the contradiction %v, want one of %s", g.Logs, c, ruleCompleteness)
	}
	g.Logs[1] = g.Logs[0]
	if c := g.Contradiction(3); c != nil {
		t.Errorf("logs %v with index 2 committed, and term 4 on a majority: got the contradiction %v, want none", g.Logs, c)
	}
}
