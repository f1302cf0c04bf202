package lab

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
)

// violation is a violation of a property that the exercise checks.
type violation struct {
	check.Violation
	more  string // further facts about the server
	stall stall  // the diagnosis of a violation of progress
}

// Error returns the violation as a sentence, with the time, the property and the event.
func (v *violation) Error() string {
	return fmt.Sprintf("%s is violated at %v: %s%s", v.Property, v.At.Duration().Round(time.Millisecond), v.Text, v.more)
}

// violationOf returns the violation in an error, or nil.
func violationOf(err error) *violation {
	if f, ok := errors.AsType[*courseFailure](err); ok && len(f.Violations) > 0 {
		return &violation{Violation: f.Violations[0]}
	}
	v, _ := errors.AsType[*violation](err)
	return v
}

// stillNotSo is the actual state of a condition that cannot describe it.
const stillNotSo = "that is still not so"

// late is the error of a condition that did not become true in time.
type late struct {
	what   string        // the condition, as a sentence
	within time.Duration // the time limit
	pauses time.Duration // the time that long pauses of the clients have added to it
	at     netsim.Time   // the time at which the limit expired
	but    string        // the actual state, "" if there is nothing to report
	more   string        // further information
	stall  stall         // the diagnosis, if more contains one
	// extended means that within counts from the last progress, and not from the start of the wait.
	extended bool
	// goal lets a reduction test other runs for the condition. It is nil if the run cannot be reduced.
	goal *goal
}

// Error returns the expected condition, the time and the actual state as a sentence.
func (l *late) Error() string {
	when := fmt.Sprintf("at %v", l.at)
	if l.within > 0 {
		when = fmt.Sprintf("%s, at %v", l.waited(), l.at)
	}
	but := cmp.Or(l.but, stillNotSo)
	return fmt.Sprintf("%s; %s, %s%s", l.what, when, but, l.more)
}

// waited describes the time that has passed.
func (l *late) waited() string {
	if l.extended {
		return fmt.Sprintf("%v after the last progress", l.within+l.pauses)
	}
	return fmt.Sprintf("%v later", l.within+l.pauses)
}

// brief is Error without the time and the roles of the servers, which a report shows in other places.
func (l *late) brief() string {
	but := cmp.Or(l.but, stillNotSo)
	if l.within == 0 {
		return l.what + "; " + but + l.stall.text
	}
	return fmt.Sprintf("%s; %s, %s%s", l.what, l.waited(), but, l.stall.text)
}

// hinted is an error with a further sentence.
type hinted struct {
	err  error
	hint string
}

func (h *hinted) Error() string { return h.err.Error() + next(h.err.Error(), h.hint) }

func (h *hinted) Unwrap() error { return h.err }

// split returns the error without its hints, and all of them.
func (h *hinted) split() (hints string, err error) {
	inner, ok := h.err.(*hinted)
	if !ok {
		return h.hint, h.err
	}
	hints, err = inner.split()
	return hints + next(hints, h.hint), err
}

// Hint adds a sentence to an error of a condition that did not become true in time. It does not change other
// errors, such as violations, which have their own reasons, or nil.
//
// A good hint states the rule that the test checks, or a fact of the run. A guess about the cause often sends
// the student to code that is right.
func Hint(err error, format string, args ...any) error {
	if _, ok := errors.AsType[*late](err); !ok {
		return err
	}
	return &hinted{err, fmt.Sprintf(format, args...)}
}

// next returns a sentence in the form in which it can follow a text.
func next(text, sentence string) string {
	if sentence == "" {
		return ""
	}
	if strings.HasSuffix(text, "?") || strings.HasSuffix(text, ".") {
		return " " + sentence
	}
	return ". " + sentence
}

// joinSentences returns two texts as one. Each may be "".
func joinSentences(first, second string) string {
	if first == "" {
		return second
	}
	return first + next(first, second)
}

// timedError is a fault that a test has found at a certain time.
type timedError struct {
	at     time.Duration
	err    error
	format string // of err; it identifies the expectation
}

// Error returns the fault with its time.
func (e *timedError) Error() string {
	return fmt.Sprintf("at %v, %v", e.at.Round(time.Millisecond), e.err)
}

// Unwrap returns the fault.
func (e *timedError) Unwrap() error { return e.err }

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
