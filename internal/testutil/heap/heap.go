// Package heap measures allocations for tests.
package heap

import "runtime"

// Allocated returns the bytes that f allocates. The runtime's own allocations count too, but they do
// not repeat, so a result above limit is measured up to five times.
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
