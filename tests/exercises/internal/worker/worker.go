// Package worker enforces resource limits on a process that runs student code, from initialisation onwards. The
// supervisor passes the [Limits] in an environment variable, because every program that imports this package has its
// own command-line arguments.
package worker

import (
	"encoding/json"
	"os"
	"runtime/metrics"
	"sync/atomic"
	"time"

	"raftarium/internal/host/cpu"
)

// limitsEnvVar names the environment variable that holds the Limits as JSON.
const limitsEnvVar = "RAFTARIUM_WORKER_LIMITS"

// Limits holds a process's limits; 0 means unlimited. Times are measured by a [cpu.Stopwatch].
type Limits struct {
	Memory uint64        // in bytes
	Start  time.Duration // until Begin is called
	Tests  time.Duration // after Begin; enforced by the caller
}

// Setting returns the environment entry that makes a process a worker with these limits.
func (l Limits) Setting() string {
	text, _ := json.Marshal(l) // can't fail for numbers
	return limitsEnvVar + "=" + string(text)
}

// The exit statuses of a worker that has exceeded a limit.
const (
	StatusMemory = 42
	StatusStart  = 43
)

// Interval is how often the limits are checked.
const Interval = 10 * time.Millisecond

var (
	limits Limits // zero if this process is not a worker
	begun  atomic.Bool
)

// The limits apply to the student's package variables too, because this package is initialised first.
func init() {
	if json.Unmarshal([]byte(os.Getenv(limitsEnvVar)), &limits) != nil {
		return
	}
	_ = os.Unsetenv(limitsEnvVar) // child processes aren't workers
	if limits.Memory > 0 {
		go watchMemory(NewMemoryGauge())
	}
	if limits.Start > 0 {
		go watchStart(cpu.NewStopwatch())
	}
}

// Begin lifts the start-up limit and returns the time limit for the tests.
func Begin() time.Duration {
	begun.Store(true)
	return limits.Tests
}

// watchMemory must not allocate, so it reports by its exit status. Above the limit, each allocation waits for the
// garbage collector, and meanwhile a runaway append can triple the memory.
func watchMemory(gauge MemoryGauge) {
	for gauge.Read() <= limits.Memory {
		watchStacks()
		time.Sleep(Interval)
	}
	PrintDeepStack()
	os.Exit(StatusMemory)
}

func watchStart(watch *cpu.Stopwatch) {
	for !begun.Load() {
		if watch.Read() > limits.Start {
			os.Exit(StatusStart)
		}
		time.Sleep(Interval)
	}
}

// MemoryGauge measures the process's memory use. It isn't safe for concurrent use.
type MemoryGauge []metrics.Sample

// NewMemoryGauge returns a gauge.
func NewMemoryGauge() MemoryGauge {
	return MemoryGauge{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
}

// Read returns the bytes obtained from the operating system and not yet released. It doesn't allocate.
func (g MemoryGauge) Read() uint64 {
	metrics.Read(g)
	return g[0].Value.Uint64() - g[1].Value.Uint64()
}
