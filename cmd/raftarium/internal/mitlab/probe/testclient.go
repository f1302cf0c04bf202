package probe

import (
	"reflect"
	"sync/atomic"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// testClient is a client in our service tests. It wraps one of the student's Clerks, and works through a queue of
// tasks, such as operations, while the driver continues.
type testClient struct {
	*clerk
	queueDone  chan struct{} // closed when the last queued task finishes; only the driver uses this field
	unfinished atomic.Int32  // queued tasks, including the running one

	// Its tasks write these fields.
	studentClerk reflect.Value // the result of MakeClerk
	lock         reflect.Value // the result of MakeLock; created on first use
	holdsLock    bool          // written with mu held, because the driver reads it
}

// enqueue adds a task to the queue. Each task has its own goroutine, which waits for the previous one.
func (c *testClient) enqueue(task func()) {
	previous := c.queueDone
	done := make(chan struct{})
	c.queueDone = done
	c.unfinished.Add(1)
	go func() {
		defer func() { failAfterGoexit() }()
		if previous != nil {
			<-previous
		}
		time.Sleep(time.Microsecond) // so that the visualizer shows the order of the operations
		task()
		c.unfinished.Add(-1)
		close(done)
	}()
}

// busy reports whether the client has an unfinished task. c may be nil.
func (c *testClient) busy() bool { return c != nil && c.unfinished.Load() > 0 }

// makeClerk is the first task of each client. The goroutines that the student's MakeClerk starts belong to its clerk.
func (c *testClient) makeClerk(args []any) {
	restoreOwner := (&goroutineOwner{clerk: c.clerk}).adoptGoroutine()
	defer restoreOwner()
	object := callWith("MakeClerk", student.makeClerk, args...)[0].Interface()
	c.studentClerk = reflect.ValueOf(object) // the *Clerk itself, even if MakeClerk returns an interface

	mu.Lock()
	defer mu.Unlock()
	clerks.byObject[object] = c.clerk
}

// call invokes a method on the student's Clerk and returns its results. It ends the run if no hook recorded the
// operation, because the service would otherwise pass without being checked.
func (c *testClient) call(method string, args ...any) []reflect.Value {
	recorded := func() int {
		mu.Lock()
		defer mu.Unlock()
		return c.seq
	}
	before := recorded()
	results := callWith("The Clerk's "+method, c.studentClerk.MethodByName(method), args...)
	if recorded() == before {
		Refuse("`lab` can't observe " + method + ", because it isn't a method of *Clerk.")
	}
	return results
}

// holdTime is the minimum time that a client holds the lock.
const holdTime = 10 * time.Millisecond

// useLock adds a task that acquires or releases the student's Lock, unless the client has already done so.
func (c *testClient) useLock(acquire bool) {
	c.enqueue(func() {
		if !c.lock.IsValid() {
			c.lock = callWith(job.MakeLock, student.makeLock, c.studentClerk.Interface(), job.LockName)[0]
		}
		if acquire && !c.holdsLock {
			c.acquireLock()
		} else if !acquire && c.holdsLock {
			c.setHoldsLock(false)
			callWith(job.ReleaseLock, c.lock.MethodByName(job.ReleaseLock))
		}
	})
}

// acquireLock calls Acquire, and then waits for holdTime. Like call, it ends the run if no hook has recorded the call.
func (c *testClient) acquireLock() {
	callWith(job.AcquireLock, c.lock.MethodByName(job.AcquireLock))
	if k := lockOf(c.lock.Interface()); k == nil || !k.acquired() {
		Refuse("`lab` can't observe Acquire, because it isn't a method of *Lock.")
	}
	c.setHoldsLock(true)
	time.Sleep(holdTime)
}

func (c *testClient) setHoldsLock(holds bool) {
	mu.Lock()
	defer mu.Unlock()
	c.holdsLock = holds
}
