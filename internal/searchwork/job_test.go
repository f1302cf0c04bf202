package searchwork

import (
	"runtime"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestAJobRunsInSlices(t *testing.T) {
	const slice, slices = 10, 5
	job := Start(func(p *Pacer) string {
		for range slice * slices {
			p.Spend(stepsPerEvent)
		}
		return "found"
	})

	for range slices {
		var done bool
		expect.Equal(t, "a slice's length in events", Events(func() { _, done = job.Work(slice) }), slice)
		expect.Equal(t, "the job is done before its function returns", done, false)
	}
	for range 2 {
		result, done := job.Work(slice)
		expect.Equal(t, "the job is done", done, true)
		expect.Equal(t, "the result", result, "found")
	}
}

// The test times out if the goroutine leaks.
func TestADroppedJobGivesUp(t *testing.T) {
	ended := make(chan struct{})
	Start(func(p *Pacer) bool {
		for p.Spend(stepsPerEvent) {
		}
		close(ended)
		return true
	}).Work(1)

	for {
		runtime.GC()
		select {
		case <-ended:
			return
		default:
		}
	}
}
