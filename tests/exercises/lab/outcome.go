package lab

import (
	"errors"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
)

// outcome holds the final state of a [Run]. Failure reporting uses it instead of the Run itself.
type outcome struct {
	err error // nil if the test passed
	// session is nil if the configuration was rejected, in which case only err is valid.
	session *cluster.Session
	monitor *monitor
	code    cluster.Code
	standIn string // which machine was replaced in a failed run, or ""; see Test.Machine
}

// isDirected reports whether a [Run.Tap] listener detected the failure.
func (o *outcome) isDirected() bool { return errors.Is(o.err, o.monitor.fault) }

// failureKind classifies a failure regardless of when and where it happened, so that two can be compared.
type failureKind struct {
	property    check.Property // the violated property, if any
	expectation string         // the test's unmet expectation, if any
	directed    bool           // see Result.Directed
	misdirected bool           // the run stalled while a client wasn't contacting the leader
}

func (o *outcome) failureKind() failureKind {
	kind := failureKind{directed: o.isDirected()}
	stalled := false
	if v := violationOf(o.err); v != nil {
		kind.property = v.Property
		stalled = v.Property == check.Progress
	} else if timeout, ok := errors.AsType[*timeoutError](o.err); ok {
		kind.expectation = timeout.expected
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
