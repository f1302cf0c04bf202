package remote

import (
	"context"
	"fmt"

	"raftarium/kv"
)

// Error describes a failed request.
type Error struct {
	Status kv.Status // the refusal, or Lost if the client gave up
	Maybe  bool      // the operation may have taken effect
	Cause  error
}

// Error states the cause, and whether the operation may have taken effect.
func (e *Error) Error() string {
	if e.Maybe {
		return fmt.Sprintf("%v; %v", e.Cause, kv.ErrMaybe)
	}
	return fmt.Sprintf("%v; the operation had no effect", e.Cause)
}

// Unwrap returns the cause.
func (e *Error) Unwrap() error { return e.Cause }

// Is matches kv.ErrMaybe if the operation may have taken effect.
func (e *Error) Is(target error) bool { return e.Maybe && target == kv.ErrMaybe }

// endedContext wraps a context's error and its cause.
type endedContext struct{ cause, err error }

// Error returns the cause's message.
func (e endedContext) Error() string { return e.cause.Error() }

// Unwrap lets errors.Is find both errors.
func (e endedContext) Unwrap() []error { return []error{e.cause, e.err} }

func contextError(ctx context.Context) error { return endedContext{context.Cause(ctx), ctx.Err()} }
