package lab

import (
	"errors"
	"time"

	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
)

// failedTest is the failure of a test on one seed.
type failedTest struct {
	run *Run
	err error

	// The kinds of errors that err contains. Each may be nil.
	violation *violation
	timed     *timedError
	unsound   *Unsound
	finding   *Finding
	probe     *spy.Failure

	// scenario repeats the run, and at is the time of the failure in it.
	scenario *script.Scenario
	at       time.Duration
	reduced  bool // scenario is smaller than the run of the test

	// cause is a mistake that the test does not look for, but that makes it fail, or "". If sufficient is set,
	// the error of the test would only mislead.
	cause      string
	sufficient bool
	// advice has further sentences about the student's files and the run, or is "".
	advice string
}

// newFailedTest returns the failure of a run that has ended with an error.
func newFailedTest(r *Run, err error) *failedTest {
	f := &failedTest{run: r, err: err, violation: violationOf(err)}
	f.timed, _ = errors.AsType[*timedError](err)
	f.unsound, _ = errors.AsType[*Unsound](err)
	f.finding, _ = errors.AsType[*Finding](err)
	f.probe, _ = errors.AsType[*spy.Failure](err)

	f.scenario = r.driver().Recorded()
	f.at = r.Now().Duration()
	if course, ok := errors.AsType[*courseFailure](err); ok { // it has its own run
		f.scenario = course.Scenario
		f.at = course.Scenario.Config.For
	}
	if f.violation != nil {
		f.at = f.violation.At.Duration()
	} else if f.timed != nil {
		f.at = f.timed.at // the run continues for a moment after a listener of Tap has found a fault
	}
	return f
}

// property returns the violated property, or "" if only the test detects the failure.
func (f *failedTest) property() check.Property {
	if f.violation == nil {
		return ""
	}
	return f.violation.Property
}

// diagnose looks for the cause of the failure in the student's files, and in a replay.
func (f *failedTest) diagnose(sources []string) {
	if f.unsound != nil {
		f.advice = Suspects(sources, f.unsound.kind)
	} else {
		f.advice = Forbidden(sources)
	}
	f.advice = joinSentences(f.advice, f.run.standInNote())
	if f.finding != nil { // it judges no machine
		return
	}

	if slip := f.slip(sources); slip != "" {
		f.cause = slip
		f.sufficient = true
	} else if f.mayDependOnInspect() {
		f.cause, f.sufficient = inspectFault(f.run.Code, f.scenario)
	}
}

// mayDependOnInspect reports whether an incomplete Inspect can cause the failure. The checkers judge effects,
// except that of exactly once, which also compares the keys of each server.
func (f *failedTest) mayDependOnInspect() bool {
	if f.violation != nil {
		return f.violation.Property == check.ExactlyOnce
	}
	return f.unsound == nil
}

// reason returns the text for [Result.Reason].
func (f *failedTest) reason() string {
	found := joinSentences(f.err.Error(), f.advice)
	switch {
	case f.cause == "":
		return found
	case f.sufficient:
		return f.cause
	}
	return f.cause + ". Without that, this test finds: " + found
}

// joinSentences returns two texts as one. Each may be "".
func joinSentences(first, second string) string {
	if first == "" {
		return second
	}
	return first + next(first, second)
}

// AtEntry marks an error as one about an index in the log of a server. The report and the visualizer then show
// the logs at this index.
func AtEntry(server raft.ID, index raft.Index, err error) error {
	return &entryError{error: err, server: server, index: index}
}

type entryError struct {
	error
	server raft.ID
	index  raft.Index
}

func (e *entryError) Unwrap() error { return e.error }

// entryOf returns the entry that an error is about, or zeros.
func entryOf(err error) (raft.ID, raft.Index) {
	if e, ok := errors.AsType[*entryError](err); ok {
		return e.server, e.index
	}
	if tail, ok := errors.AsType[*spy.OldTail](err); ok {
		return tail.Server, tail.Entry.Index
	}
	return raft.None, 0
}
