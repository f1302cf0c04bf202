package cli

import (
	"errors"
	"fmt"
)

// Exit statuses. If more than one status above StatusMisuse applies, the lowest wins.
const (
	StatusOK = 0
	// StatusFailed covers other errors, such as a missing display, an interrupt or a wrong `bug answer`.
	StatusFailed       = 1
	StatusMisuse       = 2
	StatusUnsafe       = 3 // a safety or exactly-once violation
	StatusNotLinear    = 4
	StatusNoProgress   = 5
	StatusLinearUnsure = 6
	StatusExpectation  = 7  // an "expect" or "solution" line failed
	StatusCourseTest   = 8  // lab: a course test failed, but no checker did
	StatusMaybe        = 9  // kv: the operation may have taken effect
	StatusMismatch     = 10 // kv cas: the key holds a different value
)

// usageError wraps a mistake in a command's arguments or input.
type usageError struct{ err error }

func (e usageError) Error() string { return e.err.Error() }

func (e usageError) Unwrap() error { return e.err }

// Misuse marks err as a usage error, which exits with StatusMisuse.
func Misuse(err error) error { return usageError{err} }

// Status returns an error that sets the exit status without printing anything, for a command that has already reported
// its result.
func Status(status int) error { return statusError(status) }

// IsMisuse reports whether err is or wraps a usage error.
func IsMisuse(err error) bool {
	_, ok := errors.AsType[usageError](err)
	return ok
}

// Misusef is like [Misuse], but formats the error.
func Misusef(format string, args ...any) error { return usageError{fmt.Errorf(format, args...)} }

// statusError is an exit status passed as an error. Main prints no message for it.
type statusError int

func (e statusError) Error() string { return fmt.Sprintf("the verdict has status %d", int(e)) }

// splitStatus separates the first statusError in err's tree from the errors that still need printing. Any wrappers
// around a statusError are discarded.
func splitStatus(err error) (found *statusError, rest error) {
	var wrapped []error
	switch e := err.(type) {
	case statusError:
		return &e, nil
	case interface{ Unwrap() []error }:
		wrapped = e.Unwrap()
	case interface{ Unwrap() error }:
		wrapped = []error{e.Unwrap()}
	}
	var others []error
	for _, inner := range wrapped {
		v, other := splitStatus(inner)
		others = append(others, other)
		if found == nil {
			found = v
		}
	}
	if found == nil {
		return nil, err
	}
	return found, errors.Join(others...)
}
