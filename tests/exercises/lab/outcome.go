package lab

import (
	"errors"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
)

// outcome is the end of a [Run]. The explanation of a failure works with it, and never with the Run itself.
type outcome struct {
	err error // nil if the test has passed
	// session is nil if its configuration was refused. Only err is valid then.
	session *cluster.Session
	monitor *monitor // of session
	code    cluster.Code
	standIn string // the machine of the student that a failed run lacks, or "": see Test.Machine
}

// isDirected reports whether a listener of [Run.Tap] has found the failure.
func (o *outcome) isDirected() bool { return errors.Is(o.err, o.monitor.fault) }

// failureKind is the kind of a failure, without its time and its place.
type failureKind struct {
	property    check.Property // of a violation
	expectation string         // of the test
	directed    bool           // see Result.Directed
	misdirected bool           // the run has stalled while a client does not ask the leader
}

// failureKind returns the kind of the failure with which the run has ended.
func (o *outcome) failureKind() failureKind {
	kind := failureKind{directed: o.isDirected()}
	stalled := false
	if v := violationOf(o.err); v != nil {
		kind.property = v.Property
		stalled = v.Property == check.Progress
	} else if l, ok := errors.AsType[*late](o.err); ok {
		kind.expectation = l.what
		stalled = true
	} else if timed, ok := errors.AsType[*timedError](o.err); ok {
		kind.expectation = timed.format
	}
	if stalled {
		d := o.monitor.diagnosis(o.session, viewOf(o.session))
		kind.misdirected = len(d.requests.sent) == 0 || d.misdirected() != ""
	}
	return kind
}
