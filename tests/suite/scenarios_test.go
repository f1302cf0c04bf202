package suite

import (
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

func TestEachFunctionRunsItsTestWithTheCodeAndSeed(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	t.Setenv("TMP", t.TempDir()) // for Windows
	functions := []func(T, cluster.Code, uint64){
		InitialElection, ReElection, ManyElections, BasicAgree, RPCBytes, FollowerFailure, LeaderFailure,
		FailAgree, FailNoAgree, ConcurrentStarts, Rejoin, Backup, Count, Persist1, Persist2, Persist3, Figure8,
		UnreliableAgree, Figure8Unreliable, ReliableChurn, UnreliableChurn, SnapshotBasic, SnapshotInstall,
		SnapshotInstallUnreliable, SnapshotInstallCrash, SnapshotInstallUnCrash, SnapshotAllCrash, SnapshotInit,
	}
	broken := ours
	broken.Raft.New = func() raft.Machine { panic("my bug") }
	for i, test := range slices.Concat(RaftTests(), RaftSnapshotTests()) {
		t.Run(test.Name, func(t *testing.T) {
			if i >= len(functions) {
				t.Fatal("this test has no exported function in the list, want one for each Raft test")
			}
			var log errorLog
			functions[i](&log, broken, 7)
			expect.Contains(t, "the failure with seed 7 and a Raft that panics", log.String(), "^"+test.Name+"$' -seed 7 ", "my bug")
		})
	}
	Rejoin(t, ours, 7)
}
