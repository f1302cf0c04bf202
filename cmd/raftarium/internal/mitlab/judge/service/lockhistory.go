package service

import (
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/sliceutil"
)

// This file checks mutual exclusion: at most one client holds a lock, from when its Acquire returns until it calls
// Release. The check needs only those calls. The Puts that they issue are used to explain a violation or a hung call.

// lockHistory holds the calls to the student's Locks, up to the first violation of mutual exclusion.
type lockHistory struct {
	history *history
	calls   []*lockCall // in start order
	hanging *lockCall   // the hung call that made the probe end the run, or nil

	// After a violation, holder is the Acquire that still held the lock when the secondHolder Acquire returned.
	// Otherwise both are nil.
	holder, secondHolder *lockCall
	eventsUntilViolation int // the number of events up to and including that return
}

// readLockHistory assembles h's lock steps into calls, stopping at the first violation of mutual exclusion.
func readLockHistory(h *history) *lockHistory {
	locks := &lockHistory{history: h}
	latest := map[int]*lockCall{} // by lockID
	holders := lockHolders{}

	for _, step := range h.lockSteps {
		call := latest[step.lockID]
		switch step.kind {
		case callBegins:
			call = newLockCall(step, call)
			latest[step.lockID] = call
			locks.calls = append(locks.calls, call)
			holders.onBegin(call)
		case callOperates:
			if step.operation < len(h.operations) { // the history can end between the remark and its Call
				call.addOperation(h.operations[step.operation], step.site)
			}
		case callHangs:
			locks.hanging = call
		case callReturns:
			call.end = step.event
			if holder := holders.conflictWith(call); holder != nil {
				locks.holder = holder
				locks.secondHolder = call
				locks.eventsUntilViolation = step.pos + 1
				return locks
			}
			holders.onReturn(call)
		}
	}
	return locks
}

// callOf returns the call that issued op.
func (locks *lockHistory) callOf(op *operation) *lockCall {
	i := slices.IndexFunc(locks.calls, func(c *lockCall) bool { return slices.Contains(c.operations, op) })
	return locks.calls[i]
}

// putsThatTookEffect returns the named lock's effective Puts, in order. Their results aren't enough, because a Put may
// return ErrMaybe, so it replays the attempts that the server handled and tracks each key's version.
func (locks *lockHistory) putsThatTookEffect(name string) (puts []*operation) {
	type handledAttempt struct {
		put   *operation
		index int // the order in which the server handled it
	}
	var handled []handledAttempt
	for _, call := range locks.calls {
		if call.name != name {
			continue
		}
		for _, put := range sliceutil.Filter(call.operations, (*operation).isWrite) {
			for _, t := range put.committedAttempts() {
				handled = append(handled, handledAttempt{put, t.index()})
			}
		}
	}
	slices.SortFunc(handled, func(a, b handledAttempt) int { return a.index - b.index })

	versions := map[string]int{} // by key
	for _, t := range handled {
		if call := t.put.call.Op; call.Version == versions[call.Key] {
			versions[call.Key]++
			puts = append(puts, t.put)
		}
	}
	return puts
}

// explainSecondHolder explains an Acquire that returned while another client held the lock. Either one of the two
// Acquires returned without writing the lock's key, or someone overwrote the first holder's value.
func (locks *lockHistory) explainSecondHolder() *explanation {
	e := &explanation{history: locks.history, layer: judge.LockLayer}
	effective := locks.putsThatTookEffect(locks.secondHolder.name)

	locks.holder.addTo(e, effective)
	if put := locks.putAfter(locks.holder, effective); put != nil {
		e.cause = judge.Overwritten
		e.add(put.committedAttempts()[0].reply, "", "%v takes effect, in %v", put, locks.callOf(put))
		locks.callOf(put).addTo(e, effective)
	}
	locks.secondHolder.addTo(e, effective)

	if locks.holder.lastOf(effective) == nil || locks.secondHolder.lastOf(effective) == nil {
		e.cause = judge.NotAcquired
	}
	return e
}

// putAfter returns the next effective Put after the given call's last one, or nil if either doesn't exist.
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

// explainHang explains a call that hangs although the lock is free. It looks at the call that last changed the lock's
// key: either that call didn't notice its own success, or it's an Acquire whose Release had no effect.
func (locks *lockHistory) explainHang() *explanation {
	e := &explanation{history: locks.history, layer: judge.LockLayer}
	effective := locks.putsThatTookEffect(locks.hanging.name)

	if len(effective) > 0 {
		lastWriter := locks.callOf(effective[len(effective)-1])
		lastWriter.addTo(e, effective)
		if lastWriter.end == nil {
			e.cause = judge.StillWaits
		}
		if release := locks.releaseOf(lastWriter); release != nil {
			e.cause = judge.NotReleased
			release.addTo(e, effective)
		}
	}
	locks.hanging.addTo(e, effective)
	return e
}

// releaseOf returns the first completed Release of the same Lock after acquire. It returns nil if there is none, or if
// acquire isn't an Acquire.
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

// lockHolders maps each held lock's name to the Acquire that holds it.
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

// conflictWith checks mutual exclusion when call returns. If call is an Acquire and another client holds the lock, it
// returns that client's Acquire, and otherwise nil.
func (holders lockHolders) conflictWith(call *lockCall) *lockCall {
	holder := holders[call.name]
	if call.method == job.AcquireLock && holder != nil && holder.object != call.object {
		return holder
	}
	return nil
}
