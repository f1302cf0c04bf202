package lab

import (
	"fmt"
	"os"
	"runtime/metrics"
	"strconv"
	"time"
)

// statusMemory is the exit status of a worker that has exceeded its memory limit.
const statusMemory = 42

// The memory of a worker is watched before the student's package variables are initialised, because
// this package is initialised first.
//
// The loop must not allocate, so it reports only by its exit status. Above the limit, each allocation
// waits for the garbage collector, and meanwhile a runaway append can triple the memory.
func init() {
	limit, err := strconv.ParseUint(argument(FlagMemory), 10, 64)
	if err != nil || argument(FlagReport) == "" {
		return // this process is not a worker
	}
	gauge := newMemoryGauge()
	go func() {
		for gauge.read() <= limit {
			time.Sleep(look)
		}
		os.Exit(statusMemory)
	}()
}

// memoryGauge measures the memory of this process, for one goroutine.
type memoryGauge []metrics.Sample

func newMemoryGauge() memoryGauge {
	return memoryGauge{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
}

// read returns the bytes that the process has obtained from the operating system.
func (g memoryGauge) read() uint64 {
	metrics.Read(g)
	return g[0].Value.Uint64() - g[1].Value.Uint64()
}

func tooMuchMemory(limit uint64) string {
	return fmt.Sprintf("it took more than %d MB of memory", limit>>20)
}
