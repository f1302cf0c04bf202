// Package worker enforces the limits of a process that runs a student's code, from its start. A
// supervisor marks such a process with an environment variable. The arguments would not do, because
// every program that imports this package has arguments of its own.
package worker

import (
	"encoding/json"
	"os"
	"runtime/metrics"
	"sync/atomic"
	"time"

	"raftarium/internal/cpu"
)

// variable is the environment variable that has the Limits of a worker, as JSON.
const variable = "RAFTARIUM_WORKER_LIMITS"

// Limits are the limits of one process. The times are those of a [cpu.Stopwatch]. 0 means no limit.
type Limits struct {
	Memory uint64        // in bytes
	Start  time.Duration // up to the call of Begin
	Tests  time.Duration // after that call; the caller enforces it
}

// Setting returns the entry of the environment that makes a process a worker with these limits.
func (l Limits) Setting() string {
	text, _ := json.Marshal(l) // numbers cannot fail
	return variable + "=" + string(text)
}

// The exit statuses of a worker that has exceeded a limit.
const (
	StatusMemory = 42
	StatusStart  = 43
)

// Interval is the time between two checks of the limits.
const Interval = 10 * time.Millisecond

var (
	limits Limits // zero if this process is not a worker
	begun  atomic.Bool
)

// The limits apply to the student's package variables too, because this package is initialised first.
func init() {
	if json.Unmarshal([]byte(os.Getenv(variable)), &limits) != nil {
		return
	}
	_ = os.Unsetenv(variable) // a process that this one starts is not a worker
	if limits.Memory > 0 {
		go watchMemory(NewMemoryGauge())
	}
	if limits.Start > 0 {
		go watchStart(cpu.NewStopwatch())
	}
}

// Begin ends the limit for the start of the process, and returns the limit for its tests.
func Begin() time.Duration {
	begun.Store(true)
	return limits.Tests
}

// watchMemory must not allocate, so it reports only by its exit status. Above the limit, each allocation
// waits for the garbage collector, and meanwhile a runaway append can triple the memory.
func watchMemory(gauge MemoryGauge) {
	for gauge.Read() <= limits.Memory {
		time.Sleep(Interval)
	}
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

// MemoryGauge measures the memory of this process, for one goroutine.
type MemoryGauge []metrics.Sample

// NewMemoryGauge returns a gauge.
func NewMemoryGauge() MemoryGauge {
	return MemoryGauge{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
}

// Read returns the bytes that the process has obtained from the operating system. It allocates nothing.
func (g MemoryGauge) Read() uint64 {
	metrics.Read(g)
	return g[0].Value.Uint64() - g[1].Value.Uint64()
}
