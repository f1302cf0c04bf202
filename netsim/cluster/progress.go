package cluster

import (
	"slices"

	"raftarium/netsim/cluster/internal/liveness"
)

// ProgressBound is the time within which a connected majority without message loss must make
// progress on outstanding operations.
const ProgressBound = liveness.Bound

// conditions describes the world for package liveness. The result is valid until the next call.
func (w *World) conditions() *liveness.Cluster {
	off := w.off()
	on := func(name string) bool { return slices.Contains(w.rules, name) && !slices.Contains(off, name) }
	c := &w.described
	*c = liveness.Cluster{
		Net: w.sim, Config: &w.cfg, Majority: w.judge.Majority, Servers: len(w.servers), Up: w.up(), Clients: c.Clients[:0],
		Tolerant: on("pre-vote") && on("leader-stickiness") && on("check-quorum"),
		Costly:   w.code.costs(off), Overflowed: w.full, Recorded: w.code.Playback != nil,
	}
	for i := range w.servers {
		c.Term = max(c.Term, w.servers[i].status.Term)
	}
	for i := range w.clients {
		from := &w.clients[i]
		to := liveness.Client{ID: from.id, Node: from.node, Stopped: from.failed != ""}
		if len(from.open) > 0 {
			to.Waited = w.sim.Now().Sub(from.open[0].since)
		}
		c.Clients = append(c.Clients, to)
	}
	return c
}

// up returns the set of servers that are up. Bit 0 stands for S1.
func (w *World) up() (set uint32) {
	for i := range w.servers {
		if w.servers[i].up {
			set |= 1 << i
		}
	}
	return set
}

// judgeCalm tells the judge which progress is required from now on.
func (w *World) judgeCalm() { w.liveness.Update(w.conditions(), w.judge) }

// disturb restarts all bounds of progress. A call of judgeCalm must follow.
func (w *World) disturb() { w.liveness.Disturb(w.sim.Now(), w.judge) }

// Obstacle names a present fault or setting that can keep a correct cluster from serving its
// clients, or returns "". The judge then requires no progress, or allows more time.
func (w *World) Obstacle() string { return w.conditions().Obstacle() }
