//go:build !js

package driver

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/raft"
)

// healthUnderWrites writes at a rate in bits per second, and returns a server's health in each
// second: "+" for 200, and "-" for 503.
func (c *virtualCluster) healthUnderWrites(id raft.ID, rate, size, seconds int) (health string) {
	value := strings.Repeat("v", size)
	bits, puts := 0, 0
	for range seconds {
		for range 10 {
			for bits += rate / 10; bits >= 8*size; bits -= 8 * size {
				must(c.t, c.put(fmt.Sprint("k", puts%12), value)) // a snapshot takes more than 5 s
				puts++
			}
			time.Sleep(100 * time.Millisecond)
		}
		if status, _ := c.request(id, "GET", "/healthz", ""); status == 200 {
			health += "+"
		} else {
			health += "-"
		}
	}
	return health
}

func TestFollowerIsHealthyUnlessItsLagGrows(t *testing.T) {
	slow.Test(t, "waits for a slow link")
	t.Parallel()
	tests := []struct{ rate, size, minLog int }{
		{256 * kbit, 20_000, 0},
		{256 * kbit, 50_000, 500_000}, // it needs one snapshot after another
		{1 * mbit, 100_000, 0},
		{1 * mbit, 100_000, 1000_000},
		{5 * mbit, 300_000, 1 << 30},
	}
	for _, test := range tests {
		t.Run(fmt.Sprintf("%d kbit link, %d-byte values, minLog=%d", test.rate/kbit, test.size, test.minLog), func(t *testing.T) {
			runVirtual(t, 3, Config{minLog: test.minLog}, func(t *testing.T, c *virtualCluster) {
				follower := c.followers()[0]
				c.limit(bottlenecks["downlink"], func(_, to string) int {
					if to == virtualAddress(follower) {
						return test.rate
					}
					return 0
				})
				if health := c.healthUnderWrites(follower, test.rate/2, test.size, 10); strings.Contains(health, "-") {
					t.Errorf("follower's health each second (+ healthy, - not) with writes at half its link's rate: %s, want only +", health)
				}
				// The lag must be 5 s old, which takes 7.5 s at three times the rate.
				if health := c.healthUnderWrites(follower, 3*test.rate, test.size, 30); strings.Contains(health[11:], "+") {
					t.Errorf("follower's health each second (+ healthy, - not) while its lag grows: %s, want only - after 11 s", health)
				}
				if status, text := c.request(c.leader().ID, "GET", "/healthz", ""); status != 200 {
					t.Errorf("the leader's /healthz while a follower lags: got %d %q, want 200", status, text)
				}
				if health := c.healthUnderWrites(follower, 0, test.size, 15); strings.Contains(health[7:], "-") {
					t.Errorf("follower's health each second (+ healthy, - not) while its lag shrinks: %s, want only + after 7 s", health)
				}
			})
		})
	}
}

func TestLagTrendReportsOnlySustainedGrowth(t *testing.T) {
	for name, test := range map[string]struct {
		at    func(second raft.Index) lagSample
		grows bool
	}{
		"a rising lag of young entries": {func(s raft.Index) lagSample { return lagSample{leaderCommit: s*s + 2*s, commit: s * s} }, false},
		"a constant lag":                {func(s raft.Index) lagSample { return lagSample{leaderCommit: 900 + 9*s, commit: 9 * s} }, false},
		"a lag that shrinks in steps":   {func(s raft.Index) lagSample { return lagSample{leaderCommit: 900 + 9*s, commit: s / 2 * 40} }, false},
		"a lag that grows in steps":     {func(s raft.Index) lagSample { return lagSample{leaderCommit: 900 + 9*s, commit: s / 2 * 8} }, true},
		"one snapshot after another": {func(s raft.Index) lagSample {
			return lagSample{leaderCommit: 100 + 10*s, commit: s / 10 * 100, snapshot: s / 10 * 100}
		}, true},
	} {
		var trend lagTrend
		for second := range raft.Index(40) {
			sample := test.at(second)
			sample.time = epoch.Add(time.Duration(second) * time.Second)
			trend.add(sample, 5*time.Second)
			if want := test.grows && second >= 5; trend.grows != want {
				t.Errorf("%s: after %d s, with commit index %d of the leader's %d: growth reported = %v, want %v", name, second, sample.commit, sample.leaderCommit, trend.grows, want)
			}
		}
	}
}
