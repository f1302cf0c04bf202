package cluster_test

import (
	"fmt"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

var allReads = []kv.Reads{kv.ReadsByLog, kv.ReadsByIndex, kv.ReadsByLease}

func TestEveryReadModeIsLinearizable(t *testing.T) {
	for _, by := range allReads {
		t.Run(by.String(), func(t *testing.T) {
			for seed := uint64(1); seed <= uint64(slow.Count(2, 10)); seed++ {
				t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
					cfg := config(func(c *script.Config) {
						c.Seed, c.Reads, c.Keys = seed, by, 3
						c.Loss, c.Duplicate, c.Reorder = netsim.Percent(2), netsim.Percent(1), netsim.Percent(1)
						c.Faults = []script.Fault{script.FaultCrash, script.FaultPartition, script.FaultPause, script.FaultDisk}
					})
					s, v := run(t, cfg)
					wantLinearizable(t, v)
					if s.Stats().Gets == 0 {
						t.Error("no Get finished, want some to check")
					}
				})
			}
		})
	}
}

// A Get adds a log entry only with `reads log`.
func TestGetsWithoutTheLogLeaveNoEntries(t *testing.T) {
	for _, by := range allReads {
		t.Run("reads "+by.String(), func(t *testing.T) {
			s, v := run(t, config(func(c *script.Config) { c.Reads = by }))
			st := s.Stats()
			writes := st.Puts + st.Appends
			wantLinearizable(t, v)
			if st.Gets < 500 {
				t.Errorf("Gets finished in 10 s: got %v, want at least 500", st.Gets)
			}
			extra := uint64(st.Committed) - writes
			if by == kv.ReadsByLog && extra < st.Gets {
				t.Errorf("got %d entries besides the writes, want one for each of %d Gets", extra, st.Gets)
			}
			if by != kv.ReadsByLog && extra > 10 {
				t.Errorf("got %d entries besides the writes, want at most 10", extra)
			}
		})
	}
}

// reading returns a cluster with leader S1 and a latency of 5 ms, after a write by c1.
func reading(t *testing.T, by kv.Reads) *cluster.Session {
	t.Helper()
	s := open(t, config(func(c *script.Config) {
		c.Clients, c.Workload, c.Reads = 2, script.NoWorkload, by
		c.Latency = netsim.Exactly(5 * time.Millisecond)
	}), cluster.Options{Narrate: true, VerifyMessages: true})
	do(t, s, "timeout s1")
	wait(s, 300)
	do(t, s, "put c1 x a")
	wait(s, 100)
	return s
}

func TestIndexReadIsNarratedAndShown(t *testing.T) {
	s := reading(t, kv.ReadsByIndex)
	do(t, s, "get c1 x")
	wait(s, 6)
	var v cluster.View
	s.View(&v)
	l := v.Leader()
	expect.Equal(t, "read mode", v.Reads, kv.ReadsByIndex)
	expect.Equal(t, "reads pending in Raft", l.Raft.Reads, 1)
	if len(l.KV.Reading) != 1 {
		t.Fatalf("got %d reads pending in the service, want 1: %+v", len(l.KV.Reading), l.KV.Reading)
	}
	expect.Equal(t, "the read is confirmed before any follower has replied", l.KV.Reading[0].Confirmed, false)
	expect.Equal(t, "the lease timer is running", l.Lease.Running, false)
	wait(s, 50)
	text, _ := told(s, 0)
	expect.Contains(t, "narration", text,
		"S1 asks a majority whether it still leads, before it answers C1's Get of x",
		"S1 answers C1's Get as of entry 2 by read index",
		`C1 is done: get x returned "a"`,
	)
}

func TestLeaseReadIsNarratedAndShown(t *testing.T) {
	s := reading(t, kv.ReadsByLease)
	do(t, s, "get c1 x") // the first one only makes the leader measure its leases
	wait(s, 100)
	var v cluster.View
	s.View(&v)
	l := v.Leader()
	expect.Equal(t, "the leader has a lease", l.Raft.Lease, true)
	expect.Equal(t, "the lease timer is running", l.Lease.Running, true)
	if l.Lease.Left <= 0 || l.Lease.Left > l.Lease.Total {
		t.Errorf("%v of the lease is left, want more than 0 and at most %v", l.Lease.Left, l.Lease.Total)
	}
	expect.Equal(t, "length of the lease", l.Lease.Total, 135*time.Millisecond)
	_, from := s.Notes(0)
	messages := s.Stats().Messages
	do(t, s, "get c1 x")
	wait(s, 11)
	expect.Contains(t, "narration", text(s, from), "S1 answers C1's Get as of entry 2 under its lease, until 0.")
	if sent := s.Stats().Messages - messages; sent > 2+8 {
		t.Errorf("%d messages were sent, want at most 10: the request, its reply and one round of heartbeats", sent)
	}
	do(t, s, "isolate leader")
	wait(s, 140)
	s.View(&v)
	l = &v.Servers[0]
	expect.Equal(t, "S1's role 140 ms after it was cut off", l.Raft.Role, raft.Leader)
	expect.Equal(t, "S1 still has a lease", l.Raft.Lease, false)
	expect.Equal(t, "S1's lease timer is running", l.Lease.Running, false)
}

// A pending Get is lost with its server, and the client retries at another one.
func TestPendingReadIsRetriedAtAnotherServer(t *testing.T) {
	for _, line := range []string{"crash s1", "isolate s1", "pause s1"} {
		t.Run(line, func(t *testing.T) {
			s := reading(t, kv.ReadsByIndex)
			do(t, s, "get c1 x")
			wait(s, 6)
			do(t, s, line)
			wait(s, 1500)
			if s.Busy(1) {
				t.Errorf("after %s the Get is not answered within 1.5 s, want an answer from another server", line)
			}
			if line == "crash s1" {
				do(t, s, "restart s1")
			}
			wait(s, 500)
			wantLinearizable(t, s.Final())
		})
	}
}

func TestReadModeChangesAreClonedAndReplayed(t *testing.T) {
	s := open(t, config(nil), cluster.Options{})
	wait(s, 500)
	for _, line := range []string{"reads lease", "crash s2", "reads index", "restart s2", "reads log", "reads lease"} {
		do(t, s, line)
		wait(s, 700)
		c := s.Clone()
		wait(c, 200)
		wait(s, 200)
		if c.Digest() != s.Digest() {
			t.Fatalf("after %q: the clone's digest: got %v, want the original's %v", line, c.Digest(), s.Digest())
		}
		if string(c.AppendState(nil)) != string(s.AppendState(nil)) {
			t.Fatalf("after %q: the clone's state differs from the original's, want them equal", line)
		}
	}
	var v cluster.View
	s.View(&v)
	expect.Equal(t, "the run's read mode after `reads lease`", v.Reads, kv.ReadsByLease)
	for i := range v.Servers {
		expect.Equal(t, fmt.Sprintf("S%d's read mode after `reads lease`", i+1), v.Servers[i].KV.Reads, kv.ReadsByLease)
	}
	wantLinearizable(t, s.Final())
	again := open(t, s.Scenario().Config, cluster.Options{}, s.Scenario().Steps...)
	again.AdvanceTo(s.Now())
	expect.Equal(t, "the replay's digest, compared with the original's", again.Digest(), s.Digest())
}

// deaf is a Raft that ignores Read events, as a student's may.
type deaf struct{ raft.Machine }

func (d deaf) Step(ev raft.Event, out *raft.Effects) {
	if _, ok := ev.(*raft.Read); !ok {
		d.Machine.Step(ev, out)
	}
}

func (d deaf) Clone() raft.Machine { return deaf{d.Machine.Clone()} }

func TestRaftWithoutReadIndexAnswersGetsOnlyThroughTheLog(t *testing.T) {
	code := ours()
	code.Raft.New = func() raft.Machine { return deaf{ours().Raft.New()} }
	cfg := config(func(c *script.Config) { c.Reads, c.Workload, c.Clients = kv.ReadsByIndex, script.NoWorkload, 2 })
	s, err := cluster.Open(code, &script.Scenario{Config: cfg}, cluster.Options{})
	if err != nil {
		t.Fatalf("opening the run: %v", err)
	}
	wait(s, 500)
	do(t, s, "get c1 x")
	wait(s, 1000)
	do(t, s, "put c2 x a")
	wait(s, 300)
	expect.Equal(t, "the Get is waiting under `reads index`", s.Busy(1), true)
	expect.Equal(t, "the Put is waiting", s.Busy(2), false)
	if st := s.Stats(); st.Retries < 4 {
		t.Errorf("retries of the unanswered Get: got %v, want at least 4", st.Retries)
	}
	do(t, s, "reads log")
	wait(s, 500)
	expect.Equal(t, "the Get is waiting after `reads log`", s.Busy(1), false)
	expect.Len(t, "violations", s.Judge().Violations(), 0)
}

func wait(s *cluster.Session, ms time.Duration) { s.Advance(ms * time.Millisecond) }
