package driver

import (
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
)

// The Get is linearizable, and at the end the cluster has no leader.
func TestARejectedResultWithoutAViolationIsNoStall(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	t.Setenv("TMP", t.TempDir()) // for Windows
	const text = "servers 3\nworkload none\nfor 2s\nat 10ms timeout s1\nat 500ms get c1 x\nat 1s crash all\n"
	sc, err := script.Parse(strings.NewReader(text), "test")
	if err != nil {
		t.Fatalf("parsing the scenario: %v", err)
	}
	s, err := cluster.Open(builtin.Code(), sc, cluster.Options{})
	if err != nil {
		t.Fatalf("opening the scenario: %v", err)
	}
	for s.Stats().Gets == 0 && s.Step() {
	}

	report := ReportResult("raftarium", "test", "", builtin.Code(), sc, s.Now(), s.Events())

	expect.Contains(t, "the report", report, "it rejects the result that a client got here", "S1 gets from C1: get x", "C1 gets from S1")
	expect.Equal(t, "the report describes a stall", strings.Contains(report, "No leader"), false)
}
