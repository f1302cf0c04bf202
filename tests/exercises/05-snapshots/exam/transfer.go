package exam

// Code that never snapshots would survive the fault tests. These helpers force a snapshot, so that such code earns no
// points.

import (
	"fmt"
	"slices"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/subject"
	"raftarium/tests/exercises/lab"
)

// manyPuts operations fill more than twice logLimit, forcing compaction.
const manyPuts = 60

// transfer tracks the snapshots that a follower receives.
type transfer struct {
	follower raft.ID
	sender   raft.ID // who sent the latest InstallSnapshot
	saved    *subject.Event
}

func watchTransfer(r *lab.T, follower raft.ID) *transfer {
	t := &transfer{follower: follower}
	arrived := subject.Message(r, func(from, to raft.ID, _ *raft.InstallSnapshot) bool {
		if to == follower {
			t.sender = from
		}
		return to == follower
	})
	isSnapshot := func(s raft.Save) bool { return s.Snapshot != nil }
	t.saved = subject.Step(r, func(id raft.ID, _ raft.Event, out *raft.Effects) bool {
		return id == follower && arrived.Happened() && slices.ContainsFunc(out.Saves, isSnapshot)
	})
	return t
}

// await waits until the follower starts saving the leader's snapshot.
func (t *transfer) await(r *lab.T) {
	what := fmt.Sprintf("%v missed %d operations, so it should receive the leader's snapshot and save it", t.follower, manyPuts)
	r.Wants(lab.CatchUp, what, func() string {
		switch {
		case t.saved.Happened():
			return ""
		case t.sender == raft.None:
			return "it has received no InstallSnapshot"
		}
		return "it has received an InstallSnapshot without saving a snapshot"
	})
}

// crashAndCompact crashes a follower, and lets the other servers compact entries that it lacks. It returns the
// follower. Client 1 must be idle.
func crashAndCompact(r *lab.T) raft.ID {
	follower := r.Others(r.Elected(waitLimit))[0]
	r.Do("crash %v", follower)
	puts(r, manyPuts)
	awaitCompaction(r)
	return follower
}

// restartAndInstall restarts the follower returned by crashAndCompact, and returns the snapshot's sender once the
// follower starts saving it.
func restartAndInstall(r *lab.T, follower raft.ID) (sender raft.ID) {
	t := watchTransfer(r, follower)
	r.Do("restart %v", follower)
	t.await(r)
	return t.sender
}

func awaitCompaction(r *lab.T) {
	what := fmt.Sprintf("after %d operations, a server should have replaced the beginning of its log with a snapshot", manyPuts)
	r.Wants(waitLimit, what, func() string {
		if subject.HasSnapshot(r) {
			return ""
		}
		return "no server has a snapshot"
	})
}

// withSnapshot makes test also require a snapshot. Otherwise students would pass it at the outset and then lose its
// points, because the first steps leave the cluster unable to handle faults.
func withSnapshot(test lab.Test) lab.Test {
	play := test.Play
	test.Play = func(r *lab.Run) error {
		if err := play(r); err != nil {
			return err
		}
		return lab.Steps(forceSnapshot)(r)
	}
	return test
}

func forceSnapshot(r *lab.T) {
	if subject.HasSnapshot(r) {
		return
	}
	r.Settle(lab.CatchUp)
	puts(r, manyPuts)
	awaitCompaction(r)
}
