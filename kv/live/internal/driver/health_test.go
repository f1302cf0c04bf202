//go:build !js

package driver

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/kv/live/internal/livetest"
	"raftarium/kv/live/internal/remote"
	"raftarium/raft"
)

// gate lets writes hang. They wait on a channel, because virtual time stands still while a goroutine waits for a mutex.
type gate struct{ opened atomic.Pointer[chan struct{}] }

func (g *gate) pass() error {
	if opened := g.opened.Load(); opened != nil {
		<-*opened
	}
	return nil
}

func (g *gate) shut(t *testing.T) (open func()) {
	opened := make(chan struct{})
	g.opened.Store(&opened)
	open = sync.OnceFunc(func() { close(opened) })
	t.Cleanup(open)
	return open
}

// awaitPage waits until a path has a status and contains a text.
func (c *cluster) awaitPage(id raft.ID, path string, status int, text string) {
	c.t.Helper()
	client := http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	livetest.Await(c.t, fmt.Sprintf("%v's %s to return %d with %q", id, path, status, text), func() bool {
		r, err := client.Get("http://" + c.base.Cluster[id] + path)
		if err != nil {
			return false
		}
		defer r.Body.Close()
		body, _ := io.ReadAll(r.Body)
		return r.StatusCode == status && strings.Contains(string(body), text)
	})
}

func TestHangingWriteIsReported(t *testing.T) {
	t.Parallel()
	var disk gate
	c := startCluster(t, 1, Config{beforeWrite: disk.pass, stallLimit: 50 * time.Millisecond})
	open, result := disk.shut(t), make(chan error, 1)
	go func() { result <- c.append("x", "a") }()
	const problem = "a write to the data folder hangs"
	c.awaitPage(1, "/healthz", 503, problem)
	c.awaitLog(problem)
	c.awaitStatus("the hanging write to appear in the status", func(r remote.Report) bool { return strings.HasPrefix(r.Problem, problem) })
	open()
	noError(t, "after the disk recovered", <-result)
	c.awaitPage(1, "/healthz", 200, "ok")
	c.awaitLog("recovered")
}

// Two followers are a quorum without their leader's disk, so the leader yields only if it can't reach both.
func TestLeaderWithAHangingWriteIsReplacedOnlyIfItCannotCommit(t *testing.T) {
	slow.Test(t, "waits for ten election timeouts")
	t.Parallel()
	for name, isCut := range map[string]bool{"it reaches both followers": false, "it reaches one follower": true} {
		t.Run(name, func(t *testing.T) {
			runVirtual(t, 3, Config{Record: true}, func(t *testing.T, c *virtualCluster) {
				var disks [4]gate
				for id := range c.configs {
					c.restart(id, func(config *Config) { config.beforeWrite = disks[id].pass })
				}
				noError(t, "before the leader's disk hangs", c.append("x", "a"))
				old := c.leader()
				ends := []string{old.Address, virtualAddress(c.followers()[0])}
				c.network.SetRoute(func(from, to string) livetest.Link {
					return livetest.Link{Cut: isCut && slices.Contains(ends, from) && slices.Contains(ends, to)}
				})

				open := disks[old.ID].shut(t)
				ctx, cancel := context.WithTimeout(c.ctx, time.Minute)
				defer cancel()
				_, err := c.do(ctx, kv.Op{Kind: kv.Append, Key: "x", Value: "b"})
				noError(t, "appending while the leader's disk hangs", err)
				time.Sleep(20 * time.Second) // a write counts as stalled after ten election timeouts
				leader := c.leader().ID
				expect.Equal(t, fmt.Sprintf("%v was replaced (%v leads now)", old.ID, leader), leader != old.ID, isCut)
				c.want("x", "ab")

				open()
				expect.Len(t, "the replay's gaps", c.replayCorrectRun().Gaps, 0)
			})
		})
	}
}

func TestFollowerThatCannotReplyIsNotHealthy(t *testing.T) {
	t.Parallel()
	c := startCluster(t, 3, Config{stallLimit: 50 * time.Millisecond})
	c.restart(3, func(config *Config) { config.Cluster[1], config.Cluster[2] = livetest.Address(t), livetest.Address(t) })
	must(t, c.append("x", "a"))
	c.awaitPage(3, "/healthz", 503, "cannot reply to its leader")
	c.awaitStatus("s3's lag in the status", func(r remote.Report) bool { return r.ID == 3 && r.Lag > 0 })
	livetest.Await(t, "the leader's /metrics to show a lag for s3 and a 2-byte store", func() bool {
		page := c.http(c.leader().ID, "GET", "/metrics", "", 200)
		_, lag, found := strings.Cut(page, `raftarium_follower_lag{server="3"} `)
		return found && lag[0] != '0' && strings.Contains(page, "\nraftarium_store_bytes 2\n")
	})
}

func TestFollowerThatDoesNotCatchUpIsNotHealthy(t *testing.T) {
	var s server
	f := followerHealth{self: 1, stallLimit: time.Hour, health: &s.health, leaderCommit: 9}
	for _, round := range []struct {
		name    string
		state   raft.Status
		healthy bool
	}{
		{"a stuck follower", raft.Status{Leader: 2, Commit: 1}, false},
		{"a follower whose commit index rose", raft.Status{Leader: 2, Commit: 2}, true},
		{"a follower that is receiving a snapshot", raft.Status{Leader: 2, Commit: 1, Have: 100}, true},
		{"a follower that became leader", raft.Status{Leader: 1, Commit: 1}, true},
	} {
		s.health.catchUp.end()
		f.update(&raft.Status{Leader: 2, Commit: 1}, nil, time.Now().Add(-2*time.Hour))
		f.update(&round.state, nil, time.Now())
		if (s.problem() == "") != round.healthy {
			t.Errorf("%s, after lagging for two hours: healthy = %v (problem %q), want %v", round.name, !round.healthy, s.problem(), round.healthy)
		}
	}
}

// slowLink forwards connections to an address. While slow is set, it carries 100 kB/s.
func slowLink(t *testing.T, to string, slow *atomic.Bool) string {
	l, err := net.Listen("tcp", livetest.Address(t))
	noError(t, "listening for the slow link", err)
	t.Cleanup(func() { l.Close() })
	forward := func(from, to net.Conn) {
		defer to.Close()
		for b := make([]byte, 1000); ; {
			n, err := from.Read(b)
			if slow.Load() {
				time.Sleep(time.Duration(n) * 10 * time.Microsecond)
			}
			if _, unsent := to.Write(b[:n]); err != nil || unsent != nil {
				return
			}
		}
	}
	go func() {
		for in, err := l.Accept(); err == nil; in, err = l.Accept() {
			if out, err := net.Dial("tcp", to); err != nil {
				in.Close()
			} else {
				go forward(in, out)
				go forward(out, in)
			}
		}
	}()
	return l.Addr().String()
}

func TestLargeValueOnASlowLinkKeepsTheLeader(t *testing.T) {
	slow.Test(t, "waits for a slow link")
	t.Parallel()
	c := startCluster(t, 2, Config{})
	var slow atomic.Bool
	for id := range c.configs {
		c.restart(id, func(config *Config) { config.Cluster[3-id] = slowLink(t, config.Cluster[3-id], &slow) })
	}
	// The value takes three election timeouts. A busy machine can cause an election too.
	livetest.Await(t, "a put without an election", func() bool {
		must(t, c.put("x", "small"))
		changes := strings.Count(c.log.String(), "state changed")
		slow.Store(true)
		defer slow.Store(false)
		must(t, c.put("x", strings.Repeat("v", 120_000)))
		return strings.Count(c.log.String(), "state changed") == changes
	})
}

func TestOldCopyOfAFolderStopsItsServer(t *testing.T) {
	t.Parallel()
	c := startCluster(t, 3, Config{})
	var err error
	var config Config
	// A new leader does not know the acknowledged entries, and repairs the log.
	livetest.Await(t, "a restart under the same leader", func() bool {
		id, old := c.leader().ID%3+1, t.TempDir()
		c.restart(id, func(config *Config) { noError(t, "copying the data folder", os.CopyFS(old, os.DirFS(config.Data))) })
		must(t, c.append("x", "a"))
		commit := c.leader().Commit
		caughtUp := func(r remote.Report) bool { return r.ID == id && r.Commit >= commit && r.Lag == 0 }
		c.awaitStatus(id.String()+" to acknowledge the Append", caughtUp)
		must(t, c.stop(id))
		config = *c.configs[id]
		config.Data = old
		ctx, cancel := context.WithCancel(c.ctx)
		defer cancel()
		result := make(chan error, 1)
		go func() { result <- Run(ctx, config) }()
		c.awaitStatus(id.String()+" to stop or catch up with its old folder", func(r remote.Report) bool { return len(result) > 0 || caughtUp(r) })
		cancel()
		if err = <-result; err == nil {
			c.configs[id].Data = old
			c.start(id)
		}
		return err != nil
	})
	expect.Contains(t, "error from running with the old copy", fmt.Sprint(err), "lacks entries that "+config.ID.String()+" has acknowledged")
	for id := range c.configs {
		must(t, c.stop(id))
	}
	expect.Contains(t, "error from restarting with the old copy, without peers", fmt.Sprint(Run(c.ctx, config)), "Replace the server")
}

func TestOnlyARefusalOfAnAcknowledgedEntryProvesALoss(t *testing.T) {
	acknowledged := notice{Term: 5, Match: 10}
	for name, change := range map[string]func(*raft.AppendEntries, *raft.AppendEntriesReply){
		"a refusal":      func(*raft.AppendEntries, *raft.AppendEntriesReply) {},
		"a later entry":  func(m *raft.AppendEntries, _ *raft.AppendEntriesReply) { m.PrevIndex++ },
		"a late request": func(m *raft.AppendEntries, _ *raft.AppendEntriesReply) { m.Term-- },
		"a later term":   func(_ *raft.AppendEntries, r *raft.AppendEntriesReply) { r.Term++ },
		"a later leader": func(m *raft.AppendEntries, r *raft.AppendEntriesReply) { m.Term, r.Term = 6, 6 },
		"a success":      func(_ *raft.AppendEntries, r *raft.AppendEntriesReply) { r.Success = true },
	} {
		request, reply := raft.AppendEntries{Term: 5, PrevIndex: 10, PrevTerm: 4}, raft.AppendEntriesReply{Term: 5, Index: 10}
		change(&request, &reply)
		expect.Equal(t, "with index 10 acknowledged in term 5, "+name+" proves that entries were lost", acknowledged.provesLoss(&request, &reply), name == "a refusal")
	}
}

func TestConnectionLimitReservesFileDescriptorsForTheDisk(t *testing.T) {
	for files, want := range map[int]int{64: 16, 1024: 896, 1 << 20: maxConnections} {
		if got := connectionLimit(files); got != want {
			t.Errorf("connectionLimit(%d files) = %d, want %d", files, got, want)
		}
	}
}

func TestServerNeedsNoRouteToItsOwnAddress(t *testing.T) {
	t.Parallel()
	c := startCluster(t, 1, Config{})
	c.restart(1, func(config *Config) { config.Listen, config.Cluster[1] = config.Cluster[1], livetest.Address(t) })
	c.awaitPage(1, "/healthz", 200, "ok")
	c.http(1, "PUT", "/kv/x", "a", 204)
	c.want("x", "a")
}
