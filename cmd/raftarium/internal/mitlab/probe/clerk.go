package probe

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// The student's service, as RegisterService describes it.
var (
	startServer, makeClerk reflect.Value
	servicePackage         string
)

// MakeClient returns the tester's client that a clerk needs since 2025.
var MakeClient func(*Network) any

// RegisterService names the functions StartKVServer and MakeClerk, and their package.
func RegisterService(server, clerk any, pkg string) {
	startServer, makeClerk, servicePackage = reflect.ValueOf(server), reflect.ValueOf(clerk), pkg
}

// inService reports whether a site is in the package of the service, or in one below it.
func (s site) inService() bool {
	calls := s.calls()
	return len(calls) > 0 && strings.HasPrefix(calls[0].File, servicePackage+"/")
}

// clerk is a Clerk of the student. It is guarded by mu.
type clerk struct {
	id, seq     int
	last        *operation
	unreachable int    // in our tests, the set of servers that it cannot reach
	plannedLoss job.Op // LoseRequest, LoseReply, or else Wait
}

// operation is a call of a Clerk. It is guarded by mu.
type operation struct {
	call              tape.Operation
	clerk             *clerk
	lockCall          *lockCall // of which it is a part, or nil
	began             time.Duration
	lastUnreachable   time.Duration // the last time at which a try had no way to its server
	tries             int
	delayedAfterStart bool
	returned          bool
}

// These variables are guarded by mu.
var (
	clerks   = map[any]*clerk{} // by the student's object
	pending  []*operation       // oldest first
	networks []*Network
)

// oneServiceRuns reports whether all clerks still use one running service. A test can start another
// one, with an empty store.
func oneServiceRuns() bool { return len(networks) == 1 && !networks[0].closed }

// ClerkGet is called before Get. The results of Get go to the returned function.
func ClerkGet(object any, key string) func(...any) {
	return beginOperation(object, tape.Operation{Method: tape.Get, Key: key})
}

// ClerkPut is like ClerkGet. Since 2025, a Put has a version.
func ClerkPut(object any, key, value string, version ...any) func(...any) {
	call := tape.Operation{Method: tape.Put, Key: key, Value: value}
	if len(version) > 0 {
		call.Method, call.Version = tape.PutIf, readInt(reflect.ValueOf(version[0]))
	}
	return beginOperation(object, call)
}

// ClerkAppend is like ClerkGet.
func ClerkAppend(object any, key, value string) func(...any) {
	return beginOperation(object, tape.Operation{Method: tape.Append, Key: key, Value: value})
}

// ClerkPutAppend is like ClerkGet. Usually Put and Append call PutAppend, but a student's test can too.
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

func ignoreResults(...any) {}

func beginOperation(object any, call tape.Operation) func(...any) {
	shard := shardOf(call.Key)
	defer locked()()
	if a := currentOwner(); a.incarnation != nil || a.currentOperation() != nil || !oneServiceRuns() {
		return ignoreResults // the call is a part of another operation
	}
	c := clerks[object]
	if c == nil {
		c = &clerk{id: len(clerks)}
		clerks[object] = c
	}
	c.seq++
	call.Client, call.Seq = c.id, c.seq
	op := &operation{call: call, clerk: c, began: now()}
	currentOwner().lockCall.addOperation(op)
	if shard != tape.None {
		emit(tape.Event{Kind: tape.Remark, Server: tape.None, N: shard, Text: job.KeyRemark})
	}
	c.last, pending = op, append(pending, op)
	emit(tape.Event{Kind: tape.Call, Server: tape.None, Op: &call})
	leave := (&goroutineOwner{clerk: c, operation: op}).adoptGoroutine()
	return func(results ...any) {
		leave()
		defer locked()()
		op.returned, pending = true, slices.DeleteFunc(pending, func(o *operation) bool { return o == op })
		if oneServiceRuns() {
			emit(op.returnEvent(results))
		}
	}
}

var statuses = map[string]tape.Status{"OK": tape.OK, "ErrNoKey": tape.NoKey, "ErrVersion": tape.WrongVersion, "ErrMaybe": tape.Maybe}

func (op *operation) returnEvent(results []any) tape.Event {
	o := &tape.Operation{Client: op.call.Client, Seq: op.call.Seq, Status: tape.OK}
	e := tape.Event{Kind: tape.Return, Server: tape.None, Op: o}
	if op.call.Method == tape.Get || op.call.Method == tape.Append && thisJob.Single && len(results) == 1 {
		o.Value = reflect.ValueOf(results[0]).String()
	}
	if len(results) == 3 {
		o.Version = readInt(reflect.ValueOf(results[1]))
	}
	if len(results) == 3 || op.call.Method == tape.PutIf {
		e.Text = reflect.ValueOf(results[len(results)-1]).String()
		o.Status = statuses[e.Text]
	}
	return e
}

// currentOperation returns the unfinished operation that a goroutine works for, or nil. The caller holds mu.
func (a *goroutineOwner) currentOperation() *operation {
	op := a.operation
	if op == nil && a.clerk != nil { // MakeClerk has started the goroutine
		op = a.clerk.last
	}
	if op == nil || op.returned {
		return nil
	}
	return op
}

// fieldsText returns the fields of a request or a reply, like `Key: "k", Seq: 3`.
func fieldsText(v reflect.Value) string {
	return strings.Join(appendFields(nil, "value", v, 0), job.FieldSeparator)
}

func appendFields(list []string, name string, v reflect.Value, depth int) []string {
	switch v = deref(v); {
	case v.Kind() == reflect.Struct && depth < 4:
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() {
				list = appendFields(list, f.Name, v.Field(i), depth+1)
			}
		}
		return list
	case v.Kind() == reflect.String:
		return append(list, name+": "+job.Quote(v.String()))
	case v.Kind() == reflect.Bool:
		return append(list, fmt.Sprint(name, ": ", v.Bool()))
	case v.CanUint():
		return append(list, fmt.Sprint(name, ": ", v.Uint()))
	}
	return append(list, name+": "+commandText(v))
}
