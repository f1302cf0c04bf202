package script

import (
	"testing"

	"raftarium/raft"
)

func TestACommittedEntryNeedsAnAnchor(t *testing.T) {
	g := Given{Logs: [][]raft.Term{{1, 2, 4}, {1, 2}, {1, 3}}, Committed: 2}
	if c := g.Contradiction(3); c == nil || c.Rule != ruleCompleteness {
		t.Errorf("without an anchor: got %v, want %s", c, ruleCompleteness)
	}
	g.Logs[1] = g.Logs[0]
	if c := g.Contradiction(3); c != nil {
		t.Errorf("with an anchor: got %v, want no contradiction", c)
	}
}
