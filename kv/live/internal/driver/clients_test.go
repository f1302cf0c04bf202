//go:build !js

package driver

import (
	"flag"
	"fmt"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"raftarium/kv"
	"raftarium/kv/live/internal/remote"
	"raftarium/kv/live/internal/wire"
)

func TestForeignSessionsAreRefused(t *testing.T) {
	t.Parallel()
	c := startCluster(t, 1, Config{})
	victim, forged := c.register(), c.register()
	copy(forged[:8], victim[:8])
	for _, token := range []wire.Session{forged, {}, startCluster(t, 1, Config{}).register()} {
		for _, kind := range []kv.Kind{kv.Put, kv.Append, kv.Expire} {
			_, err := c.Call(c.ctx, wire.Request{Session: token, Seq: 1, Op: kv.Op{Kind: kind, Key: "x", Value: "bad"}})
			wantError(t, err, "did not issue the session token")
		}
	}
	_, err := c.Call(c.ctx, wire.Request{Session: victim, Seq: 1, Op: appendOp("x", "good")})
	must(t, err)
	c.want("x", "good")
}

func TestIdleClientSurvivesTheEndOfItsSession(t *testing.T) {
	t.Parallel()
	c := startCluster(t, 1, Config{sessions: 2})
	must(t, c.append("x", "a"))
	first := c.register()
	c.register()
	c.register()
	_, err := c.Call(c.ctx, wire.Request{Session: first, Seq: 1, Op: appendOp("x", "!")})
	wantError(t, err, "session has ended")
	must(t, c.append("x", "b"))
	c.want("x", "ab")
}

var oneShots = flag.Int("oneshots", 160, "number of clients in TestOneShotClients")

func TestOneShotClients(t *testing.T) {
	c := startCluster(t, 1, Config{sessions: max(100, min(*oneShots/2, maxSessions)), minLog: 64 << 10})
	idle := c.register()
	heap := func() int64 {
		var m runtime.MemStats
		runtime.GC()
		runtime.GC()
		runtime.ReadMemStats(&m)
		return int64(m.HeapAlloc)
	}
	before := heap()
	var workers sync.WaitGroup
	for range 8 {
		workers.Go(func() {
			for i := 0; i < *oneShots/8 && !t.Failed(); i++ {
				client, err := remote.New("", []string{c.base.Cluster[1]}, wire.Security{})
				if err == nil {
					_, err = client.Do(t.Context(), kv.Op{Kind: kv.Put, Key: "x", Value: "v"})
					client.Close()
				}
				if err != nil {
					t.Error(err)
				}
			}
		})
	}
	workers.Wait()
	growth := heap() - before
	if t.Logf("the heap grew by %d KiB", growth>>10); growth > 2<<20 {
		t.Fail()
	}
	_, err := c.Call(t.Context(), wire.Request{Session: idle, Seq: 1, Op: appendOp("x", "!")})
	must(t, err)
}

func TestConcurrentAppendsStopAtTheLimitOfAValue(t *testing.T) {
	t.Parallel()
	c := startCluster(t, 1, Config{})
	piece := strings.Repeat("v", wire.MaxValue/8)
	var accepted atomic.Int64
	var workers sync.WaitGroup
	for range 12 {
		workers.Go(func() {
			if err := c.append("x", piece); err == nil {
				accepted.Add(1)
			} else if !strings.Contains(err.Error(), "the limit is 1048576") {
				t.Error(err)
			}
		})
	}
	workers.Wait()
	if n := accepted.Load(); n != 8 {
		t.Errorf("%d Appends were accepted, want 8", n)
	}
	c.want("x", strings.Repeat(piece, 8))
	r := wire.Request{Session: c.register(), Seq: 1, Op: appendOp("y", strings.Repeat(piece, 5))}
	for range 2 { // the duplicate would not fit
		_, err := c.Call(c.ctx, r)
		must(t, err)
	}
}

func TestFullStoreOnlyShrinks(t *testing.T) {
	t.Parallel()
	c := startCluster(t, 1, Config{minLog: 100, maxStore: 1000})
	var err error
	for i := 0; err == nil; i++ {
		err = c.append(fmt.Sprint(i), strings.Repeat("v", 500))
	}
	wantError(t, err, "the store has reached its limit")
	_, err = c.Do(c.ctx, kv.Op{Kind: kv.Put, Key: "0"})
	must(t, err)
}

func TestQueueOfRequestsIsBounded(t *testing.T) {
	for size, want := range map[int]int{1: maxRequests, wire.MaxValue: maxQueued / wire.MaxValue} {
		s := server{requests: make(chan request, maxRequests)}
		for r := (request{Request: wire.Request{Op: appendOp("x", strings.Repeat("v", size))}}); s.enqueue(r); {
		}
		if len(s.requests) != want || s.queued.Load() != int64(want*size) {
			t.Errorf("values of %d bytes: %d requests with %d bytes, want %d", size, len(s.requests), s.queued.Load(), want)
		}
	}
}
