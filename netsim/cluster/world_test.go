package cluster_test

import (
	"fmt"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

func netTime(d time.Duration) netsim.Time { return netsim.Time(d) }

func TestAQuietClusterServesItsClients(t *testing.T) {
	s, v := run(t, config(nil))
	st := s.Stats()
	wantLinearizable(t, v)
	expect.Equal(t, "verdict on progress", v.Progress, check.Yes)
	if st.Puts+st.Appends+st.Gets < 1000 {
		t.Errorf("operations in 10 s: got %v, want at least 1000", st.Puts+st.Appends+st.Gets)
	}
	t.Logf("%+v digest %x", st, s.Digest())
}

func TestClusterStaysCorrectUnderRandomFaults(t *testing.T) {
	for seed := uint64(1); seed <= uint64(slow.Count(4, 20)); seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			s, v := run(t, config(func(c *script.Config) {
				c.Seed = seed
				c.Loss, c.Duplicate, c.Reorder = netsim.Percent(5), netsim.Percent(2), netsim.Percent(2)
				c.Faults = []script.Fault{script.FaultCrash, script.FaultPartition, script.FaultPause}
			}))
			if !v.OK() {
				t.Errorf("got the verdict %+v, want no violation; the statistics are %+v", v, s.Stats())
			}
			expect.Equal(t, "verdict on linearizability", v.Linearizable, check.Yes)
			expect.Equal(t, "verdict on progress", v.Progress, check.Yes)
		})
	}
}

func BenchmarkRun(b *testing.B) {
	cfg := config(func(c *script.Config) { c.For = 60 * time.Second })
	b.ReportAllocs()
	var st cluster.Stats
	for b.Loop() {
		s := open(b, cfg, cluster.Options{})
		s.AdvanceTo(netTime(cfg.For))
		s.Final()
		st = s.Stats()
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/float64(st.Events), "ns/event")
	b.ReportMetric(60*float64(b.N)/b.Elapsed().Seconds(), "x-real-time")
	b.ReportMetric(float64(st.Events), "events")
}
