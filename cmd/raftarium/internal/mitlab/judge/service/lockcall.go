package service

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// Each client creates its own Lock object with MakeLock, and then calls Acquire and Release on it. All Locks with the
// same name represent one lock. The probe records these calls as remarks. This file defines the decoded remarks, and
// the calls that readLockHistory assembles from them.

type lockStepKind int

const (
	callBegins   lockStepKind = iota // MakeLock, Acquire or Release is called
	callOperates                     // that call issues the next operation on the tape
	callReturns
	callHangs // the probe ends the run, because the call does not return
)

// lockStep is a decoded remark about a Lock.
type lockStep struct {
	kind   lockStepKind
	event  *tape.Event
	pos    int // the event's tape position
	lockID int // identifies the Lock object

	method string // for callBegins: job.MakeLock, job.AcquireLock or job.ReleaseLock
	name   string // for callBegins: the lock's name

	operation int    // for callOperates: an index into history.operations
	site      string // for callOperates: where the Lock calls the Clerk
}

// decodeLockStep decodes the job.LockRemark at tape position pos. operationsBefore is the number of Call events before
// it.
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

// lockCall is a call to MakeLock, Acquire or Release.
type lockCall struct {
	object     *lockObject
	method     string
	name       string // the lock's name
	begin      *tape.Event
	end        *tape.Event // nil until it returns
	operations []*operation
}

// newLockCall returns the call that step begins. previous is the last call on the same Lock, or nil.
func newLockCall(step lockStep, previous *lockCall) *lockCall {
	object := &lockObject{id: step.lockID, client: tape.None}
	if previous != nil {
		object = previous.object
	}
	return &lockCall{object: object, method: step.method, name: step.name, begin: step.event}
}

// String formats c like `C2's Acquire("lock")`.
func (c *lockCall) String() string {
	return fmt.Sprintf("%v's %s(%s)", c.object, c.method, job.Quote(c.name))
}

// addOperation adds an operation that c issued from site.
func (c *lockCall) addOperation(op *operation, site string) {
	op.lockSite = site
	c.operations = append(c.operations, op)
	c.object.client = op.call.Op.Client
}

// lastOf returns c's last operation that is in operations, or nil.
func (c *lockCall) lastOf(operations []*operation) *operation {
	return c.lastOperation(func(op *operation) bool { return slices.Contains(operations, op) })
}

// lastOperation returns c's last operation that satisfies match, or nil.
func (c *lockCall) lastOperation(match func(*operation) bool) *operation {
	for _, op := range slices.Backward(c.operations) {
		if match(op) {
			return op
		}
	}
	return nil
}

// addTo adds c's start and end to e. A polling call can have hundreds of operations, so it includes only two: the last
// effective Put (failing that, the last Put) and the last operation that returned.
func (c *lockCall) addTo(e *explanation, effective []*operation) {
	e.add(c.begin, "", "%v begins", c)

	put := c.lastOf(effective)
	if put == nil {
		put = c.lastOperation((*operation).isWrite)
	}
	if put != nil && len(put.attempts) > 1 { // lock bugs usually involve a retry
		e.addOperation(put)
	} else if put != nil {
		e.addResult(put)
	}

	if last := c.lastOperation(func(op *operation) bool { return op.result != nil }); last != nil {
		e.addResult(last)
	}
	if c.end != nil {
		e.add(c.end, "", "%v returns", c)
	}
}
