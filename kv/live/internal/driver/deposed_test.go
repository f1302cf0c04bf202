//go:build !js

package driver

import (
	"testing"
	"time"

	"raftarium/kv"
	"raftarium/kv/live/internal/identity"
	"raftarium/kv/live/internal/livetest"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// depose cuts the leader off from the other servers, and returns its ID when they have another
// one. It still takes itself for the leader, because it does not check its quorum.
func (c *virtualCluster) depose() raft.ID {
	old := c.leader()
	c.network.SetRoute(func(from, to string) livetest.Link {
		betweenServers := from != clientHost && to != clientHost
		return livetest.Link{Cut: betweenServers && (from == old.Address || to == old.Address)}
	})
	noError(c.t, "writing after the leader was cut off", c.put("x", "under a new leader"))
	return old.ID
}

// withoutQuorumCheck stands for a leader whose clock stops, as that of a sleeping laptop does.
func withoutQuorumCheck(out *raft.Effects) {
	for i := range out.Timers {
		if out.Timers[i].Key == raft.TimerQuorum {
			out.Timers[i].Cancel = true
		}
	}
}

// Each case has a reply that needs no commit, and a later change that makes this reply false.
func TestDeposedLeaderAnswersAMembershipChangeWithNotLeader(t *testing.T) {
	t.Parallel()
	add := func(c *virtualCluster) {
		_, err := c.AddMember(c.ctx, virtualAddress(4))
		noError(c.t, "adding s4", err)
	}
	remove := func(c *virtualCluster) { noError(c.t, "removing s4", c.RemoveMember(c.ctx, 4)) }
	for name, test := range map[string]struct {
		before []func(*virtualCluster)
		later  func(*virtualCluster)
		kind   kv.Kind
	}{
		"adding a voter that was since removed":     {[]func(*virtualCluster){add}, remove, wire.AddMember},
		"removing a server that has since rejoined": {[]func(*virtualCluster){add, remove}, add, wire.RemoveMember},
		"removing a stranger that has since joined": {nil, add, wire.RemoveMember},
	} {
		t.Run(name, func(t *testing.T) {
			runVirtual(t, 3, Config{changeEffects: withoutQuorumCheck}, func(t *testing.T, c *virtualCluster) {
				c.launch(4)
				for _, change := range test.before {
					change(c)
				}
				old := c.depose()
				test.later(c)

				var status wire.Status
				newcomer, err := c.base.Security.Dial(c.ctx, virtualAddress(4), wire.ClientPath, &status)
				noError(t, "connecting to s4", err)
				newcomer.Close()
				member := identity.Member{ID: 4, Disk: status.Disk, Address: virtualAddress(4)}
				conn, err := c.base.Security.Dial(c.ctx, virtualAddress(old), wire.ClientPath, &status)
				noError(t, "connecting to the deposed leader", err)
				defer conn.Close()
				if status.Role != "leader" {
					t.Fatalf("%v already knows that it is a %s, want it to still act as leader", old, status.Role)
				}
				conn.Send(&wire.Request{Tag: 1, Op: kv.Op{Kind: test.kind, Value: string(wire.JSON(member))}})
				heal := time.AfterFunc(time.Second, func() { c.network.SetRoute(nil) })
				defer heal.Stop()
				var r wire.Response
				for r.Tag == 0 {
					b, err := conn.Receive(wire.MaxClientFrame)
					noError(t, "receiving the deposed leader's response", err)
					r, err = wire.DecodeResponse(b)
					noError(t, "decoding the deposed leader's response", err)
				}
				if r.Status != kv.NotLeader {
					t.Errorf("the deposed leader replied %q (text %q), want %q, because its membership is outdated", statusName(r.Status), r.Value, kv.NotLeader)
				}
			})
		})
	}
}
