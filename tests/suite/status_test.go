package suite

import (
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// lazyNode is a correct Raft whose Inspect leaves something out.
type lazyNode struct {
	raft.Machine
	omit func(*raft.Status)
}

func (n lazyNode) Clone() raft.Machine { return lazyNode{n.Machine.Clone(), n.omit} }

func (n lazyNode) Inspect(st *raft.Status) {
	n.Machine.Inspect(st)
	n.omit(st)
}

func TestOutcomeNamesAnEmptyStatusField(t *testing.T) {
	for _, c := range []struct {
		test  string
		omit  func(*raft.Status)
		fails bool
		words string
	}{
		{"TestInitialElection", func(st *raft.Status) { st.Reset() }, true, "Inspect never sets Role"},
		{"TestBasicAgree", func(st *raft.Status) { st.Applied = 0 }, true, "Inspect doesn't set Applied"},
		{"TestRejoin", func(st *raft.Status) { st.Log = nil }, true, "Inspect doesn't set Log"},
		{"TestSnapshotInit", func(st *raft.Status) { st.Snapshot = raft.SnapshotStatus{} }, true, "Inspect doesn't set Snapshot"},
		{"TestBasicAgree", func(st *raft.Status) { st.Commit = 0 }, false, "Inspect never sets Commit"},
		{"TestSnapshotBasic", func(st *raft.Status) { st.Log = nil }, false, "Inspect doesn't set Log"},
	} {
		t.Run(c.test+"/"+c.words, func(t *testing.T) {
			code := builtin.Code()
			newNode := code.Raft.New
			code.Raft.New = func() raft.Machine { return lazyNode{newNode(), c.omit} }
			test, _ := Named(c.test)

			result, err := test.Run(code, 1)

			expect.Equal(t, "the test fails", err != nil, c.fails)
			outcome := result.Caveats
			if err != nil {
				outcome = err.Error()
			}
			if !strings.Contains(outcome, c.words) {
				t.Errorf("the outcome is %q, want it to contain %q", outcome, c.words)
			}
		})
	}
}

func TestOwnMachinesPassWithoutCaveats(t *testing.T) {
	for _, test := range append(RaftTests(), RaftSnapshotTests()...) {
		result, err := test.Run(builtin.Code(), 1)
		if err != nil || result.Caveats != "" {
			t.Errorf("%s gives the caveats %q and the error %v, want neither", test.Name, result.Caveats, err)
		}
	}
}
