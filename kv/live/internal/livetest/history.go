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

// Do executes an operation. It returns a Get's value, or "true" or "false" for a compare-and-swap.
type Do func(context.Context, kv.Op) (string, error)

// History runs concurrent writes and Gets, and checks their results. Each write appends a unique marker to a value.
type History struct {
	// Write counts by outcome, and successful Gets.
	Acknowledged, Maybe, Refused, Gets atomic.Int64
	// Acknowledged compare-and-swaps, counted by outcome.
	Swapped, NotSwapped atomic.Int64

	do      Do
	stop    func()
	clock   atomic.Int64 // orders all calls and returns
	started atomic.Int64 // operations started so far

	mu    sync.Mutex
	byKey map[string][]porcupine.Operation // excludes failed Gets and refused writes
}

const (
	operationsPerKey = 200           // a short history is quick to check
	phaseLength      = 50            // in operations; see chooseOp
	never            = math.MaxInt64 // return time of an operation without a result
)

// Run starts workers that keep calling do until Check is called or the test ends.
func Run(t testing.TB, workers int, do Do) *History {
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	h := &History{do: do, byKey: map[string][]porcupine.Operation{}, stop: func() { cancel(); running.Wait() }}
	t.Cleanup(h.stop)
	for range workers {
		running.Go(func() {
			for seen := ""; ctx.Err() == nil; time.Sleep(time.Millisecond) {
				seen = h.runOne(ctx, seen)
			}
		})
	}
	return h
}

// chooseOp returns the nth operation. A worker that has just read a value tries to swap it. Otherwise, phases with and
// without Appends alternate, because Appends make most comparisons fail:
//
//	n = 1 to 49      key0   three in four append a marker such as "(7)"; the rest are Gets
//	n = 50 to 99     key0   only Gets
//	n = 200 to 249   key1   like the first phase
func chooseOp(n int64, seen string) kv.Op {
	key := fmt.Sprint("key", n/operationsPerKey)
	marker := fmt.Sprintf("(%d)", n%operationsPerKey)
	phaseHasAppends := (n/phaseLength)%2 == 0
	switch {
	case seen != "":
		return kv.Op{Kind: kv.CompareAndSwap, Key: key, Old: seen, Value: seen + marker}
	case phaseHasAppends && n%4 != 0:
		return kv.Op{Kind: kv.Append, Key: key, Value: marker}
	}
	return kv.Op{Kind: kv.Get, Key: key}
}

// runOne executes one operation. It returns a successful Get's value, or "". seen is the worker's previous result.
func (h *History) runOne(ctx context.Context, seen string) string {
	n := h.started.Add(1)
	op := chooseOp(n, seen)
	if n%3 == 0 { // some callers give up, so that errors are checked too
		var cancel func()
		ctx, cancel = context.WithTimeout(ctx, rand.N(50*time.Millisecond))
		defer cancel()
	}

	call := h.clock.Add(1)
	value, err := h.do(ctx, op)
	done := porcupine.Operation{Input: op, Call: call, Output: value, Return: h.clock.Add(1)}

	if op.Kind != kv.Get {
		h.addWrite(op, done, err)
	} else if err == nil {
		h.Gets.Add(1)
		h.add(op.Key, done)
		return value
	}
	return ""
}

func (h *History) addWrite(op kv.Op, done porcupine.Operation, err error) {
	switch {
	case err == nil:
		h.Acknowledged.Add(1)
		if done.Output == "true" {
			h.Swapped.Add(1)
		} else if op.Kind == kv.CompareAndSwap {
			h.NotSwapped.Add(1)
		}
	case errors.Is(err, kv.ErrMaybe):
		// Assume that it eventually succeeds. Check drops it if the final value lacks its marker.
		h.Maybe.Add(1)
		done.Return = never
		done.Output = "true"
	default:
		// Leave it out. If it took effect anyway, the history isn't linearizable and Check fails.
		h.Refused.Add(1)
		return
	}
	h.add(op.Key, done)
}

func (h *History) add(key string, done porcupine.Operation) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.byKey[key] = append(h.byKey[key], done)
}

// AwaitWrites waits for n more acknowledged writes.
func (h *History) AwaitWrites(t testing.TB, n int64) {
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

// model returns the sequential specification for one key. Each state is a prefix of the final value, which keeps the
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
