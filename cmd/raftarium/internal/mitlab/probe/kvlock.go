package probe

import (
	"fmt"
	"path"
	"reflect"
	"runtime"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// makeLock is the student's MakeLock, as RegisterLock names it.
var makeLock reflect.Value

// RegisterLock names the function MakeLock.
func RegisterLock(f any) { makeLock = reflect.ValueOf(f) }

// kvLock is a Lock of the student. Those with one name exclude each other. It is guarded by mu.
type kvLock struct {
	id         int
	name       string
	held       bool
	lastChange time.Duration // when it last began or ceased to hold
}

// lockCall is a call of MakeLock, Acquire or Release. It is guarded by mu.
type lockCall struct {
	*kvLock
	method     string
	began      time.Duration
	operations int
}

// These variables are guarded by mu.
var (
	kvLocks   []*kvLock
	byObject  = map[any]*kvLock{}
	lockCalls []*lockCall // those that have not returned, oldest first
)

// LockMakeLock is called before MakeLock. Its result goes to the returned function.
func LockMakeLock(_ any, name string) func(...any) {
	mu.Lock()
	k := &kvLock{id: len(kvLocks), name: name}
	kvLocks = append(kvLocks, k)
	mu.Unlock()
	done := k.beginCall(job.MakeLock)
	return func(results ...any) {
		done()
		defer locked()()
		byObject[results[0]] = k
	}
}

// LockAcquire is called before Acquire, and the returned function after it.
func LockAcquire(object any) func(...any) { return lockOf(object).beginCall(job.AcquireLock) }

// LockRelease is like LockAcquire.
func LockRelease(object any) func(...any) { return lockOf(object).beginCall(job.ReleaseLock) }

func lockOf(object any) *kvLock { defer locked()(); return byObject[object] }

func (k *kvLock) acquired() bool { defer locked()(); return k.held }

func (k *kvLock) record(step string) {
	emit(tape.Event{Kind: tape.Remark, Server: tape.None, N: k.id, Text: job.LockRemark + step + " " + k.name})
}

func (k *kvLock) beginCall(method string) func(...any) {
	defer locked()()
	if k == nil || currentOwner().lockCall != nil || !oneServiceRuns() {
		return ignoreResults // the call is a part of another one
	}
	c := &lockCall{kvLock: k, method: method, began: now()}
	lockCalls = append(lockCalls, c)
	if method == job.ReleaseLock {
		k.held, k.lastChange = false, now()
	}
	k.record(method)
	leave := (&goroutineOwner{lockCall: c}).adoptGoroutine()
	return func(...any) {
		leave()
		defer locked()()
		lockCalls = slices.DeleteFunc(lockCalls, func(other *lockCall) bool { return other == c })
		if method == job.AcquireLock {
			k.held, k.lastChange = true, now()
		}
		if oneServiceRuns() {
			k.record(job.LockReturns)
		}
	}
}

// addOperation makes the next operation a part of the call, which may be nil. The caller holds mu.
func (c *lockCall) addOperation(op *operation) {
	if slices.Contains(lockCalls, c) {
		c.operations++
		op.lockCall = c
		emit(tape.Event{Kind: tape.Remark, Server: tape.None, N: c.id, Text: job.LockRemark + job.LockOperation + " " + lockSite()})
	}
}

// lockSite returns the line of the student's lock that calls the Clerk, or "". The stack is deeper
// than a site, because the tester wraps the Clerk.
func lockSite() string {
	var calls [16]uintptr
	n := runtime.Callers(2, calls[:])
	outsideLock := func(f job.Frame) bool { return path.Base(path.Dir(f.File)) != "lock" }
	return thisJob.Tree.Site(slices.DeleteFunc(frames(calls[:n]), outsideLock), 1).String()
}

// backoff returns the additional latency of a request. Many locks poll without a pause.
func (c *lockCall) backoff() time.Duration {
	if c == nil {
		return 0
	}
	return time.Duration(min(c.operations/4, 100)) * time.Millisecond
}

// checkLockCallsForHangs reports a call that does not return although its lock has long had no holder. The
// caller holds mu.
func checkLockCallsForHangs() {
	for _, c := range lockCalls {
		if now()-max(c.began, lastFault) <= stuckAfter || slices.ContainsFunc(kvLocks, func(k *kvLock) bool {
			return k.name == c.name && (k.held || now()-k.lastChange <= stuckAfter)
		}) {
			continue
		}
		c.record(job.LockHangs)
		failNow(tape.None, job.Finding{Rule: job.Progress, Lines: listGoroutines(false, tape.None),
			Text: fmt.Sprintf("%s(%s) has not returned for %v, although no client holds the lock.", c.method, job.Quote(c.name), stuckAfter)})
	}
}

// holdTime is the time for which a user of our tests keeps the lock at least.
const holdTime = 10 * time.Millisecond

// useLock lets a user acquire or release the lock, unless it has already done so.
func (u *testClient) useLock(acquire bool) {
	u.enqueue(func() {
		set := func(holds bool) { defer locked()(); u.holdsLock = holds }
		if !u.lock.IsValid() {
			u.lock = callWith(job.MakeLock, makeLock, u.studentClerk.Interface(), job.LockName)[0]
		}
		switch {
		case acquire == u.holdsLock:
		case acquire:
			callWith(job.AcquireLock, u.lock.MethodByName(job.AcquireLock))
			if k := lockOf(u.lock.Interface()); k == nil || !k.acquired() {
				Refuse("Acquire cannot be observed, because it is not a method of *Lock.")
			}
			set(true)
			time.Sleep(holdTime)
		default:
			set(false)
			callWith(job.ReleaseLock, u.lock.MethodByName(job.ReleaseLock))
		}
	})
}
