package probe

import (
	"reflect"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// A clerk is the student's key-value client. This file records the call and result of each Get, Put and Append. attempt.go
// tracks the RPCs in between.

// clerkTable holds the run's clerks and their unfinished work.
type clerkTable struct {
	byObject map[any]*clerk // keyed by the student's *Clerk
	pending  []*operation   // operations that haven't returned, oldest first
	handling []*attempt     // attempts whose handlers are running

	// The driver sets these two fields.
	delayHandlers bool           // see delayUntilApplied
	onStart       func(*attempt) // if set, called with mu held for each new entry; the argument may be nil
}

// clerks is guarded by mu.
var clerks = clerkTable{byObject: map[any]*clerk{}}

// clerk is the probe's record of one Clerk. It is guarded by mu.
type clerk struct {
	id   int
	seq  int        // number of operations so far
	last *operation // latest operation, or nil

	// Only our own tests set these faults.
	unreachable int    // bitmask of servers that it can't reach
	plannedLoss job.Op // job.LoseRequest, job.LoseReply or noPlannedLoss; see triggerPlannedLoss
}

// operation is one call to a Clerk method. It is guarded by mu.
type operation struct {
	call     tape.Operation
	clerk    *clerk
	lockCall *lockCall // the Lock call that issued it, or nil
	began    time.Duration
	returned bool
	status   tape.Status // its result, once it has returned

	attempts          int           // number of RPCs so far
	lastUnreachable   time.Duration // when it last sent an RPC to an unreachable server
	delayedAfterStart bool          // delayUntilApplied has delayed one of its handlers
}

// oneServiceRuns reports whether the test's first service is running and is the only one so far. A test can start a
// second service with an empty store, whose results would contradict the earlier ones, so the probe stops recording
// operations at that point. The caller holds mu.
func oneServiceRuns() bool { return len(servers.networks) == 1 && !servers.networks[0].closed }

// ClerkGet is the hook before Get. object is the *Clerk. The returned callback takes Get's results.
func ClerkGet(object any, key string) func(...any) {
	return beginOperation(object, tape.Operation{Method: tape.Get, Key: key})
}

// ClerkPut is like ClerkGet, for Put. From 2025 on, Put takes a version.
func ClerkPut(object any, key, value string, version ...any) func(...any) {
	call := tape.Operation{Method: tape.Put, Key: key, Value: value}
	if len(version) > 0 {
		call.Method = tape.PutIf
		call.Version = readInt(reflect.ValueOf(version[0]))
	}
	return beginOperation(object, call)
}

// ClerkAppend is like ClerkGet, for Append.
func ClerkAppend(object any, key, value string) func(...any) {
	return beginOperation(object, tape.Operation{Method: tape.Append, Key: key, Value: value})
}

// ClerkPutAppend is like ClerkGet, for PutAppend. That method is usually called by Put or Append, with the operation
// already under way, but a student's own test can call it directly.
func ClerkPutAppend(object, key, value, method any) func(...any) {
	text := func(v any) string { return reflect.ValueOf(v).String() }
	switch text(method) {
	case "Put":
		return ClerkPut(object, text(key), text(value))
	case "Append":
		return ClerkAppend(object, text(key), text(value))
	}
	return ignoreResults
}

// beginOperation records the start of an operation and assigns the calling goroutine to it. The returned callback
// records the results.
func beginOperation(object any, call tape.Operation) func(results ...any) {
	shard := shardOf(call.Key)

	mu.Lock()
	defer mu.Unlock()
	owner := currentOwner()
	// A server may have its own clerk, and one Clerk method may call another.
	partOfOtherWork := owner.incarnation != nil || owner.currentOperation() != nil
	if partOfOtherWork || !oneServiceRuns() {
		return ignoreResults
	}

	c := clerkOf(object)
	c.seq++
	call.Client = c.id
	call.Seq = c.seq
	op := &operation{call: call, clerk: c, began: now()}
	c.last = op
	clerks.pending = append(clerks.pending, op)

	owner.lockCall.addOperation(op)
	if shard != tape.None {
		emit(tape.Event{Kind: tape.Remark, Server: tape.None, N: shard, Text: job.KeyRemark})
	}
	emit(tape.Event{Kind: tape.Call, Server: tape.None, Op: &call})

	restoreOwner := (&goroutineOwner{clerk: c, operation: op}).adoptGoroutine()
	return func(results ...any) {
		restoreOwner()
		op.end(results)
	}
}

// clerkOf returns the record for the student's *Clerk, creating it if necessary. The caller holds mu.
func clerkOf(object any) *clerk {
	c := clerks.byObject[object]
	if c == nil {
		c = &clerk{id: len(clerks.byObject)}
		clerks.byObject[object] = c
	}
	return c
}

// end records that op returned the given results.
func (op *operation) end(results []any) {
	mu.Lock()
	defer mu.Unlock()
	op.returned = true
	clerks.pending = slices.DeleteFunc(clerks.pending, func(other *operation) bool { return other == op })
	if oneServiceRuns() {
		e := op.returnEvent(results)
		op.status = e.Op.Status
		emit(e)
	}
}

// isRefusedPut reports whether op is a versioned Put that has returned a definite error. The lab lets a clerk rely on
// such a Put never taking effect, although the key may yet reach its version. The caller holds mu.
func (op *operation) isRefusedPut() bool {
	return op.call.Method == tape.PutIf && (op.status == tape.WrongVersion || op.status == tape.NoKey)
}

// statuses maps the course's Err values to statuses. Any other string yields the zero value, tape.Uninterpreted.
var statuses = map[string]tape.Status{"OK": tape.OK, "ErrNoKey": tape.NoKey, "ErrVersion": tape.WrongVersion, "ErrMaybe": tape.Maybe}

// returnEvent interprets op's results, which depend on the lab's edition:
//
//	         up to 2024                                since 2025
//	Get      value                                     value, version, Err
//	Put      nothing                                   Err
//	Append   nothing; the old value without Raft       (does not exist)
func (op *operation) returnEvent(results []any) tape.Event {
	result := &tape.Operation{Client: op.call.Client, Seq: op.call.Seq, Status: tape.OK}
	e := tape.Event{Kind: tape.Return, Server: tape.None, Op: result}

	returnsOldValue := op.call.Method == tape.Append && thisJob.Single && len(results) == 1
	if op.call.Method == tape.Get || returnsOldValue {
		result.Value = reflect.ValueOf(results[0]).String()
	}
	versionedGet := len(results) == 3
	if versionedGet {
		result.Version = readInt(reflect.ValueOf(results[1]))
	}
	if versionedGet || op.call.Method == tape.PutIf {
		e.Text = reflect.ValueOf(results[len(results)-1]).String()
		result.Status = statuses[e.Text]
	}
	return e
}

// currentOperation returns the pending operation that o's goroutines are working on, or nil. The caller holds mu.
func (o *goroutineOwner) currentOperation() *operation {
	op := o.operation
	if op == nil && o.clerk != nil { // a goroutine started by MakeClerk serves all operations
		op = o.clerk.last
	}
	if op == nil || op.returned {
		return nil
	}
	return op
}
