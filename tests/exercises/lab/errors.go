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

// violation is the error for breaking a property that the exercise checks.
type violation struct {
	check.Violation
	detail string // extra text appended to the message
	stall  stall  // set for progress violations
}

// Error says which property was violated, when and how.
func (v *violation) Error() string {
	return fmt.Sprintf("%s is violated at %v: %s%s", v.Property, v.At.Duration().Round(time.Millisecond), v.Text, v.detail)
}

// violationOf extracts the violation from err, or returns nil.
func violationOf(err error) *violation {
	if f, ok := errors.AsType[*suiteFailure](err); ok && len(f.Violations) > 0 {
		return &violation{Violation: f.Violations[0]}
	}
	v, _ := errors.AsType[*violation](err)
	return v
}

// stillNotSo is the fallback description of an unmet condition.
const stillNotSo = "that still isn't the case"

// timeoutError reports that a condition wasn't met in time.
type timeoutError struct {
	expected string        // the condition, as a sentence
	within   time.Duration // the time limit
	pauses   time.Duration // extra time allowed for long client pauses
	at       netsim.Time   // when the limit expired
	actual   string        // the state found instead, or ""
	detail   string        // extra text appended to the message
	stall    stall         // the diagnosis, if detail includes one
	// extended is set if within is measured from the latest progress rather than the start of the wait.
	extended bool
	// goal lets the reducer evaluate the condition in other runs. It's nil if the run can't be reduced.
	goal *goal
}

// Error returns the expected condition, the time and the actual state as a sentence.
func (e *timeoutError) Error() string {
	when := fmt.Sprintf("at %v", e.at)
	if e.within > 0 {
		when = fmt.Sprintf("%s, at %v", e.waited(), e.at)
	}
	actual := cmp.Or(e.actual, stillNotSo)
	return fmt.Sprintf("%s. But %s, %s%s", e.expected, when, actual, e.detail)
}

func (e *timeoutError) waited() string {
	if e.extended {
		return fmt.Sprintf("after %v without progress", e.within+e.pauses)
	}
	return fmt.Sprintf("%v later", e.within+e.pauses)
}

// brief is like Error, but omits the timestamp and the servers' roles, which a report shows elsewhere.
func (e *timeoutError) brief() string {
	actual := cmp.Or(e.actual, stillNotSo)
	if e.within == 0 {
		return e.expected + ". But " + actual + e.stall.text
	}
	return fmt.Sprintf("%s. But %s, %s%s", e.expected, e.waited(), actual, e.stall.text)
}

// hintedError wraps an error with a sentence of advice.
type hintedError struct {
	err  error
	hint string
}

func (h *hintedError) Error() string { return h.err.Error() + continuation(h.err.Error(), h.hint) }

func (h *hintedError) Unwrap() error { return h.err }

// split separates the concatenated hints from the underlying error.
func (h *hintedError) split() (hints string, err error) {
	inner, ok := h.err.(*hintedError)
	if !ok {
		return h.hint, h.err
	}
	hints, err = inner.split()
	return hints + continuation(hints, h.hint), err
}

// Hint appends a sentence to err if it comes from a wait that timed out. Anything else is returned unchanged, including
// nil and violations, which explain themselves.
//
// A good hint states the rule being tested, or a fact about the run. Guessing at the cause often sends the student to
// code that is correct.
func Hint(err error, format string, args ...any) error {
	if _, ok := errors.AsType[*timeoutError](err); !ok {
		return err
	}
	return &hintedError{err, fmt.Sprintf(format, args...)}
}

// continuation returns sentence, prefixed with the separator it needs to follow text. An empty sentence stays empty.
func continuation(text, sentence string) string {
	if sentence == "" {
		return ""
	}
	if strings.HasSuffix(text, "?") || strings.HasSuffix(text, ".") {
		return " " + sentence
	}
	return ". " + sentence
}

// joinSentences joins first and second with suitable punctuation. Either may be empty.
func joinSentences(first, second string) string {
	if first == "" {
		return second
	}
	return first + continuation(first, second)
}

// timedError is a test failure stamped with the virtual time it was detected.
type timedError struct {
	at     time.Duration
	err    error
	format string // err's format string, which identifies the failed expectation
}

// Error prefixes the message with the time.
func (e *timedError) Error() string {
	return fmt.Sprintf("at %v, %v", e.at.Round(time.Millisecond), e.err)
}

// Unwrap returns the underlying error.
func (e *timedError) Unwrap() error { return e.err }

// AtEntry associates err with an index in server's log, so that the report and the visualizer show the logs at that
// index.
func AtEntry(server raft.ID, index raft.Index, err error) error {
	return &entryError{error: err, server: server, index: index}
}

type entryError struct {
	error
	server raft.ID
	index  raft.Index
}

func (e *entryError) Unwrap() error { return e.error }

// entryOf returns the server and log index associated with err, or zeros.
func entryOf(err error) (raft.ID, raft.Index) {
	if e, ok := errors.AsType[*entryError](err); ok {
		return e.server, e.index
	}
	if tail, ok := errors.AsType[*spy.OldTail](err); ok {
		return tail.Server, tail.Entry.Index
	}
	return raft.None, 0
}
