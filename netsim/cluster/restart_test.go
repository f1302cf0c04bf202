package cluster_test

import (
	"reflect"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/litter"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/kv/server"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/raft/core"
)

// plainNode and plainServer have only the methods of the contract, like a student's machines. They
// copy the log at a start and apply all of it.
type (
	plainNode   struct{ raft.Machine }
	plainServer struct{ kv.Server }
)

func (n plainNode) Clone() raft.Machine { return plainNode{n.Machine.Clone()} }
func (s plainServer) Clone() kv.Server  { return plainServer{s.Server.Clone()} }

// plain returns our code with only the methods of the contract.
func plain() cluster.Code {
	code := ours()
	code.Raft.New = func() raft.Machine { return plainNode{core.New()} }
	code.Server.New = func() kv.Server { return plainServer{server.New()} }
	return code
}

// Sharing data at a restart only saves work. The state, the digest and the verdict equal those of
// servers that apply their whole logs again.
func TestSharingDataAtARestartDoesNotChangeTheRun(t *testing.T) {
	slow.Test(t, "compares many long runs")
	for i, variant := range []struct {
		name   string
		change func(*script.Config)
	}{
		{"defaults", func(*script.Config) {}},
		{"appends", func(c *script.Config) { c.Loss, c.Workload, c.Keys = 0, script.Appends, 2 }},
		{"window", func(c *script.Config) { c.Window, c.Clients = 4, 3 }},
		{"sessions", func(c *script.Config) { c.Sessions = 3 }},
		{"without expire-through-log", func(c *script.Config) { c.Sessions, c.Without = 3, []string{"expire-through-log"} }},
		{"without register-through-log", func(c *script.Config) { c.Sessions, c.Without = 3, []string{"register-through-log"} }},
		{"without session-table", func(c *script.Config) { c.Without = []string{"session-table"} }},
		{"without check-applied-entry", func(c *script.Config) { c.Without = []string{"check-applied-entry"} }},
		{"without election-restriction", func(c *script.Config) { c.Without = []string{"election-restriction"} }},
		{"leases", func(c *script.Config) { c.Reads = kv.ReadsByLease }},
		{"snapshots", func(c *script.Config) { c.Snapshot = 20_000 }},
	} {
		t.Run(variant.name, func(t *testing.T) {
			t.Parallel()
			cfg := config(func(c *script.Config) {
				c.Seed, c.For, c.Latency.Max = uint64(i+1), 30*time.Second, 4*time.Millisecond
				c.Faults = []script.Fault{script.FaultCrash, script.FaultPartition}
				variant.change(c)
			})
			// After a rule is switched during a run, applying the log again may give a different
			// state.
			steps := []script.Step{
				{At: netTime(12 * time.Second), Action: script.Without{Rules: []string{"dedup-at-apply"}}},
				{At: netTime(16 * time.Second), Action: script.With{Rules: []string{"dedup-at-apply"}}},
			}
			var runs [2]*cluster.Session
			for k, code := range []cluster.Code{ours(), plain()} {
				var err error
				if runs[k], err = cluster.Open(code, &script.Scenario{Config: cfg, Steps: steps}, cluster.Options{Trace: -1}); err != nil {
					t.Fatalf("opening the run with sharing = %t: %v", k == 0, err)
				}
				for !runs[k].AdvanceTo(netTime(cfg.For)) {
				}
			}
			a, b := runs[0], runs[1]
			var x, y cluster.View
			a.View(&x)
			b.View(&y)
			expect.Equal(t, "digest with sharing, compared with the run without", a.Digest(), b.Digest())
			if !reflect.DeepEqual(x, y) {
				t.Errorf("after %d entries, the views with and without sharing differ in %v, want them equal", a.Stats().Committed, litter.Differences(x, y))
			}
			if x, y := a.Final(), b.Final(); !reflect.DeepEqual(x, y) {
				t.Errorf("with sharing, the verdict is %+v\nwant the same as without: %+v", x, y)
			}
			if less, all := applied(a), applied(b); len(cfg.Without) == 0 && cfg.Snapshot == 0 && less >= all {
				t.Errorf("with sharing, the services applied %d entries, want fewer than the %d without", less, all)
			}
		})
	}
}

func applied(s *cluster.Session) uint64 {
	n, _ := cluster.Work(s.World)
	return n
}

// A run that takes ten times as long costs at most twelve times as much, though servers
// restart with ever longer logs.
func TestTheCostOfRestartsDoesNotGrowWithTheLog(t *testing.T) {
	slow.Test(t, "simulates ten minutes with faults")
	work := func(length time.Duration) (n, copied, committed int) {
		s := open(t, config(func(c *script.Config) {
			c.For, c.Loss = length, 0
			c.Faults = []script.Fault{script.FaultCrash, script.FaultPartition, script.FaultPause}
		}), cluster.Options{Trace: -1, NoHistory: true})
		for !s.AdvanceTo(netTime(length)) {
		}
		applied, copied := cluster.Work(s.World)
		return int(applied), copied, int(s.Stats().Committed)
	}
	few, _, _ := work(60 * time.Second)
	many, copied, committed := work(600 * time.Second)
	if many > 12*few {
		t.Errorf("services applied %d entries in one minute and %d in ten, want at most 12 times as many", few, many)
	}
	if copied > 4*committed {
		t.Errorf("%d entries were copied for a log of %d, want at most 4 times as many", copied, committed)
	}
	t.Logf("applied %d entries in one minute and %d in ten; copied %d for a log of %d", few, many, copied, committed)
}
