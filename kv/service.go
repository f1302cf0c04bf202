package kv

import (
	"context"
	"errors"
)

// Service is the application-facing API of a simulated or real key-value service. Each method retries until it has a
// result or must give up. A Put or an Append takes effect exactly once if it returns nil, at most once if its error
// wraps [ErrMaybe], and never after any other error.
type Service interface {
	// Put sets the value of key.
	Put(ctx context.Context, key, value string) error
	// Append adds value to the end of the value of key.
	Append(ctx context.Context, key, value string) error
	// Get returns the value of key, or "" if there is none.
	Get(ctx context.Context, key string) (string, error)
}

// Swapper is a [Service] that also supports compare-and-swap.
type Swapper interface {
	Service
	// CompareAndSwap atomically sets key to new if its value equals old, and reports whether it did. A missing key
	// counts as "". A failed comparison isn't an error. Errors mean the same as for Put.
	CompareAndSwap(ctx context.Context, key, old, new string) (swapped bool, err error)
}

// ErrMaybe indicates that a failed write may have taken effect, or may yet do so. Repeating the call would start a
// separate operation. Test for it with [errors.Is].
var ErrMaybe = errors.New("the operation may have taken effect")
