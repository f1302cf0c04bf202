//go:build !js

package driver

import (
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/kv/live/internal/livetest"
	"raftarium/raft"
)

const kbit, mbit = 1000, 1000_000

// bottleneck names the link between two servers. Connections with one name share its rate.
type bottleneck func(from, to string) string

var bottlenecks = map[string]bottleneck{
	"uplink":    func(from, _ string) string { return from },
	"downlink":  func(_, to string) string { return to },
	"each link": func(from, to string) string { return from + to },
}

// limit sets the rate between each two servers. Clients keep their unlimited links.
func (c *virtualCluster) limit(name bottleneck, rate func(from, to string) int) {
	c.network.SetRoute(func(from, to string) livetest.Link {
		if from == clientHost || to == clientHost {
			return livetest.Link{}
		}
		return livetest.Link{Name: name(from, to), Rate: rate(from, to)}
	})
}

// load is a number of concurrent puts.
type load struct{ puts, size int }

// gridPoint is one combination of a cluster, its slow links and a load.
type gridPoint struct {
	servers raft.ID
	shape   string // a key of bottlenecks
	rate    int
	load
}

// runGrid runs a test for each combination. A default run has every 53rd one, which is the first
// of a small grid.
func runGrid(t *testing.T, sizes []raft.ID, shapes []string, rates []int, loads []load, test func(*testing.T, *virtualCluster, gridPoint)) {
	t.Parallel()
	var points []gridPoint
	for _, servers := range sizes {
		for _, shape := range shapes {
			for _, rate := range rates {
				for _, load := range loads {
					points = append(points, gridPoint{servers, shape, rate, load})
				}
			}
		}
	}
	for i := 0; i < len(points); i += slow.Count(53, 1) {
		p := points[i]
		t.Run(fmt.Sprintf("%d servers, %s of %d kbit, %d x %d bytes", p.servers, p.shape, p.rate/kbit, p.puts, p.size), func(t *testing.T) {
			runVirtual(t, p.servers, Config{}, func(t *testing.T, c *virtualCluster) { test(t, c, p) })
		})
	}
}

// startPuts starts a load with a client that retries, and returns the function that waits for it.
func (c *virtualCluster) startPuts(l load) (wait func()) {
	var puts sync.WaitGroup
	for i := range l.puts {
		puts.Go(func() {
			if err := c.put(fmt.Sprint("large", i), strings.Repeat("v", l.size)); err != nil {
				c.t.Errorf("one of %d concurrent puts: %v", l.puts, err)
			}
		})
	}
	return puts.Wait
}

// wantNoElection requires that a load commits under the present leader.
func (c *virtualCluster) wantNoElection(l load) {
	c.t.Helper()
	term := c.highestTerm()
	c.startPuts(l)()
	time.Sleep(3 * time.Second)
	if got := c.highestTerm(); got != term {
		c.t.Errorf("during %d puts of %d bytes, the term rose from %d to %d, want no election", l.puts, l.size, term, got)
	}
}

func TestWellConnectedMajorityReplacesASlowLeader(t *testing.T) {
	rates := []int{256 * kbit, 64 * kbit, 1 * mbit}
	loads := []load{{1, 1000_000}, {1, 300_000}, {1, 30_000}, {12, 150_000}}
	runGrid(t, []raft.ID{3, 4, 5}, []string{"uplink", "each link"}, rates, loads, func(t *testing.T, c *virtualCluster, p gridPoint) {
		leader, follower := c.leader().Address, c.followers()[0]
		c.limit(bottlenecks[p.shape], func(from, _ string) int {
			if from == leader {
				return p.rate
			}
			return 20 * mbit
		})
		begun := time.Now()
		defer c.startPuts(p.load)()
		time.Sleep(300 * time.Millisecond)
		for status := 0; status != 204 && time.Since(begun) < time.Minute; {
			status, _ = c.request(follower, "PUT", "/kv/small", "1")
		}
		wait := time.Since(begun)
		t.Logf("served after %v", wait)
		if wait > 10*time.Second {
			t.Errorf("with the leader's link congested, a small PUT took %v, want at most 10s", wait)
		}
	})
}

func TestLargeValueAtFiveMegabitsKeepsTheLeader(t *testing.T) {
	loads := []load{{1, 1 << 20}, {4, 1 << 20}}
	runGrid(t, []raft.ID{3, 2, 5}, []string{"each link"}, []int{5 * mbit}, loads, func(t *testing.T, c *virtualCluster, p gridPoint) {
		leader := c.leader().Address
		c.limit(bottlenecks[p.shape], func(from, _ string) int {
			if from == leader {
				return p.rate
			}
			return 0
		})
		c.wantNoElection(p.load)
	})
}

func TestEquallySlowLinksKeepTheLeader(t *testing.T) {
	rates := []int{256 * kbit, 1 * mbit, 3 * mbit, 5 * mbit}
	loads := []load{{1, 1000_000}, {1, 100_000}, {6, 150_000}}
	runGrid(t, []raft.ID{3, 2, 5}, []string{"uplink", "downlink", "each link"}, rates, loads, func(t *testing.T, c *virtualCluster, p gridPoint) {
		c.limit(bottlenecks[p.shape], func(string, string) int { return p.rate })
		c.wantNoElection(p.load)
	})
}

// A server gives an HTTP write up after 5 s, so an election would lose its value. The server also forwards
// copies, which share the slow links.
func TestValueOfAnHTTPClientCommitsOnEquallySlowLinks(t *testing.T) {
	rates := []int{1 * mbit, 256 * kbit, 3 * mbit, 5 * mbit}
	runGrid(t, []raft.ID{3}, []string{"uplink", "downlink", "each link"}, rates, []load{{1, 1000_000}}, func(t *testing.T, c *virtualCluster, p gridPoint) {
		leader := c.leader()
		c.limit(bottlenecks[p.shape], func(string, string) int { return p.rate })
		value := strings.Repeat("v", p.size)
		c.request(leader.ID, "PUT", "/kv/x", value)
		c.wantNoElection(load{1, 10})
		c.want("x", value)
		if term := c.highestTerm(); term != leader.Term {
			t.Errorf("during the large HTTP PUT, the term rose from %d to %d, want no election", leader.Term, term)
		}
	})
}

func TestSlowFollowerKeepsTheLeaderAndCatchesUp(t *testing.T) {
	rates := []int{256 * kbit, 64 * kbit, 1 * mbit, 5 * mbit}
	loads := []load{{1, 1000_000}, {1, 100_000}, {6, 150_000}}
	runGrid(t, []raft.ID{3, 5}, []string{"downlink"}, rates, loads, func(t *testing.T, c *virtualCluster, p gridPoint) {
		follower := c.followers()[0]
		c.limit(bottlenecks[p.shape], func(_, to string) int {
			if to == virtualAddress(follower) {
				return p.rate
			}
			return 0
		})
		c.wantNoElection(p.load)
		c.awaitCatchUp(follower, 2*time.Duration(8*p.puts*p.size/p.rate+5)*time.Second)
		if strings.Contains(c.log.String(), "too slow") {
			t.Error("the log says \"too slow\", want a slow follower not to blame its leader")
		}
	})
}

// awaitCatchUp waits until a follower has the present commit index of the leader.
func (c *virtualCluster) awaitCatchUp(id raft.ID, limit time.Duration) {
	c.t.Helper()
	commit := c.leader().Commit
	for begun := time.Now(); c.Status(c.ctx)[id-1].Commit < commit; time.Sleep(time.Second) {
		if time.Since(begun) > limit {
			c.t.Fatalf("%v's commit index is %d after %v, want the leader's %d", id, c.Status(c.ctx)[id-1].Commit, limit, commit)
		}
	}
}

func TestSnapshotArrivesIfTheQuorumNeedsItsReceiver(t *testing.T) {
	t.Parallel()
	for _, rate := range []int{256 * kbit, 64 * kbit, 1 * mbit}[:slow.Count(1, 3)] {
		t.Run(fmt.Sprintf("uplink of %d kbit", rate/kbit), func(t *testing.T) {
			runVirtual(t, 3, Config{minLog: 100_000}, func(t *testing.T, c *virtualCluster) {
				leader, followers := c.leader(), c.followers()
				must(t, c.stop(followers[0]))
				time.Sleep(5 * time.Second) // the leader keeps no entries for a silent follower
				c.startPuts(load{2, 300_000})()
				time.Sleep(time.Second)
				c.limit(bottlenecks["uplink"], func(from, _ string) int {
					if from == leader.Address {
						return rate
					}
					return 0
				})
				c.start(followers[0])
				time.Sleep(300 * time.Millisecond)
				must(t, c.stop(followers[1]))
				c.wantNoElection(load{1, 10})
				if !strings.Contains(c.log.String(), "restored a snapshot") {
					t.Error("the servers' log lacks \"restored a snapshot\", want the follower to catch up from one")
				}
			})
		})
	}
}
