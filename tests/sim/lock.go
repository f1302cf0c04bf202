package sim

import "errors"

var errConcurrent = errors.New("two goroutines have used this cluster at the same time, but a cluster and its clients belong to one goroutine: " +
	"for several operations in flight, start each with a method like Client.StartAppend, and then call Wait on each result")

// lock begins a method, and returns the function that ends it. If another method is in progress, the
// cluster fails for good, because the order of the calls no longer follows from the seed. The lock still
// keeps the world intact, so that the mistake cannot look like a violation of Raft.
func (c *Cluster) lock() (unlock func()) {
	if !c.mu.TryLock() {
		c.concurrent.Store(true)
		c.mu.Lock()
	}
	return c.mu.Unlock
}

// unlocked wraps a condition of the user, which may call methods of the cluster during a wait.
func (c *Cluster) unlocked(done func() bool) func() bool {
	return func() bool {
		c.mu.Unlock()
		defer func() { c.lock() }() // the waiting method unlocks it
		return done()
	}
}
