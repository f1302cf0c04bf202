package travel

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"slices"
	"testing"
	"time"

	"raftarium/internal/host/cpu"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

// The benchmarks use the default run: 5 servers, 5 busy clients, narration on. Their times
// include the view of the cluster and the notes that a frame needs.
const (
	benchRun    = "for 0"
	benchLength = 600 * second
	// frameEvents is the budget of a frame.
	frameEvents = 2560
)

// play advances a run in frames.
func play(r *Run, to netsim.Time) *Run {
	for !r.Advance(to, frameEvents) {
	}
	return r
}

// frames reports the median and the 99th percentile of the time of n moves.
func frames(b *testing.B, r *Run, n int, move func(i int)) {
	var v cluster.View
	var times []time.Duration
	for b.Loop() {
		for i := range n {
			times = append(times, measure(func() {
				move(i)
				r.Session().View(&v)
				r.Notes(500, 16)
			}))
		}
	}
	slices.Sort(times)
	b.ReportMetric(times[len(times)/2].Seconds()*1000, "ms-median")
	b.ReportMetric(times[len(times)*99/100].Seconds()*1000, "ms-p99")
	b.ReportMetric(0, "ns/op")
}

func measure(work func()) time.Duration {
	start := cpu.Time()
	work()
	return cpu.Time() - start
}

func BenchmarkMoves(b *testing.B) {
	r := play(open(b, benchRun), benchLength)
	random := rand.New(rand.NewPCG(1, 1))
	b.Run("seek", func(b *testing.B) {
		frames(b, r, 500, func(int) { goTo(r, netsim.Time(random.Int64N(int64(benchLength)))) })
	})
	b.Run("drag", func(b *testing.B) {
		var lag netsim.Time
		frames(b, r, 500, func(i int) {
			to := benchLength * netsim.Time(max(i-250, 250-i)) / 251 // to the start and back
			r.DragTo(to, frameEvents)
			r.Work(frameEvents)
			lag = max(lag, to-r.Now().At, r.Now().At-to)
		})
		b.ReportMetric(lag.Duration().Seconds(), "s-off")
	})
	b.Run("step-back", func(b *testing.B) {
		goTo(r, benchLength)
		frames(b, r, nearEvery, func(int) {
			r.SeekEvent(r.Now().Events - 1)
			r.head.finishSeek()
		})
	})
}

// BenchmarkFullSpeed reports the time of a run relative to one without checkpoints, and relative
// to a plain session, which also has no marks.
func BenchmarkFullSpeed(b *testing.B) {
	var plain, journal, travelling time.Duration
	for b.Loop() {
		runtime.GC()
		plain += measure(func() {
			s, err := cluster.Open(ours(), parse(b, benchRun), cluster.Options{Narrate: true})
			must(b, "opening a plain session", err)
			for !s.AdvanceWithin(benchLength, frameEvents) {
			}
		})
		runtime.GC()
		journal += measure(func() {
			r := open(b, benchRun)
			r.health.disableCheckpoints("no checkpoints")
			play(r, benchLength)
		})
		runtime.GC()
		travelling += measure(func() { play(open(b, benchRun), benchLength) })
	}
	b.ReportMetric(travelling.Seconds()/journal.Seconds(), "x-no-checkpoints")
	b.ReportMetric(travelling.Seconds()/plain.Seconds(), "x-session")
	b.ReportMetric(travelling.Seconds()/float64(b.N), "s/run")
	b.ReportMetric(0, "ns/op")
}

func BenchmarkMemory(b *testing.B) {
	for _, c := range []struct{ minutes, futures, levels int }{{10, 0, 0}, {60, 0, 0}, {10, 100, 0}, {60, 100, 0}, {1, 0, 100}} {
		b.Run(fmt.Sprintf("%dm-%d-siblings-%d-levels", c.minutes, c.futures, c.levels), func(b *testing.B) {
			for b.Loop() {
				r := branched(b, netsim.Time(c.minutes)*60*second, c.futures)
				for range c.levels {
					goTo(r, r.Now().At-10*second)
					act(b, r, "fire 1")
					play(r, r.Now().At+20*second)
				}
				n := len(r.checkpoints.nearby)
				for _, f := range r.tree.futures {
					n += len(r.checkpoints.lasting[f])
				}
				b.ReportMetric(float64(n), "checkpoints")
				b.ReportMetric(float64(release(r))/1e6, "MB")
			}
			b.ReportMetric(0, "ns/op")
		})
	}
}

// branched returns a run with further futures of 20 s each, at the end of the first future.
func branched(t testing.TB, length netsim.Time, futures int) *Run {
	var v cluster.View
	r := open(t, benchRun)
	for !r.Advance(length, frameEvents) {
		r.Session().View(&v)
	}
	for i := range futures {
		goTo(r, length*netsim.Time(i)/netsim.Time(futures))
		act(t, r, "fire 1")
		r.Session().View(&v)
		play(r, r.Now().At+20*second)
		r.Switch(r.tree.futures[0])
	}
	goTo(r, length-second)
	return r
}

// release drops all checkpoints and returns the number of bytes that only they held.
func release(r *Run) int {
	before := reachable()
	r.health.disableCheckpoints("released")
	defer runtime.KeepAlive(r)
	return before - reachable()
}

func reachable() int {
	runtime.GC()
	runtime.GC() // the first leaves the contents of pools
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int(m.HeapAlloc)
}
