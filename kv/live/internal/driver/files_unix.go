//go:build unix

package driver

import (
	"math"
	"syscall"
)

// openFilesLimit returns the process's file descriptor limit.
func openFilesLimit() int {
	var limit syscall.Rlimit
	if syscall.Getrlimit(syscall.RLIMIT_NOFILE, &limit) != nil {
		return math.MaxInt32
	}
	return int(min(limit.Cur, math.MaxInt32))
}
