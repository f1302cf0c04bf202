package judge

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// Each client makes its own Lock object with MakeLock, and then calls its methods Acquire and Release. All Locks
// with the same name stand for one lock. The probe records these calls as remarks. This file turns the remarks into
// a list of calls.

// lockStepKind is the kind of a remark about a Lock.
type lockStepKind int

const (
	callBegins   lockStepKind = iota // MakeLock, Acquire or Release is called
	callOperates                     // that call makes the next operation on the tape
	callReturns
	callHangs // the probe ends the run, because the call does not return
)

// lockStep is a decoded remark about a Lock.
type lockStep struct {
	kind   lockStepKind
	event  *tape.Event
	pos    int // of the event on the tape
	lockID int // the number of the Lock object

	method string // for callBegins: job.MakeLock, job.AcquireLock or job.ReleaseLock
	name   string // for callBegins: the name of the lock

	operation int    // for callOperates: the index of the operation in history.operations
	site      string // for callOperates: the line of the Lock that calls the Clerk
}

// decodeLockStep decodes a job.LockRemark at a position of the tape. operationsBefore is the number of Call events
// before it.
func decodeLockStep(e *tape.Event, pos, operationsBefore int) lockStep {
	step := lockStep{event: e, pos: pos, lockID: e.N}
	word, rest, _ := strings.Cut(strings.TrimPrefix(e.Text, job.LockRemark), " ")
	switch word {
	case job.LockOperation:
		step.kind = callOperates
		step.operation = operationsBefore
		step.site = rest
	case job.LockReturns:
		step.kind = callReturns
	case job.LockHangs:
		step.kind = callHangs
	default:
		step.kind = callBegins
		step.method = word
		step.name = rest
	}
	return step
}

// lockObject is one of the student's Locks.
type lockObject struct {
	id     int
	client int // the clerk that it uses; None until its first operation
}

// String names a Lock by its client if that is known, like "C2", and otherwise like "Lock 2".
func (o *lockObject) String() string {
	if o.client == tape.None {
		return fmt.Sprint("Lock ", o.id+1)
	}
	return fmt.Sprint("C", o.client+1)
}

// lockCall is a call of MakeLock, Acquire or Release.
type lockCall struct {
	object     *lockObject
	method     string
	name       string // of the lock
	begin      *tape.Event
	end        *tape.Event // nil until it returns
	operations []*operation
}

// String returns a text like `C2's Acquire("lock")`.
func (c *lockCall) String() string {
	return fmt.Sprintf("%v's %s(%s)", c.object, c.method, job.Quote(c.name))
}

// lockHistory has the calls of the student's Locks, up to the first violation of mutual exclusion.
type lockHistory struct {
	*history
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

// newLockCall returns the call that begins with a step. previous is the last call of the same Lock, or nil.
func newLockCall(step lockStep, previous *lockCall) *lockCall {
	object := &lockObject{id: step.lockID, client: tape.None}
	if previous != nil {
		object = previous.object
	}
	return &lockCall{object: object, method: step.method, name: step.name, begin: step.event}
}

// addOperation adds an operation that the call makes at a site.
func (c *lockCall) addOperation(op *operation, site string) {
	op.lockSite = site
	c.operations = append(c.operations, op)
	c.object.client = op.call.Op.Client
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
