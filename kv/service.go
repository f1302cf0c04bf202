package kv

import (
	"context"
	"errors"
)

// Service is the key-value service as a program uses it, simulated or real. Each method
// retries until it has a result or must give up. A Put or an Append takes effect exactly
// once if it returns nil, at most once if its error wraps [ErrMaybe], and never after any
// other error.
type Service interface {
	// Put sets the value of key.
	Put(ctx context.Context, key, value string) error
	// Append adds value to the end of the value of key.
	Append(ctx context.Context, key, value string) error
	// Get returns the value of key, or "" if there is none.
	Get(ctx context.Context, key string) (string, error)
}

// Swapper is a [Service] with compare-and-swap.
type Swapper interface {
	Service
	// CompareAndSwap sets the value of key to new if it equals old, in one step, and reports
	// whether it did. A missing key equals "". A failed comparison is not an error. Errors
	// mean the same as for a Put.
	CompareAndSwap(ctx context.Context, key, old, new string) (swapped bool, err error)
}

// ErrMaybe marks the error of a write that may have taken effect, or may still take
// effect. A second call would be a second operation. Test for it with [errors.Is].
var ErrMaybe = errors.New("the operation may have taken effect")
