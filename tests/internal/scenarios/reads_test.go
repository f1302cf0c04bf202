package scenarios

import (
	"fmt"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

func init() {
	promises["lease-holds.txt"] = leaseHolds
	promises["lease-broken.txt"] = leaseBroken
}

// wantNote checks that the narration contains the words between two times.
func (r *run) wantNote(words string, from, to time.Duration) {
	r.t.Helper()
	var text string
	for _, kind := range []cluster.NoteKind{cluster.NoteClient, cluster.NoteOther} {
		for _, n := range r.notes(kind, from, to) {
			text += n.Text + "\n"
		}
	}
	expect.Contains(r.t, fmt.Sprintf("the narration from %v to %v", from, to), text, words)
}

func leaseHolds(r *run) {
	r.to(380 * time.Millisecond)
	expect.Equal(r.t, "S1 has a lease soon after the partition", r.server(1).Raft.Lease, true)
	expect.Equal(r.t, "S1's lease timer is running", r.server(1).Lease.Running, true)
	expect.Equal(r.t, "the length of S1's lease", r.server(1).Lease.Total, 270*time.Millisecond)
	expect.Equal(r.t, "committed entries, to which Gets add none", r.view.Stats.Committed, 2)
	r.wantNote("S1 answers C1's Get as of entry 2 under its lease", 350*time.Millisecond, 380*time.Millisecond)
	r.to(490 * time.Millisecond)
	expect.Equal(r.t, "S1 has a lease at 490ms", r.server(1).Raft.Lease, true)
	r.to(520 * time.Millisecond)
	expect.Equal(r.t, "S1 has a lease at 520ms", r.server(1).Raft.Lease, false)
	r.wantCleanEnd()
	r.wantNote("S1 asks a majority whether it still leads, before it answers C1's Get of x", 725*time.Millisecond, 790*time.Millisecond)
	expect.Equal(r.t, "C1's final read", r.read(1), "new")
}

func leaseBroken(r *run) {
	r.to(755 * time.Millisecond)
	expect.Equal(r.t, "C1's stale read", r.read(1), "old")
	r.wantNote("S1 answers C1's Get as of entry 2 under its lease", 725*time.Millisecond, 755*time.Millisecond)
	v := r.end()
	expect.Equal(r.t, "safety holds despite the stale read", v.Safety, true)
	expect.Equal(r.t, "exactly once holds despite the stale read", v.ExactlyOnce, true)
	expect.Equal(r.t, "the history with the stale read is linearizable", v.Linearizable, check.No)
	r.wantFirstViolation(check.Linearizability, 725*time.Millisecond, 755*time.Millisecond)
	for what, change := range map[string]func(*script.Scenario){
		"with ReadIndex":         func(sc *script.Scenario) { sc.Config.Reads = kv.ReadsByIndex },
		"with an accurate clock": selectSecondFuture,
	} {
		other := open(r.t, r.name, r.seed, change)
		v := other.end()
		if !v.OK() {
			r.t.Errorf("%s: got the violations %+v, want none", what, v.Violations)
		}
		expect.Equal(r.t, "the verdict on linearizability "+what, v.Linearizable, check.Yes)
		expect.Equal(r.t, "C1 still waits "+what, other.client(1).Busy, true)
	}
}
