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
	r.to(1499 * time.Millisecond)
	expect.Equal(r.t, "S1 has a lease before the partition", r.server(1).Raft.Lease, true)
	expect.Equal(r.t, "S1's lease timer is running", r.server(1).Lease.Running, true)
	expect.Equal(r.t, "the length of S1's lease", r.server(1).Lease.Total, 270*time.Millisecond)
	expect.Equal(r.t, "committed entries, to which Gets add none", r.view.Stats.Committed, 2)
	r.to(1790 * time.Millisecond)
	expect.Equal(r.t, "S1 has a lease at 1.79s", r.server(1).Raft.Lease, false)
	expect.Equal(r.t, "C1's last read at 1.79s", r.read(1), "old")
	expect.Equal(r.t, "C1's completed operations at 1.79s", r.client(1).Completed, 5)
	r.wantNote("S1 answers C1's Get as of entry 2 under its lease", 1500*time.Millisecond, 1700*time.Millisecond)
	r.to(2900 * time.Millisecond)
	r.wantNote("S1 asks a majority whether it still leads, before it answers C1's Get of x", 1800*time.Millisecond, 1850*time.Millisecond)
	expect.Equal(r.t, "C1 waits before the heal", r.client(1).Busy, true)
	expect.Equal(r.t, "C3's read before the heal", r.read(3), "new")
	r.wantCleanEnd()
	expect.Equal(r.t, "C1's final read", r.read(1), "new")
}

func leaseBroken(r *run) {
	r.to(2350 * time.Millisecond)
	expect.Equal(r.t, "C3's read", r.read(3), "new")
	expect.Equal(r.t, "C1's later, stale read", r.read(1), "old")
	r.wantNote("S1 answers C1's Get as of entry 2 under its lease", 2300*time.Millisecond, 2350*time.Millisecond)
	v := r.end()
	expect.Equal(r.t, "safety holds despite the stale read", v.Safety, true)
	expect.Equal(r.t, "exactly once holds despite the stale read", v.ExactlyOnce, true)
	expect.Equal(r.t, "the history with the stale read is linearizable", v.Linearizable, check.No)
	r.wantFirstViolation(check.Linearizability, 2300*time.Millisecond, 2350*time.Millisecond)
	for what, change := range map[string]func(*script.Scenario){
		"with ReadIndex": func(sc *script.Scenario) { sc.Config.Reads = kv.ReadsByIndex },
		"with an accurate clock": func(sc *script.Scenario) {
			sc.Steps = append(sc.Steps[:4:4], sc.Steps[5:]...)
		},
	} {
		other := open(r.t, r.name, r.seed, change)
		v := other.end()
		if !v.OK() {
			r.t.Errorf("%s: got the violations %+v, want none", what, v.Violations)
		}
		expect.Equal(r.t, "the verdict on linearizability "+what, v.Linearizable, check.Yes)
		expect.Equal(r.t, "C1's read "+what, other.read(1), "new")
	}
}
