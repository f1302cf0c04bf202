package grade

import (
	"os"
	"sync"
	"testing"
	"time"
)

// Goals for the processor time of the reference solutions: for one exercise, so that students run its
// tests often, and for all exercises.
const (
	goalOfOne = 4 * time.Second
	goalOfAll = 25 * time.Second
)

// BenchmarkExercises reports the processor time that the tests of each exercise take, without their
// compilation. It fails if they miss a goal.
func BenchmarkExercises(b *testing.B) {
	var mu sync.Mutex
	used := map[string]time.Duration{}
	options := Options{
		Dirs: []string{submitReference(b)},
		OnExit: func(_, exercise string, p *os.ProcessState) {
			mu.Lock()
			defer mu.Unlock()
			used[exercise] += p.UserTime() + p.SystemTime()
		},
	}
	for b.Loop() {
		grade(b, options)
	}

	var total time.Duration
	for exercise, sum := range used {
		took := sum / time.Duration(b.N)
		total += took
		b.ReportMetric(took.Seconds(), "s/"+exercise)
		if took > goalOfOne {
			b.Errorf("%s takes %v of processor time, want at most %v", exercise, took, goalOfOne)
		}
	}
	b.ReportMetric(total.Seconds(), "s/all")
	if total > goalOfAll {
		b.Errorf("all exercises take %v of processor time, want at most %v", total, goalOfAll)
	}
}
