package probe

import (
	"reflect"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// A clerk is the student's client of the key-value service. This file records the call and the result of each
// of its operations: Get, Put or Append. try.go follows the RPCs in between.

// clerkTable has the clerks of the run, and their unfinished work.
type clerkTable struct {
	byObject map[any]*clerk // by the student's *Clerk
	pending  []*operation   // the operations that have not returned, the oldest first
	handling []*try         // the tries whose handlers are running

	// The driver sets these two fields.
	delayHandlers bool       // see delayUntilApplied
	onStart       func(*try) // if set, it is called with mu held for each new entry; the try may be nil
}

// clerks is guarded by mu.
var clerks = clerkTable{byObject: map[any]*clerk{}}

// clerk is the probe's record of one Clerk. It is guarded by mu.
type clerk struct {
	id   int
	seq  int        // number of its operations so far
	last *operation // its latest one, or nil

	// Only our own tests set these faults.
	unreachable int    // the bit set of the servers that it cannot reach
	plannedLoss job.Op // job.LoseRequest, job.LoseReply or noPlannedLoss; see triggerPlannedLoss
}

// operation is one call of a Clerk's method. It is guarded by mu.
type operation struct {
	call     tape.Operation
	clerk    *clerk
	lockCall *lockCall // the call of a Lock that has made it, or nil
	began    time.Duration
	returned bool

	tries             int           // number of its RPCs so far
	lastUnreachable   time.Duration // the last time at which it sent a try to an unreachable server
	delayedAfterStart bool          // delayUntilApplied has delayed one of its handlers
}

// oneServiceRuns reports whether the test's first service is still its only one. A test can start a second
// service with an empty store. The results of that one would contradict the earlier ones, so the probe stops
// recording operations then. The caller holds mu.
func oneServiceRuns() bool { return len(servers.networks) == 1 && !servers.networks[0].closed }

// ClerkGet is the hook before Get. object is the *Clerk. The results of Get go to the returned function.
func ClerkGet(object any, key string) func(...any) {
	return beginOperation(object, tape.Operation{Method: tape.Get, Key: key})
}

// ClerkPut is the hook before Put, like ClerkGet. Since 2025, a Put has a version.
func ClerkPut(object any, key, value string, version ...any) func(...any) {
	call := tape.Operation{Method: tape.Put, Key: key, Value: value}
	if len(version) > 0 {
		call.Method = tape.PutIf
		call.Version = readInt(reflect.ValueOf(version[0]))
	}
	return beginOperation(object, call)
}

// ClerkAppend is the hook before Append, like ClerkGet.
func ClerkAppend(object any, key, value string) func(...any) {
	return beginOperation(object, tape.Operation{Method: tape.Append, Key: key, Value: value})
}

// ClerkPutAppend is the hook before PutAppend, like ClerkGet. Usually Put or Append calls that method, and the
// operation has already begun. But a student's own test can call it directly.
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

// beginOperation records the call of an operation, and assigns the calling goroutine to it. The returned
// function records the results.
func beginOperation(object any, call tape.Operation) func(results ...any) {
	shard := shardOf(call.Key)

	mu.Lock()
	defer mu.Unlock()
	owner := currentOwner()
	// A server may use a clerk of its own, and one method of a Clerk may call another.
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

// clerkOf returns the record of the student's *Clerk, and adds one if the Clerk is new. The caller holds mu.
func clerkOf(object any) *clerk {
	c := clerks.byObject[object]
	if c == nil {
		c = &clerk{id: len(clerks.byObject)}
		clerks.byObject[object] = c
	}
	return c
}

// end records that the operation has returned some results.
func (op *operation) end(results []any) {
	mu.Lock()
	defer mu.Unlock()
	op.returned = true
	clerks.pending = slices.DeleteFunc(clerks.pending, func(other *operation) bool { return other == op })
	if oneServiceRuns() {
		emit(op.returnEvent(results))
	}
}

// statuses has the meanings of the course's type Err. Any other text gives tape.Uninterpreted, the zero value.
var statuses = map[string]tape.Status{"OK": tape.OK, "ErrNoKey": tape.NoKey, "ErrVersion": tape.WrongVersion, "ErrMaybe": tape.Maybe}

// returnEvent interprets the results of an operation. They depend on the edition of the lab:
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

// currentOperation returns the unfinished operation that a goroutine works for, or nil. The caller holds mu.
func (o *goroutineOwner) currentOperation() *operation {
	op := o.operation
	if op == nil && o.clerk != nil { // MakeClerk has started the goroutine, which serves all operations
		op = o.clerk.last
	}
	if op == nil || op.returned {
		return nil
	}
	return op
}
