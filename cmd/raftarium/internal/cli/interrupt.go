package cli

import (
	"context"
	"errors"
	"time"
)

// gracePeriod is the time that a computation may continue after an interrupt.
const gracePeriod = time.Second

var errInterrupted = errors.New("interrupted")

// await returns the result of work, or errInterrupted once ctx has ended and gracePeriod has passed.
// Use it for each computation that can be long: with a user's machine, even one clone may take
// seconds. Abandoned work continues until the process ends, so it must write no output, and no
// variable that the caller still uses.
func await[T any](ctx context.Context, work func() (T, error)) (T, error) {
	return awaitUnless(ctx, nil, work)
}

// awaitUnless is like await, but also abandons the work when it receives an error.
func awaitUnless[T any](ctx context.Context, abandon <-chan error, work func() (T, error)) (T, error) {
	var result, none T
	done := make(chan error, 1)
	go func() {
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
		return none, errInterrupted
	}
}
