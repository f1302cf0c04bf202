//go:build unix

package cluster_test

import (
	"runtime"
	"testing"
	"time"

	"raftarium/internal/host/cpu"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// BenchmarkClones makes a clone every 10 s of a run of ten minutes.
const (
	cloneEvery = 10 * time.Second
	cloneCount = 60
)

// BenchmarkClones reports the cost of sixty clones of a run with narration: the memory that
// they hold, with all of their trace and narration and without; the processor time of the run
// relative to the same run without clones; and the duration of a clone's first step.
func BenchmarkClones(b *testing.B) {
	var plain, cloning, first, longest time.Duration
	var held, heldWhole int
	for b.Loop() {
		_, took := cloneRun(b, func(*cluster.Session) {})
		plain += took
		var kept []*cluster.Session
		s, took := cloneRun(b, func(s *cluster.Session) { kept = append(kept, s.Checkpoint()) })
		cloning += took
		for _, c := range kept {
			c = c.Clone()
			start := time.Now()
			c.Step()
			step := time.Since(start)
			first, longest = first+step, max(longest, step)
		}
		held += release(s, kept)
		kept = kept[:0]
		s, _ = cloneRun(b, func(s *cluster.Session) { kept = append(kept, s.Clone()) })
		heldWhole += release(s, kept)
	}
	n := float64(b.N)
	b.ReportMetric(float64(held)/n/1e6, "MB")
	b.ReportMetric(float64(heldWhole)/n/1e6, "MB-with-all-notes")
	b.ReportMetric(float64(cloning)/float64(plain), "x-time")
	b.ReportMetric(float64(first.Microseconds())/n/cloneCount, "µs/first-step")
	b.ReportMetric(float64(longest.Microseconds()), "µs-longest")
	b.ReportMetric(0, "ns/op")
}

// cloneRun makes the run, calls each every 10 s, and returns the run and its processor time.
func cloneRun(b *testing.B, each func(*cluster.Session)) (*cluster.Session, time.Duration) {
	s := open(b, config(func(c *script.Config) { c.For = cloneEvery * cloneCount }), cluster.Options{Narrate: true})
	runtime.GC()
	start := cpu.Time()
	for range cloneCount {
		s.Advance(cloneEvery)
		each(s)
	}
	return s, cpu.Time() - start
}

// release forgets the clones of s and returns the number of bytes that only they held.
func release(s *cluster.Session, kept []*cluster.Session) int {
	before := reachable()
	clear(kept)
	after := reachable()
	runtime.KeepAlive(s)
	return before - after
}

// reachable returns the size of the live heap, in bytes.
func reachable() int {
	runtime.GC()
	runtime.GC() // objects with finalizers or in pools may survive the first collection
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int(m.HeapAlloc)
}
