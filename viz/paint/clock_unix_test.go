//go:build unix

package paint

import (
	"syscall"
	"time"
)

// processorTime returns the processor time of this process, including the garbage collector.
func processorTime() time.Duration {
	var use syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &use); err != nil {
		panic(err)
	}
	return time.Duration(use.Utime.Nano() + use.Stime.Nano())
}
