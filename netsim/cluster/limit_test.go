package cluster_test

import (
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// A narrated run stops at its memory limit, always at the same event. The narration and the errors
// of later actions state the reason.
func TestRunStopsAtItsMemoryLimit(t *testing.T) {
	slow.Test(t, "runs until it reaches a limit")
	var ends []uint64
	for range 2 {
		s := open(t, config(nil), cluster.Options{Narrate: true, Memory: 8 << 20})
		at := 0
		for ; at < 1000 && s.Full() == nil; at++ {
			pass(s, at*1000)
		}
		err := s.Full()
		if err == nil || !strings.Contains(err.Error(), "memory limit of 8 MB") {
			t.Fatalf("after %d s: Full() = %v, want an error about the memory limit of 8 MB", at, err)
		}
		events := s.Events()
		pass(s, at*1000+5000)
		expect.Equal(t, "events 5 s after the limit", s.Events(), events)
		expect.Equal(t, "Step succeeds after the limit", s.Step(), false)
		if _, did := s.Do("crash s1"); did == nil || did.Error() != err.Error() {
			t.Errorf("`crash s1` after the limit: got the error %v, want %q", did, err)
		}
		notes, _ := s.Notes(0)
		if !slices.ContainsFunc(notes, func(n cluster.Note) bool { return n.ID == s.Events() && n.Text == err.Error() }) {
			t.Errorf("want the note %q at event %d, but the last notes are %+v", err, s.Events(), notes[max(0, len(notes)-3):])
		}
		c := s.Clone()
		if c.Full() == nil {
			t.Error("the clone's Full() = nil, want the memory limit error")
		}
		expect.Equal(t, "the clone's digest, compared with the stopped original's", c.Digest(), s.Digest())
		ends = append(ends, s.Digest())
	}
	if ends[0] != ends[1] {
		t.Errorf("two runs of one scenario end with the digests %x, want them to stop at the same event", ends)
	}
}

// The estimate is close to the measured heap size for all kinds of runs.
func TestMemoryEstimateIsNearTheHeapSize(t *testing.T) {
	slow.Test(t, "makes long runs")
	for name, c := range map[string]struct {
		change func(*script.Config)
		opt    cluster.Options
	}{
		"narrated": {nil, cluster.Options{Narrate: true}},
		"plain":    {nil, cluster.Options{Trace: -1}},
		"appends":  {func(c *script.Config) { c.Workload = script.Appends }, cluster.Options{Trace: -1}},
		"restarts": {func(c *script.Config) { c.Faults = []script.Fault{script.FaultCrash} }, cluster.Options{Trace: -1}},
		"compacts": {func(c *script.Config) { c.Snapshot = 100_000 }, cluster.Options{Trace: -1}},
	} {
		t.Run(name, func(t *testing.T) {
			before := heap()
			s := open(t, config(func(cfg *script.Config) {
				cfg.For = 150 * time.Second
				if c.change != nil {
					c.change(cfg)
				}
			}), c.opt)
			for !s.AdvanceTo(netTime(150 * time.Second)) {
			}
			// The trace, the notes and the network with its old messages hardly grow with a run.
			const always = 4 << 20
			took, size := heap()-before, cluster.Size(s.World)+always
			if size < took*3/4 || size > 2*took {
				t.Errorf("the heap grew by %d MB for %d entries, but the estimate is %d MB; want 75%% to 200%% of the heap", took>>20, s.Stats().Committed, size>>20)
			}
			t.Logf("%d KB after %d entries, estimated as %d KB", took>>10, s.Stats().Committed, size>>10)
			runtime.KeepAlive(s)
		})
	}
}

// heap is the memory in use, in bytes.
func heap() int {
	runtime.GC()
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int(m.HeapAlloc)
}
