package judge

import (
	"fmt"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// Mutual exclusion: at most one client holds a lock. A client holds it from the return of its Acquire to the call
// of its Release. The check needs only these calls. The Puts that they make on the key-value server then explain a
// violation, or a call that hangs.

// MutualExclusion is the property of the lock.
const MutualExclusion = "mutual exclusion"

// The causes of a lock's failure.
const (
	NotAcquired = "Acquire returned, but none of its Puts took effect"
	NotReleased = "Release returned, but none of its Puts took effect"
	Overwritten = "a Put replaced the value of the holder"
	StillWaits  = "a call still waits, although its Put took effect"
)

// lockHolders has the Acquire by which a client holds each lock, by the name of the lock.
type lockHolders map[string]*lockCall

// onBegin frees a lock when its holder calls Release.
func (holders lockHolders) onBegin(call *lockCall) {
	holder := holders[call.name]
	if call.method == job.ReleaseLock && holder != nil && holder.object == call.object {
		delete(holders, call.name)
	}
}

// onReturn gives a lock to the client whose Acquire returns.
func (holders lockHolders) onReturn(call *lockCall) {
	if call.method == job.AcquireLock {
		holders[call.name] = call
	}
}

// conflictWith checks mutual exclusion for a call that returns. If it is an Acquire and another client holds the
// lock, it returns the Acquire of that client. Otherwise it returns nil.
func (holders lockHolders) conflictWith(call *lockCall) *lockCall {
	holder := holders[call.name]
	if call.method == job.AcquireLock && holder != nil && holder.object != call.object {
		return holder
	}
	return nil
}

// checkLocks adds the verdict on the lock. h is the history up to any existing failure, and all its results are
// correct.
func (v *Verdict) checkLocks(events []tape.Event, h *history) {
	locks := readLockHistory(h)
	if slices.ContainsFunc(locks.calls, func(c *lockCall) bool { return c.method == job.AcquireLock }) {
		v.Judged = append(v.Judged, MutualExclusion)
	}

	if locks.secondHolder != nil {
		v.failMutualExclusion(events[:locks.eventsUntilViolation])
	} else if locks.hanging != nil && v.Failure != nil {
		// The probe's text begins with the call, but does not know its client.
		v.Failure.Finding.Text = fmt.Sprintf("%v's %s", locks.hanging.object, v.Failure.Finding.Text)
		v.addExplanation(locks.explainHang())
	}
}

// failMutualExclusion makes the violation at the end of events the failure, unless its rule is tolerated.
func (v *Verdict) failMutualExclusion(events []tape.Event) {
	locks := readLockHistory(readHistory(events)) // read again, so that the explanation has no later events
	e := locks.explainSecondHolder()
	f := &job.Finding{
		Rule:  MutualExclusion,
		Text:  fmt.Sprintf("%v returns, but %v holds this lock.", locks.secondHolder, locks.holder.object),
		Lines: e.lines(),
	}
	if v.tolerate(f) {
		return
	}
	v.EventsUntilFailure = len(events)
	v.Failure = &Failure{At: locks.secondHolder.end.At, Server: tape.None, Finding: f}
	v.adoptCause(e)
}

// explainSecondHolder explains an Acquire that returns while another client holds the lock. Either one of the two
// Acquires has returned without writing the lock's key, or somebody has overwritten the value of the first holder.
func (locks *lockHistory) explainSecondHolder() *explanation {
	e := &explanation{history: locks.history, layer: LockLayer}
	effective := locks.putsThatTookEffect(locks.secondHolder.name)

	e.addLockCall(locks.holder, effective)
	if put := locks.putAfter(locks.holder, effective); put != nil {
		e.cause = Overwritten
		e.add(put.committedTries()[0].reply, "", "%v takes effect, in %v", put, locks.callOf(put))
		e.addLockCall(locks.callOf(put), effective)
	}
	e.addLockCall(locks.secondHolder, effective)

	if locks.holder.lastOf(effective) == nil || locks.secondHolder.lastOf(effective) == nil {
		e.cause = NotAcquired
	}
	return e
}

// putAfter returns the effective Put that follows the last effective Put of a call. It returns nil if either does
// not exist.
func (locks *lockHistory) putAfter(call *lockCall, effective []*operation) *operation {
	var next *operation
	for _, put := range slices.Backward(effective) {
		if locks.callOf(put) == call {
			return next
		}
		next = put
	}
	return nil
}

// explainHang explains a call that does not return although no client holds the lock. It looks at the call that has
// last changed the lock's key. Either that call has not noticed its own success, or it is an Acquire whose Release
// has changed nothing.
func (locks *lockHistory) explainHang() *explanation {
	e := &explanation{history: locks.history, layer: LockLayer}
	effective := locks.putsThatTookEffect(locks.hanging.name)

	if len(effective) > 0 {
		lastWriter := locks.callOf(effective[len(effective)-1])
		e.addLockCall(lastWriter, effective)
		if lastWriter.end == nil {
			e.cause = StillWaits
		}
		if release := locks.releaseOf(lastWriter); release != nil {
			e.cause = NotReleased
			e.addLockCall(release, effective)
		}
	}
	e.addLockCall(locks.hanging, effective)
	return e
}

// releaseOf returns the first Release of the same Lock that follows an Acquire and has returned. It returns nil if
// there is none, or if the call is no Acquire.
func (locks *lockHistory) releaseOf(acquire *lockCall) *lockCall {
	if acquire.method != job.AcquireLock {
		return nil
	}
	for _, call := range locks.calls[slices.Index(locks.calls, acquire)+1:] {
		if call.method == job.ReleaseLock && call.object == acquire.object && call.end != nil {
			return call
		}
	}
	return nil
}

// lastOf returns the call's last operation that is among some operations, or nil.
func (c *lockCall) lastOf(operations []*operation) *operation {
	return c.lastOperation(func(op *operation) bool { return slices.Contains(operations, op) })
}

// lastOperation returns the call's last operation that meets a condition, or nil.
func (c *lockCall) lastOperation(meets func(*operation) bool) *operation {
	for _, op := range slices.Backward(c.operations) {
		if meets(op) {
			return op
		}
	}
	return nil
}

// addLockCall adds the beginning and the end of a call. A call that polls can have hundreds of operations, so it
// adds only two: the last effective Put, or else the last Put, and the last operation that has returned.
func (e *explanation) addLockCall(call *lockCall, effective []*operation) {
	e.add(call.begin, "", "%v begins", call)

	put := call.lastOf(effective)
	if put == nil {
		put = call.lastOperation((*operation).writes)
	}
	if put != nil && len(put.tries) > 1 { // a retry is the usual reason for a lock's mistake
		e.addOperation(put)
	} else if put != nil {
		e.addResult(put)
	}

	if last := call.lastOperation(func(op *operation) bool { return op.result != nil }); last != nil {
		e.addResult(last)
	}
	if call.end != nil {
		e.add(call.end, "", "%v returns", call)
	}
}
