//go:build !js

package driver

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/kv/live/internal/livetest"
	"raftarium/kv/live/replay"
	simulated "raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording"
	"raftarium/raft"
)

// replayCorrectRun stops the servers, and merges their records. Neither the verdict nor the recording may have a violation.
func (c *virtualCluster) replayCorrectRun() *replay.Run {
	time.Sleep(time.Second)
	var folders []string
	for id, config := range c.configs {
		must(c.t, c.stop(id))
		if config.Record {
			folders = append(folders, config.Data)
		}
	}
	run, err := replay.Merge(c.ctx, folders...)
	noError(c.t, "merging the records", err)
	rec, err := recording.Read(string(run.Recording), "test")
	noError(c.t, "reading the merged recording", err)
	stage, err := simulated.Open(rec.Code, rec.Scenario, simulated.Options{})
	noError(c.t, "opening the recording in the simulator", err)
	for !stage.AdvanceTo(rec.End.At) {
	}
	shown := stage.Judge().Violations()
	if !run.Verdict.OK() {
		c.t.Errorf("the replay's verdict is %+v, want no violation", run.Verdict)
	}
	if len(shown) > 0 {
		c.t.Errorf("the recording shows the violations %+v, want none", shown)
	}
	return run
}

func TestReplayAfterAReplacementFindsNoViolation(t *testing.T) {
	t.Parallel()
	for _, id := range []raft.ID{raft.MaxServers, raft.MaxServers + 1, 7004} {
		for _, records := range []bool{true, false} {
			t.Run(fmt.Sprintf("new server %v, recorded=%v", id, records), func(t *testing.T) {
				runVirtual(t, 3, Config{Record: true}, func(t *testing.T, c *virtualCluster) {
					noError(t, "removing a follower", c.RemoveMember(c.ctx, c.followers()[0]))
					c.base.Record = records
					c.launch(id)
					_, err := c.AddMember(c.ctx, virtualAddress(id))
					noError(t, fmt.Sprintf("adding %v", id), err)
					for old := range c.base.Cluster { // twice, the majority needs the new server
						must(t, c.stop(old))
						noError(t, fmt.Sprintf("while %v is down", old), c.append("x", "a"))
						c.start(old)
					}

					run := c.replayCorrectRun()
					if complete := records && id <= raft.MaxServers; complete != (len(run.Gaps) == 0) {
						t.Errorf("the replay has the gaps %q; want gaps: %v (only recorded servers up to s%d can be replayed)", run.Gaps, !complete, raft.MaxServers)
					}
				})
			})
		}
	}
}

// The client follows the manual's recipe for a lock, but two leaders turn its write into different compare-and-swaps.
func TestReplayDoesNotBlameTheRetryOfAConditionalWrite(t *testing.T) {
	t.Parallel()
	runVirtual(t, 3, Config{Record: true}, func(t *testing.T, c *virtualCluster) {
		old, other := c.leader(), c.followers()[0]
		status, token := c.request(old.ID, http.MethodPost, "/session", "")
		if status != http.StatusOK {
			t.Fatalf("opening a session: got %d %q, want 200", status, token)
		}
		take := func(what string, at raft.ID, want int) {
			status, text := c.request(at, http.MethodPut, "/kv/lock", "alice", sessionHeader, token, seqHeader, "1", "If-None-Match", "*")
			if status != want {
				t.Fatalf("%s (at %v): got %d %q, want %d", what, at, status, text, want)
			}
		}
		c.network.SetRoute(func(from, to string) livetest.Link {
			betweenServers := from != clientHost && to != clientHost
			return livetest.Link{Cut: betweenServers && (from == old.Address || to == old.Address)}
		})
		take("alice's PUT to the isolated leader", old.ID, http.StatusGatewayTimeout)
		must(t, c.put("lock", "bob"))
		take("alice's retry after bob took the lock", other, http.StatusPreconditionFailed)
		c.network.SetRoute(nil)

		for _, gap := range c.replayCorrectRun().Gaps {
			expect.Contains(t, "reason for a gap in the replay", gap, "conditional write")
		}
	})
}
