package cluster

import (
	"slices"

	"raftarium/netsim/cluster/internal/liveness"
	"raftarium/netsim/cluster/internal/rulename"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// ProgressBound is the time within which a connected majority without message loss must make
// progress on outstanding operations.
const ProgressBound = liveness.Bound

// livenessCluster describes the world for package liveness. The result is valid until the next call.
func (w *World) livenessCluster() *liveness.Cluster {
	off := w.rulesOff()
	on := func(name string) bool { return slices.Contains(w.rules, name) && !slices.Contains(off, name) }
	c := &w.livenessScratch
	*c = liveness.Cluster{
		Net: w.sim, Config: &w.cfg, Majority: w.judge.Majority, Servers: len(w.servers), Up: w.upSet(), Clients: c.Clients[:0],
		Tolerant: on(rulename.PreVote) && on(rulename.LeaderStickiness) && on(rulename.CheckQuorum),
		Costly:   w.code.allowsSlowRepair(off), Overflowed: w.networkFull, Recorded: w.code.Playback != nil,
	}
	c.SlowDisks = slices.Contains(w.rules, rulename.ReplyWhileWriting) && slices.Contains(w.rules, rulename.YieldWhenStalled)
	if l := w.leader(); l != nil {
		c.Leader, c.LeaderTerm = l.id, l.status.Term
	}
	for i := range w.servers {
		s := &w.servers[i]
		if c.Term = max(c.Term, s.status.Term); !s.offNetwork {
			c.Present |= 1 << i
		}
		if s.up {
			c.Voters |= votersOf(&s.status.Config)
		}
	}
	if c.Voters = (c.Voters | votersOf(&w.leaderlessConfig)) & c.Present; !on(rulename.OnlyVotersStand) {
		c.Voters = c.Present
	}
	for i := range w.clients {
		from := &w.clients[i]
		to := liveness.Client{ID: from.id, Node: from.node, Stopped: from.failed != ""}
		if len(from.outstanding) > 0 {
			to.Waited = w.sim.Now().Sub(from.outstanding[0].since)
		}
		c.Clients = append(c.Clients, to)
	}
	return c
}

// votersOf returns the set of the old and the new voters. A foreign machine may name any ID.
func votersOf(c *raft.Config) (set uint32) {
	for _, ids := range [...][]raft.ID{c.Voters, c.Outgoing} {
		for _, id := range ids {
			set |= 1 << (id - 1)
		}
	}
	return set
}

// upSet returns the set of servers that are up. Bit 0 stands for S1.
func (w *World) upSet() (set uint32) {
	for i := range w.servers {
		if w.servers[i].up {
			set |= 1 << i
		}
	}
	return set
}

// updateLiveness tells the judge which progress is required from now on.
func (w *World) updateLiveness() { w.liveness.Update(w.livenessCluster(), w.judge) }

// faultOf returns the kind of disturbance of an action that restarts the bounds.
func faultOf(a script.Action) liveness.Fault {
	switch a.(type) {
	case script.Crash, script.Cut, script.Isolate, script.Disk, script.SlowDisk:
		return liveness.Decay
	}
	return liveness.Upset
}

// Obstacle names a present fault or setting that can keep a correct cluster from serving its
// clients, or returns "". The judge then requires no progress, or allows more time.
func (w *World) Obstacle() string { return w.liveness.Obstacle(w.livenessCluster()) }
