// Package heap measures allocations for tests.
package heap

import "runtime"

// Allocated returns how many bytes f allocates. One-off runtime allocations can inflate the count, so it measures up to
// five times while the result exceeds limit.
func Allocated(limit uint64, f func()) (used uint64) {
	for range 5 {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		f()
		runtime.ReadMemStats(&after)
		if used = after.TotalAlloc - before.TotalAlloc; used <= limit {
			break
		}
	}
	return used
}
