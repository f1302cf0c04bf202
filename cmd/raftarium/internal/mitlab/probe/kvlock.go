package probe

import (
	"fmt"
	"path"
	"runtime"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// From 2025 on, students build a distributed lock out of Gets and Puts on the single server. Its type is called Lock,
// and is unrelated to the mutexes in mutex.go. This file records each Lock's calls as remarks for
// judge/service/lockhistory.go.

// kvLockTable holds the run's Locks.
type kvLockTable struct {
	all      []*kvLock       // by ID
	byObject map[any]*kvLock // keyed by the student's *Lock
	calls    []*lockCall     // calls in progress, oldest first
}

// kvLocks is guarded by mu.
var kvLocks = kvLockTable{byObject: map[any]*kvLock{}}

// kvLock is the probe's record of one Lock. Each client has its own Lock, and those with the same name must
// exclude each other. It is guarded by mu.
type kvLock struct {
	id         int
	name       string
	held       bool          // true from when Acquire returns until Release is called
	lastChange time.Duration // when held was last set
}

// lockCall is a call to MakeLock, Acquire or Release. It is guarded by mu.
type lockCall struct {
	*kvLock
	method     string
	began      time.Duration
	operations int // number of Gets and Puts so far
}

// LockMakeLock is the hook before MakeLock. The returned callback takes the new *Lock.
func LockMakeLock(_ any, name string) func(...any) {
	mu.Lock()
	k := &kvLock{id: len(kvLocks.all), name: name}
	kvLocks.all = append(kvLocks.all, k)
	mu.Unlock()

	endCall := k.beginCall(job.MakeLock)
	return func(results ...any) {
		endCall()
		mu.Lock()
		defer mu.Unlock()
		kvLocks.byObject[results[0]] = k
	}
}

// LockAcquire is the hook before Acquire. object is the *Lock. The returned function runs after Acquire.
func LockAcquire(object any) func(...any) { return lockOf(object).beginCall(job.AcquireLock) }

// LockRelease is like LockAcquire, for Release.
func LockRelease(object any) func(...any) { return lockOf(object).beginCall(job.ReleaseLock) }

// lockOf returns the record for the student's *Lock, or nil if it didn't come from MakeLock.
func lockOf(object any) *kvLock {
	mu.Lock()
	defer mu.Unlock()
	return kvLocks.byObject[object]
}

// acquired reports whether the probe has seen the Lock's Acquire return, and no Release since then.
func (k *kvLock) acquired() bool {
	mu.Lock()
	defer mu.Unlock()
	return k.held
}

// record emits a LockRemark. step is the name of a starting method, job.LockReturns or job.LockHangs. The caller holds
// mu.
func (k *kvLock) record(step string) {
	emit(tape.Event{Kind: tape.Remark, Server: tape.None, N: k.id, Text: job.LockRemark + step + " " + k.name})
}

// beginCall records the start of a method call and assigns the calling goroutine to it. The returned callback records
// its return. k may be nil.
func (k *kvLock) beginCall(method string) func(...any) {
	mu.Lock()
	defer mu.Unlock()
	partOfOtherCall := currentOwner().lockCall != nil
	if k == nil || partOfOtherCall || !oneServiceRuns() {
		return ignoreResults
	}

	c := &lockCall{kvLock: k, method: method, began: now()}
	kvLocks.calls = append(kvLocks.calls, c)
	if method == job.ReleaseLock {
		k.held = false
		k.lastChange = now()
	}
	k.record(method)

	restoreOwner := (&goroutineOwner{lockCall: c}).adoptGoroutine()
	return func(...any) {
		restoreOwner()
		c.end()
	}
}

// end records that the call has returned.
func (c *lockCall) end() {
	mu.Lock()
	defer mu.Unlock()
	kvLocks.calls = slices.DeleteFunc(kvLocks.calls, func(other *lockCall) bool { return other == c })
	if c.method == job.AcquireLock {
		c.held = true
		c.lastChange = now()
	}
	if oneServiceRuns() {
		c.record(job.LockReturns)
	}
}

// addOperation records that op, which is about to start, belongs to c. It does nothing if c is nil or has returned. The
// caller holds mu.
func (c *lockCall) addOperation(op *operation) {
	if !slices.Contains(kvLocks.calls, c) {
		return
	}
	c.operations++
	op.lockCall = c
	emit(tape.Event{Kind: tape.Remark, Server: tape.None, N: c.id, Text: job.LockRemark + job.LockOperation + " " + lockSite()})
}

// lockSite returns the line in the student's lock package that is calling the Clerk, or "". It needs more frames than a
// site holds, because the tester wraps the Clerk.
func lockSite() string {
	var addresses [16]uintptr
	n := runtime.Callers(2, addresses[:])
	outsideLock := func(f job.Frame) bool { return path.Base(path.Dir(f.File)) != "lock" }
	inLock := slices.DeleteFunc(frames(addresses[:n]), outsideLock)
	return thisJob.Tree.Site(inLock, 1).String()
}

// backoff returns extra latency that grows with c's operation count, because many Locks poll without sleeping. c may be
// nil. The caller holds mu.
func (c *lockCall) backoff() time.Duration {
	if c == nil {
		return 0
	}
	return time.Duration(min(c.operations/4, 100)) * time.Millisecond
}

// checkLockCallsForHangs fails the run if a call has been pending for stuckAfter while there were no faults and the
// lock was free. The caller holds mu.
func checkLockCallsForHangs() {
	for _, c := range kvLocks.calls {
		undisturbedSince := max(c.began, servers.lastFault)
		if now()-undisturbedSince <= stuckAfter || recentlyHeld(c.name) {
			continue
		}
		c.record(job.LockHangs)
		failNow(tape.None, job.Finding{
			Rule:  job.Progress,
			Text:  fmt.Sprintf("%s(%s) didn't return within %v, although no client held the lock.", c.method, job.Quote(c.name), stuckAfter),
			Lines: listGoroutines(blockedGoroutines, tape.None),
		})
	}
}

// recentlyHeld reports whether any client has held the named lock within the last stuckAfter. The caller holds mu.
func recentlyHeld(name string) bool {
	return slices.ContainsFunc(kvLocks.all, func(k *kvLock) bool {
		return k.name == name && (k.held || now()-k.lastChange <= stuckAfter)
	})
}
