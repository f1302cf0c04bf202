package cli

import (
	"context"
	"errors"
	"slices"
	"time"

	"raftarium/netsim/cluster"
)

// gracePeriod is how long a computation gets to finish after an interrupt.
const gracePeriod = time.Second

// ErrInterrupted reports that the user stopped the command.
var ErrInterrupted = errors.New("interrupted")

// Await runs work in a goroutine and returns its result. If ctx is cancelled and work doesn't finish within
// gracePeriod, await abandons it and returns ErrInterrupted. If work calls runtime.Goexit, the error names that line.
//
// Use it for anything that may be slow: even cloning a user's machine can take seconds. Abandoned work keeps running,
// so it must not print anything or write to variables that the caller still uses.
func Await[T any](ctx context.Context, work func() (T, error)) (T, error) {
	return awaitUnless(ctx, nil, work)
}

// awaitUnless is like await, but also gives up as soon as an error arrives on abandon.
func awaitUnless[T any](ctx context.Context, abandon <-chan error, work func() (T, error)) (T, error) {
	var result, none T
	done := make(chan error, 1)
	go func() {
		defer cluster.NoticeGoexit(func(err error) { done <- err })
		var err error
		result, err = work()
		done <- err
	}()
	select {
	case err := <-done:
		return result, err
	case err := <-abandon:
		return none, err
	case <-ctx.Done():
	}
	select {
	case err := <-done:
		return result, err
	case <-time.After(gracePeriod):
		return none, ErrInterrupted
	}
}

// AwaitInput calls read, but abandons it as soon as ctx is cancelled. kind names the input in that error.
func AwaitInput(ctx context.Context, kind string, read func() error) error {
	done := make(chan error, 1)
	go func() { done <- read() }()
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return errors.New("interrupted while reading the " + kind)
	}
}

// rewordInterrupt gives every command the same message after an interrupt. It replaces the parts of err that stem from
// ctx's cancellation, such as "--picture: context canceled", by one ErrInterrupted. A command's own account, such as
// "interrupted at 2s of 1m0s", wraps no error, and so it stays.
func rewordInterrupt(ctx context.Context, err error) error {
	isInterrupt := func(err error) bool {
		return errors.Is(err, ErrInterrupted) || errors.Is(err, ctx.Err()) || errors.Is(err, context.Cause(ctx))
	}
	if ctx.Err() == nil || !isInterrupt(err) {
		return err
	}
	return errors.Join(ErrInterrupted, errors.Join(slices.DeleteFunc(joinedErrors(err), isInterrupt)...))
}

// joinedErrors undoes errors.Join, at any depth.
func joinedErrors(err error) (parts []error) {
	joined, ok := err.(interface{ Unwrap() []error })
	if !ok {
		return []error{err}
	}
	for _, inner := range joined.Unwrap() {
		parts = append(parts, joinedErrors(inner)...)
	}
	return parts
}
