package conformance_test

import (
	"slices"
	"testing"

	"raftarium/internal/conformance"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

func hideLog(st *raft.Status)      { st.Log = nil }
func hideCommit(st *raft.Status)   { st.Commit = 0 }
func hideKeys(st *kv.ServerStatus) { st.Keys = nil }

func TestAnOmittedFieldLeavesTestsUncheckedAndFailsNone(t *testing.T) {
	slow.Test(t, "runs all tests for each field")
	node := func(hide func(*raft.Status)) cluster.Code { return alter(builtin.Code(), altered{inspect: hide}) }
	hunts := []string{"TestRandomRuns", "TestOldTermCommits"}
	for _, c := range []struct {
		field     string
		code      cluster.Code
		unchecked []string // the tests that must name the field
	}{
		{"Role", node(func(st *raft.Status) { st.Role = raft.Follower }), hunts},
		{"Term", node(func(st *raft.Status) { st.Term = 0 }), hunts},
		{"Commit", node(hideCommit), hunts},
		{"Log", node(hideLog), []string{"TestRequests", "TestLateReplies", "TestOldTermCommits"}},
		{"Peers", node(func(st *raft.Status) { st.Peers = nil }), []string{"TestRandomRuns"}},
		{"Keys", alterServer(builtin.Code(), alteredServer{inspect: hideKeys}), []string{"TestRandomRuns"}},
	} {
		t.Run(c.field, func(t *testing.T) {
			for _, test := range conformance.Tests() {
				got := test.Run(c.code, 1)
				if slices.Contains(c.unchecked, test.Name) {
					expectResult(t, got, conformance.NotChecked, c.field)
				} else if got.Outcome == conformance.Failed {
					t.Errorf("%s: got the failure %v, want none", test.Name, got)
				}
			}
		})
	}
}

func TestAnOmittedFieldHidesNoMistake(t *testing.T) {
	for _, c := range []struct {
		field, test string
		code        cluster.Code
		want        string
	}{
		{"Log", "TestRequests", alter(without("one-vote-per-term"), altered{inspect: hideLog}), "voted twice"},
		{"Commit", "TestRandomRuns", alter(without("majority-to-win"), altered{inspect: hideCommit}), "First fill in raft.Status.Commit"},
		{"Keys", "TestRandomRuns", alterServer(builtin.Code(), alteredServer{start: applyDuplicates, inspect: hideKeys}), "violated linearizability"},
	} {
		t.Run(c.field, func(t *testing.T) { expectResult(t, run(t, c.test, c.code), conformance.Failed, c.want) })
	}
}
