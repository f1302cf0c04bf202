package sim

import "errors"

var errConcurrent = errors.New("two goroutines have used this cluster at the same time, but a cluster and its clients belong to one goroutine: " +
	"for several operations in flight, start each with a method like Client.StartAppend, and then call Wait on each result")

// lock acquires mu and returns the function that releases it. Contention fails the cluster permanently, because the
// order of calls is no longer deterministic. The mutex still keeps the world intact, so that the mistake can't look
// like a Raft violation.
func (c *Cluster) lock() (unlock func()) {
	if !c.mu.TryLock() {
		c.concurrent.Store(true)
		c.mu.Lock()
	}
	return c.mu.Unlock
}

// unlocked wraps a user's condition to run without mu, since it may call the cluster's methods.
func (c *Cluster) unlocked(done func() bool) func() bool {
	return func() bool {
		c.mu.Unlock()
		defer func() { c.lock() }() // the waiting method unlocks it
		return done()
	}
}
