package livetest

import (
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"raftarium/kv"
)

// Do executes an operation, and returns the result of a Get, or "true" or "false" for a
// compare-and-swap.
type Do func(context.Context, kv.Op) (string, error)

// History runs concurrent writes and Gets, and checks their results. Each write adds a unique
// text to the end of a value.
type History struct {
	// The numbers of writes by result, and of successful Gets.
	Acknowledged, Maybe, Refused, Gets atomic.Int64
	// The numbers of acknowledged compare-and-swaps by result.
	Swapped, NotSwapped atomic.Int64

	do      Do
	stop    func()
	clock   atomic.Int64
	started atomic.Int64
	mu      sync.Mutex
	byKey   map[string][]porcupine.Operation
}

const (
	operationsPerKey = 200
	never            = math.MaxInt64 // return time of an operation without a result
)

// Run starts the workers.
func Run(t testing.TB, workers int, do Do) *History {
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	h := &History{do: do, byKey: map[string][]porcupine.Operation{}, stop: func() { cancel(); running.Wait() }}
	t.Cleanup(h.stop)
	for range workers {
		running.Go(func() {
			for seen := ""; ctx.Err() == nil; time.Sleep(time.Millisecond) {
				seen = h.operate(ctx, seen)
			}
		})
	}
	return h
}

// operate gets and returns a guess of the value. A worker with a guess tries to swap it.
func (h *History) operate(ctx context.Context, guess string) string {
	n := h.started.Add(1)
	op := kv.Op{Kind: kv.Get, Key: fmt.Sprint("key", n/operationsPerKey)}
	switch text := fmt.Sprintf("(%d)", n%operationsPerKey); {
	case guess != "":
		op = kv.Op{Kind: kv.CompareAndSwap, Key: op.Key, Old: guess, Value: guess + text}
	case n%4 != 0 && n/(operationsPerKey/4)%2 == 0: // Appends would let most comparisons fail
		op.Kind, op.Value = kv.Append, text
	}
	if n%3 == 0 { // some callers give up, so that errors are checked too
		var cancel func()
		ctx, cancel = context.WithTimeout(ctx, rand.N(50*time.Millisecond))
		defer cancel()
	}
	call := h.clock.Add(1)
	value, err := h.do(ctx, op)
	done := porcupine.Operation{Input: op, Call: call, Output: value, Return: h.clock.Add(1)}
	switch {
	case op.Kind == kv.Get && err != nil:
		return ""
	case op.Kind == kv.Get:
		h.Gets.Add(1)
	case err == nil:
		h.Acknowledged.Add(1)
		if value == "true" {
			h.Swapped.Add(1)
		} else if op.Kind == kv.CompareAndSwap {
			h.NotSwapped.Add(1)
		}
	case errors.Is(err, kv.ErrMaybe):
		h.Maybe.Add(1)
		done.Return, done.Output = never, "true" // Check drops it if it had no effect
	default:
		h.Refused.Add(1)
		return "" // if it took effect, no order explains the final value
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.byKey[op.Key] = append(h.byKey[op.Key], done)
	if op.Kind != kv.Get {
		return ""
	}
	return value
}

// Progress waits for n more acknowledged writes.
func (h *History) Progress(t testing.TB, n int64) {
	t.Helper()
	goal := h.Acknowledged.Load() + n
	Await(t, "acknowledged writes", func() bool { return h.Acknowledged.Load() >= goal })
}

// Check stops the workers, reads the final values, and returns an error if the history is
// not linearizable.
func (h *History) Check(t testing.TB) error {
	h.stop()
	t.Logf("writes: %d acknowledged (%d swaps, %d failed comparisons), %d in doubt, %d without effect; %d Gets",
		h.Acknowledged.Load(), h.Swapped.Load(), h.NotSwapped.Load(), h.Maybe.Load(), h.Refused.Load(), h.Gets.Load())
	for key, operations := range h.byKey {
		get := kv.Op{Kind: kv.Get, Key: key}
		final, err := h.do(Context(t), get)
		Must(t, err)
		history := []porcupine.Operation{{Input: get, Call: h.clock.Add(1), Output: final, Return: h.clock.Add(1)}}
		for _, o := range operations {
			if o.Return != never || strings.Contains(final, o.Input.(kv.Op).Value) {
				history = append(history, o)
			}
		}
		if !porcupine.CheckOperations(model(final), history) {
			return fmt.Errorf("the history of %s is not linearizable; its final value is %s", key, final)
		}
	}
	return nil
}

// model specifies one key. Each state is a prefix of the final value, which keeps the
// search short.
func model(final string) porcupine.Model {
	return porcupine.Model{
		Init: func() any { return "" },
		Step: func(state, input, output any) (bool, any) {
			switch op := input.(kv.Op); {
			case op.Kind == kv.Append:
				next := state.(string) + op.Value
				return strings.HasPrefix(final, next), next
			case op.Kind == kv.CompareAndSwap && state == op.Old:
				return output == "true" && strings.HasPrefix(final, op.Value), op.Value
			case op.Kind == kv.CompareAndSwap:
				return output == "false", state
			}
			return state == output, state
		},
	}
}
