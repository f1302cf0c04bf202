//go:build !js

package driver

import (
	"errors"
	"flag"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/kv/live/internal/remote"
	"raftarium/kv/live/internal/wire"
)

func TestForeignSessionsAreRefused(t *testing.T) {
	t.Parallel()
	c := startCluster(t, 1, Config{})
	victim, forged := c.register(), c.register()
	copy(forged[:8], victim[:8])
	for name, token := range map[string]wire.Session{"a forged": forged, "an empty": {}, "another cluster's": startCluster(t, 1, Config{}).register()} {
		for _, kind := range []kv.Kind{kv.Put, kv.Append, kv.Expire} {
			_, err := c.Call(c.ctx, wire.Request{Session: token, Seq: 1, Op: kv.Op{Kind: kind, Key: "x", Value: "bad"}})
			expect.Contains(t, fmt.Sprintf("the error for %v with %s token", kind, name), fmt.Sprint(err), "did not issue the session token")
		}
	}
	_, err := c.Call(c.ctx, wire.Request{Session: victim, Seq: 1, Op: appendOp("x", "good")})
	noError(t, "appending with the genuine session token", err)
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
	expect.Contains(t, "error from an Append in an evicted session", fmt.Sprint(err), "session has ended")
	noError(t, "appending after the client's session was evicted", c.append("x", "b"))
	c.want("x", "ab")
}

var oneShots = flag.Int("oneshots", 160, "number of clients in TestOneShotClientsLeakNoMemoryOrSessions")

func TestOneShotClientsLeakNoMemoryOrSessions(t *testing.T) {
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
					t.Errorf("a one-shot client's Put: %v", err)
				}
			}
		})
	}
	workers.Wait()
	growth := heap() - before
	if t.Logf("the heap grew by %d KiB", growth>>10); growth > 2<<20 {
		t.Errorf("after %d clients, the heap grew by %d KiB, want at most 2048 KiB", *oneShots, growth>>10)
	}
	_, err := c.Call(t.Context(), wire.Request{Session: idle, Seq: 1, Op: appendOp("x", "!")})
	noError(t, "appending in the idle session, which must outlive the one-shot clients", err)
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
				t.Errorf("Append returned %q, want success or the size limit's error", err)
			}
		})
	}
	workers.Wait()
	if n := accepted.Load(); n != 8 {
		t.Errorf("%d of 12 Appends, each an eighth of the value limit, were accepted, want 8", n)
	}
	c.want("x", strings.Repeat(piece, 8))
	r := wire.Request{Session: c.register(), Seq: 1, Op: appendOp("y", strings.Repeat(piece, 5))}
	for try := range 2 { // the duplicate would not fit
		_, err := c.Call(c.ctx, r)
		noError(t, fmt.Sprintf("try %d of an Append that fits only once", try+1), err)
	}
}

func TestFullStoreRefusesOnlyWritesThatGrowIt(t *testing.T) {
	t.Parallel()
	c := startCluster(t, 1, Config{maxStore: 1000})
	value := strings.Repeat("v", 499)
	noError(t, "filling the store to its limit", errors.Join(c.put("a", value), c.append("b", value)))
	for name, err := range map[string]error{"a new key": c.put("c", "v"), "a longer value": c.put("a", value+"v"), "an Append": c.append("a", "v")} {
		expect.Contains(t, "the error for "+name, fmt.Sprint(err), "the store has reached its limit")
	}
	c.want("a", value)
	c.want("c", "")
	noError(t, "writes that fit into the full store", errors.Join(c.put("b", strings.ToUpper(value)), c.put("missing", ""), c.put("a", ""), c.put("c", value)))
	c.awaitStatus("a store size of 1000 bytes", func(r remote.Report) bool { return r.Store == 1000 })
}

func TestEmptiedStoreFreesItsSnapshot(t *testing.T) {
	t.Parallel()
	c := startCluster(t, 1, Config{minLog: 1000})
	must(t, c.put("x", strings.Repeat("v", 100_000)))
	full := c.awaitStatus("a snapshot", func(r remote.Report) bool { return r.Snapshot > 0 })
	must(t, c.put("x", ""))
	c.awaitStatus("a new snapshot after emptying the store", func(r remote.Report) bool { return r.Snapshot > full.Snapshot })
}

// A client repeats a refused write in a new session, so a write in the log must not be refused.
func TestWriteInTheLogIsNotRefused(t *testing.T) {
	t.Parallel()
	var disk gate
	c := startCluster(t, 1, Config{beforeWrite: disk.pass})
	session := c.register()
	conn, err := wire.Security{}.Dial(c.ctx, c.base.Cluster[1], wire.ClientPath, new(wire.Status))
	noError(t, "connecting to s1", err)
	defer conn.Close()
	open := disk.shut(t)
	for tag, seq := range []uint64{1, 1, 2, 1} { // a retry, the next write, and a late retry
		conn.Send(&wire.Request{Tag: uint64(tag + 1), Session: session, Seq: seq, Op: appendOp("x", fmt.Sprint(seq))})
	}
	for i, want := range []kv.Status{kv.Lost, kv.Lost, wire.Superseded, kv.OK} {
		if want == kv.OK {
			open()
		}
		var r wire.Response
		for r.Tag == 0 {
			b, err := conn.Receive(wire.MaxClientFrame)
			noError(t, fmt.Sprintf("receiving response %d", i+1), err)
			r, err = wire.DecodeResponse(b)
			noError(t, fmt.Sprintf("decoding response %d", i+1), err)
		}
		if r.Status != want {
			name := []string{"the write", "its retry", "the late retry", "the next write"}[i]
			t.Errorf("response %d (tag %d) has the status %q, want %q for %s", i+1, r.Tag, statusName(r.Status), statusName(want), name)
		}
	}
	c.want("x", "12")
}

func TestExportIgnoresConcurrentWrites(t *testing.T) {
	t.Parallel()
	c := startCluster(t, 3, Config{})
	large := strings.Repeat("k", wire.MaxKey)
	want := []string{"k1", "a", "k2", strings.Repeat("b", pageSize), large, strings.Repeat("c", wire.MaxValue), "k\xff", "d"}
	for entry := range slices.Chunk(append([]string{"j", "before", "k0", "", "l", "after"}, want...), 2) {
		must(t, c.put(entry[0], entry[1]))
	}
	var got []string
	noError(t, "exporting the prefix k", c.newClient().Export(c.ctx, "k", func(key, value string) error {
		got = append(got, key, value)
		return c.put("k\xff", "later")
	}))
	if !slices.Equal(got, want) {
		t.Errorf("exported keys and values (first 10 characters of each):\n got %.10q\nwant %.10q", got, want)
	}
	err := c.Export(c.ctx, "", func(string, string) error { return errors.Join(c.stop(1), c.stop(2), c.stop(3)) })
	expect.Contains(t, "error from an export during which all servers stop", fmt.Sprint(err), "the export is incomplete")
}

func TestQueueOfRequestsIsBounded(t *testing.T) {
	for size, want := range map[int]int{1: maxRequests, wire.MaxValue: maxQueuedBytes / wire.MaxValue} {
		s := server{requests: make(chan request, maxRequests)}
		for r := (request{Request: wire.Request{Op: appendOp("x", strings.Repeat("v", size))}}); s.enqueue(r); {
		}
		where := fmt.Sprintf("values of %v bytes: ", size)
		expect.Equal(t, where+"queued requests", len(s.requests), want)
		expect.Equal(t, where+"queued bytes", s.queuedBytes.Load(), int64(want*size))
	}
}
