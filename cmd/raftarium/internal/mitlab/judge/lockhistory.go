package judge

import (
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// Mutual exclusion: at most one client holds a lock. A client holds it from the return of its Acquire to the call
// of its Release. The check needs only these calls. The Puts that they make on the key-value server then explain a
// violation, or a call that hangs.

// MutualExclusion is the property of the lock.
const MutualExclusion = "mutual exclusion"

// lockHistory has the calls of the student's Locks, up to the first violation of mutual exclusion.
type lockHistory struct {
	history *history
	calls   []*lockCall // in the order of their beginnings
	hanging *lockCall   // the call for which the probe has ended the run, or nil

	// At a violation, the Acquire secondHolder returns while the client of the Acquire holder still has the lock.
	// Otherwise both are nil.
	holder, secondHolder *lockCall
	eventsUntilViolation int // the number of events up to and including that return
}

// readLockHistory returns the calls in the lock steps of a history. It stops at the first violation of mutual
// exclusion.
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

// callOf returns the call that has made an operation.
func (locks *lockHistory) callOf(op *operation) *lockCall {
	i := slices.IndexFunc(locks.calls, func(c *lockCall) bool { return slices.Contains(c.operations, op) })
	return locks.calls[i]
}

// putsThatTookEffect returns the Puts of the calls on a lock that have taken effect, in that order. The results do
// not tell this, because a Put may return ErrMaybe. So it replays the tries that the server has handled, and
// follows the version of each key.
func (locks *lockHistory) putsThatTookEffect(name string) (puts []*operation) {
	type handledTry struct {
		put   *operation
		index int // the server has handled the tries in this order
	}
	var handled []handledTry
	for _, call := range locks.calls {
		if call.name != name {
			continue
		}
		for _, put := range filter(call.operations, (*operation).writes) {
			for _, t := range put.committedTries() {
				handled = append(handled, handledTry{put, t.index()})
			}
		}
	}
	slices.SortFunc(handled, func(a, b handledTry) int { return a.index - b.index })

	versions := map[string]int{} // by key
	for _, t := range handled {
		if call := t.put.call.Op; call.Version == versions[call.Key] {
			versions[call.Key]++
			puts = append(puts, t.put)
		}
	}
	return puts
}

// explainSecondHolder explains an Acquire that returns while another client holds the lock. Either one of the two
// Acquires has returned without writing the lock's key, or somebody has overwritten the value of the first holder.
func (locks *lockHistory) explainSecondHolder() *explanation {
	e := &explanation{history: locks.history, layer: LockLayer}
	effective := locks.putsThatTookEffect(locks.secondHolder.name)

	locks.holder.addTo(e, effective)
	if put := locks.putAfter(locks.holder, effective); put != nil {
		e.cause = Overwritten
		e.add(put.committedTries()[0].reply, "", "%v takes effect, in %v", put, locks.callOf(put))
		locks.callOf(put).addTo(e, effective)
	}
	locks.secondHolder.addTo(e, effective)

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
		lastWriter.addTo(e, effective)
		if lastWriter.end == nil {
			e.cause = StillWaits
		}
		if release := locks.releaseOf(lastWriter); release != nil {
			e.cause = NotReleased
			release.addTo(e, effective)
		}
	}
	locks.hanging.addTo(e, effective)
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
