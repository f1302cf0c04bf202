package sim

import (
	"context"
	"errors"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
)

// intruding is a context whose method Err, which a wait calls after each event, lets a second goroutine
// call the cluster once.
type intruding struct {
	context.Context
	intrude func()
}

func (c intruding) Err() error {
	c.intrude()
	return nil
}

func TestACallDuringAnotherGoroutinesWaitIsAnError(t *testing.T) {
	ctx := t.Context()
	for name, call := range map[string]func(*Cluster, *Client, *Call){
		"Do":        func(c *Cluster, _ *Client, _ *Call) { c.Do("heal") },
		"Wait":      func(c *Cluster, _ *Client, _ *Call) { c.Wait(ctx, time.Second) },
		"Until":     func(c *Cluster, _ *Client, _ *Call) { c.Until(ctx, func() bool { return true }) },
		"Leader":    func(c *Cluster, _ *Client, _ *Call) { c.Leader(ctx) },
		"View":      func(c *Cluster, _ *Client, _ *Call) { c.View() },
		"Scenario":  func(c *Cluster, _ *Client, _ *Call) { c.Scenario() },
		"Check":     func(c *Cluster, _ *Client, _ *Call) { c.Check() },
		"Client":    func(c *Cluster, _ *Client, _ *Call) { c.Client() },
		"Append":    func(_ *Cluster, ck *Client, _ *Call) { ck.Append(ctx, "x", "a") },
		"StartGet":  func(_ *Cluster, ck *Client, _ *Call) { ck.StartGet("x") },
		"Call.Wait": func(_ *Cluster, _ *Client, call *Call) { call.Wait(ctx) },
	} {
		t.Run(name, func(t *testing.T) {
			c, err := New()
			if err != nil {
				t.Fatalf("creating the cluster: %v", err)
			}
			ck, err := c.Client()
			if err != nil {
				t.Fatalf("creating the first client: %v", err)
			}
			started := ck.StartPut("x", "a")

			ended := make(chan struct{})
			intrude := sync.OnceFunc(func() {
				go func() {
					defer close(ended)
					call(c, ck, started)
				}()
				for !c.concurrent.Load() {
					select {
					case <-ended: // the call has not noticed the wait
						return
					default:
						runtime.Gosched()
					}
				}
			})
			err = c.Wait(intruding{ctx, intrude}, time.Second)
			<-ended

			late, lateErr := c.Client()
			for i, err := range []error{err, ck.Put(ctx, "y", "b"), lateErr, late.Put(ctx, "y", "c"), c.Check()} {
				if !errors.Is(err, errConcurrent) {
					calls := []string{"the wait", "a later Put", "a later Client", "that client's Put", "Check"}
					t.Errorf("after the concurrent call, %s returns %v, want %v", calls[i], err, errConcurrent)
				}
			}
		})
	}
}

// overlap makes a second goroutine call f during a wait, and returns once that goroutine has ended.
func overlap(c *TestCluster, f func()) error {
	var intruder sync.WaitGroup
	defer intruder.Wait()
	intrude := sync.OnceFunc(func() {
		intruder.Go(f)
		for !c.concurrent.Load() {
			runtime.Gosched()
		}
	})
	return c.Cluster.Wait(intruding{context.Background(), intrude}, time.Second)
}

func TestOverlappingCallsFinishAndThenFailTheirTest(t *testing.T) {
	emptyTempFolder(t)
	log := new(recorder)
	c := Test(log)
	ck := c.Client()

	err := overlap(c, func() { ck.Put("x", "a") })
	expect.Equal(t, "the error of the overlapped wait", err, nil)
	expect.Equal(t, "x after the overlapping Put", ck.Get("x"), "a")

	log.cleanup()
	expect.Equal(t, "the inner test failed", log.failed, true)
	expect.Equal(t, "how often its log names the overlap", strings.Count(log.String(), errConcurrent.Error()), 1)
}

func TestAGoroutineThatOutlivesAnOverlapEndsSilently(t *testing.T) {
	emptyTempFolder(t)
	log := new(recorder)
	c := Test(log)
	if err := overlap(c, c.Heal); err != nil {
		t.Fatalf("the overlapped wait returns %v, want no error", err)
	}
	log.cleanup()
	log.Reset()

	returned := false
	var late sync.WaitGroup
	late.Go(func() {
		c.Restart(9)
		returned = true
	})
	late.Wait()
	expect.Equal(t, "the late call returned", returned, false)
	expect.Equal(t, "the log after the end of the test", log.String(), "")
}

func TestGoroutinesNeverCauseAViolation(t *testing.T) {
	c, err := New()
	if err != nil {
		t.Fatalf("creating the cluster: %v", err)
	}
	var group sync.WaitGroup
	for range 3 {
		group.Go(func() {
			ck, err := c.Client()
			for i := 0; i < 300 && err == nil; i++ {
				err = ck.Append(t.Context(), "x", "a")
			}
			if err != nil && !errors.Is(err, errConcurrent) {
				t.Errorf("a goroutine's Client or Append returns %v, want no error or %v", err, errConcurrent)
			}
		})
	}
	group.Wait()
	if found := c.run.Final().Violations; len(found) > 0 {
		t.Errorf("got the violations %v, want none", found)
	}
}

func TestUseFromAConditionOrALaterGoroutineIsAllowed(t *testing.T) {
	c := Test(t)
	ck := c.Client()
	var call *TestCall
	c.Until(func() bool {
		if call == nil && c.View().Leader() != nil {
			c.Do("heal")
			call = ck.StartPut("x", "a")
		}
		return call != nil && call.Done()
	})

	var successor sync.WaitGroup
	successor.Go(func() {
		if got, err := ck.Client.Get(t.Context(), "x"); got != "a" || err != nil {
			t.Errorf(`a Get of x from a later goroutine returns %q (error %v), want "a"`, got, err)
		}
	})
	successor.Wait()
}
