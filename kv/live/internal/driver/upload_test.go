//go:build !js

package driver

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/kv/live/internal/livetest"
	"raftarium/raft"
)

// slowClient replaces the cluster's client by one with a slow uplink. The result counts its reports of progress.
func (c *virtualCluster) slowClient(rate int) *atomic.Int64 {
	const host = "slow client"
	c.network.SetRoute(func(from, _ string) livetest.Link {
		if from == host {
			return livetest.Link{Name: host, Rate: rate}
		}
		return livetest.Link{}
	})
	reports := new(atomic.Int64)
	c.Client = c.clientAt(host, virtualAddress(1))
	c.OnProgress = func() { reports.Add(1) }
	return reports
}

func TestSlowClientSendsEachValueOnce(t *testing.T) {
	slow.Test(t, "sends large values")
	rates := []int{2 * mbit, 256 * kbit, 5 * mbit}
	loads := []load{{100, 20_000}, {2, 1000_000}, {256, 1000}}
	runGrid(t, []raft.ID{3, 1}, []string{"client"}, rates, loads, func(t *testing.T, c *virtualCluster, p gridPoint) {
		reports := c.slowClient(p.rate)
		must(t, c.put("x", "finds the leader"))
		begun := time.Now()
		c.startPuts(p.load)()
		ideal := time.Duration(8*p.puts*p.size) * time.Second / time.Duration(p.rate)
		if got, limit := time.Since(begun), ideal+ideal/8+time.Second/4; got > limit {
			t.Errorf("the puts took %v, want at most %v (sending each value once takes %v)", got, limit, ideal)
		}
		if got := reports.Load(); got < int64(ideal/time.Second) {
			t.Errorf("%d reports of progress in %v, want at least one per second", got, ideal)
		}
	})
}

func TestRetriesWithoutALeaderDoNotCountAsProgress(t *testing.T) {
	t.Parallel()
	runVirtual(t, 3, Config{}, func(t *testing.T, c *virtualCluster) {
		reports := c.slowClient(256 * kbit)
		must(t, c.put("x", "opens a session"))
		must(t, c.stop(2))
		must(t, c.stop(3))
		time.Sleep(5 * time.Second)
		ctx, cancel := context.WithTimeout(c.ctx, 30*time.Second)
		defer cancel()
		var early atomic.Int64
		time.AfterFunc(10*time.Second, func() { early.Store(reports.Load()) })
		_, err := c.Do(ctx, kv.Op{Kind: kv.Put, Key: "x", Value: strings.Repeat("v", 50_000)})
		if err == nil {
			t.Error("the Put succeeded without a quorum, want an error")
		}
		if early.Load() == 0 {
			t.Error("no progress was reported in the first 10 s, want some for the upload")
		}
		expect.Equal(t, "progress reports during the 20 s of retries after the upload", reports.Load()-early.Load(), 0)
	})
}
