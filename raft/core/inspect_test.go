package core

import (
	"testing"

	"raftarium/internal/testutil/litter"
	"raftarium/raft"
)

// busy returns a leader with Saves, appends, a transfer, a read and a snapshot in progress.
func busy() *Node {
	n := new(Node)
	without := []string{"pre-vote", "no-proposals-in-transfer"}
	for _, ev := range []raft.Event{
		&raft.Start{ID: 1, Servers: []raft.ID{1, 2, 3}, Timing: raft.DefaultTiming, Without: without},
		&raft.TimerFired{Key: raft.TimerElection},
		&raft.Saved{Seq: 1},
		&raft.Deliver{From: 2, Msg: &raft.RequestVoteReply{Term: 1, Granted: true}},
		&raft.Saved{Seq: 2},
		&raft.Deliver{From: 2, Msg: &raft.AppendEntriesReply{Term: 1, Success: true, Index: 1}},
		&raft.Compact{Index: 1, State: []byte("state")},
		&raft.TransferLeadership{Handle: 9, To: 3},
		&raft.Read{Handle: 8, Lease: true},
		&raft.Propose{Proposals: []raft.Proposal{{Handle: 7, Data: []byte("x")}}},
	} {
		n.Step(ev, new(raft.Effects))
	}
	return n
}

// TestInspectOverwritesEveryField compares an overwritten status with a new one. It
// fails if a new field of raft.Status is only set in some cases.
func TestInspectOverwritesEveryField(t *testing.T) {
	standing := new(Node)
	var out raft.Effects
	standing.Step(&raft.Start{ID: 1, Servers: []raft.ID{1, 2, 3}, Timing: raft.DefaultTiming}, &out)
	follower := standing.Clone().(*Node)
	standing.Step(&raft.TimerFired{Key: raft.TimerElection}, &out)
	follower.Step(&raft.Deliver{From: 2, Msg: &raft.AppendEntries{Term: 1, Entries: []raft.Entry{{Term: 1, Index: 1}}}}, &out)
	for name, n := range map[string]*Node{
		"not started": new(Node), "leader": busy(), "in a pre-vote": standing, "follower": follower,
	} {
		t.Run(name, func(t *testing.T) {
			var want, got raft.Status
			litter.Fill(&got)
			got.NoLog = false // NoLog is an input
			n.Inspect(&want)
			n.Inspect(&got)
			if old := litter.Differences(got, want); len(old) > 0 {
				t.Errorf("given a used Status, Inspect leaves old data in %v, want every field overwritten", old)
			}
		})
	}
}

func TestInspectWithNoLogDropsTheOldLog(t *testing.T) {
	st := raft.Status{NoLog: true, Log: make([]raft.Entry, 9)}
	busy().Inspect(&st)
	if st.Log != nil {
		t.Errorf("after Inspect with NoLog into a Status that held 9 entries, Log is a slice of length %d, want nil", len(st.Log))
	}
}
