package probe

import (
	"reflect"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/turn"
	"raftarium/netsim/cluster/recording/tape"
)

// This file implements the hooks that build/rafthooks.go inserts into the student's Raft package. The assignment hooks
// are in writes.go.

// ignoreResults is the callback for a hook that has nothing to do afterwards.
func ignoreResults(...any) {}

// Enter is the hook at the start of GetState, Start, Snapshot and CondInstallSnapshot. The tester or the service calls
// these methods, so Enter assigns the goroutine to the Raft's server until leave is called. It also tracks the call for
// deadlock reports.
func Enter(raft any, method string) (leave func()) {
	found, known := servers.byRaft.Load(raft)
	if !known {
		return func() {}
	}
	inc := found.(*incarnation)
	if raceDetectorOn && currentServer() == inc { // a call within the server, where mu would hide races
		return func() {}
	}

	mu.Lock()
	defer mu.Unlock()
	if inc.serviceCalls == 0 {
		inc.lastProgress = now()
	}
	inc.serviceCalls++
	call := inc.openCalls.begin(method)
	restoreOwner := inc.adoptGoroutine()

	return func() {
		restoreOwner()
		mu.Lock()
		defer mu.Unlock()
		if turn.Panicking() {
			servers.panicked = inc
		}
		inc.serviceCalls--
		inc.lastProgress = now()
		inc.openCalls.end(call)
	}
}

// SavePart is the hook before SaveRaftState and SaveSnapshot, with which older labs save one without the other.
func SavePart(any, []byte) func(...any) {
	inc := currentServer()
	at := caller(1) // skip package build's wrapper
	inc.beforeSave(at)
	return func(...any) { afterSave(inc, at) }
}

// Offer is the hook in a send statement: package build turns `ch <- v` into `ch <- Offer(ch)(v)`. The returned
// function passes v on unchanged, and observes it if ch is the server's applyCh. The channel itself stays in
// place, because a relay between two channels would hide deadlocks.
func Offer[T any](ch chan<- T) func(T) T {
	inc := currentServer()
	if inc == nil || reflect.ValueOf(ch).UnsafePointer() != inc.applyCh {
		return func(v T) T { return v }
	}
	at := caller(0)
	return func(v T) T {
		inc.maybeStall(at, job.ApplySend)
		m := readApply(reflect.ValueOf(v))
		if thisJob.Service && m.lacks != nil && !m.announcesSnapshot { // the service checks need to see every command
			refuseApplyMsg(m.lacks...)
		}
		inc.noteApplySend(m, at)
		return v
	}
}

func init() { turn.OnUnsent = withdrawOffer }

// withdrawOffer records that a select took another branch instead of sending a message on applyCh. In a service test,
// Offer has already put that message on the tape, because it runs before the select chooses. In our Raft-only tests,
// the remark explains a later gap. The course's Raft tests have no use for it.
func withdrawOffer(ch, value reflect.Value) {
	inc := currentServer()
	isCourseRaftTest := thisJob.Course && !thisJob.Service
	if inc == nil || ch.UnsafePointer() != inc.applyCh || isCourseRaftTest {
		return
	}
	m := readApply(value)
	mu.Lock()
	defer mu.Unlock()
	if m.isSnapshot || (m.isCommand && !m.isOwnSnapshot()) {
		text := job.UnsentRemark + inc.applySites.take(m).String()
		inc.recordOnApplyCh(tape.Event{Kind: tape.Remark, N: m.index, Text: text}, site{})
	}
}
