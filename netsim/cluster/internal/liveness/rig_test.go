package liveness

import (
	"math/bits"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

const ms = time.Millisecond

// clientNode is the node of the only client of a rig.
const clientNode = raft.MaxServers + 1

// rig is a network without machines, with the default settings and all rules. It also takes the
// place of the judge.
type rig struct {
	Cluster
	sim     *netsim.Sim
	monitor Monitor
	duties  check.Duties
	access  check.Access
}

// newRig returns a cluster without a leader at 10 s.
func newRig(servers int) *rig {
	cfg := script.DefaultConfig()
	sim := netsim.New(1, clientNode, netsim.Network{Latency: cfg.Latency, Disk: cfg.Disk})
	all := firstServers(servers)
	r := &rig{sim: sim, Cluster: Cluster{
		Net: sim, Config: &cfg, Servers: servers, Up: all, Present: all, Voters: all, Term: 1,
		Majority: func(set uint32) bool { return bits.OnesCount32(set) >= raft.Quorum(servers) },
		Clients:  []Client{{ID: 1, Node: clientNode}},

		ResistsDisruption: true, HandlesSlowDisks: true,
	}}
	r.update(noFault)
	r.wait(10 * time.Second)
	return r
}

func (r *rig) Require(d *check.Duties)                 { r.duties = *d }
func (r *rig) SetAccess(_ kv.ClientID, a check.Access) { r.access = a }

func (r *rig) update(f Fault) {
	r.monitor.Disturb(f)
	r.monitor.Update(&r.Cluster, r)
}

// wait lets time pass, and discards the messages and writes that end.
func (r *rig) wait(d time.Duration) {
	until := r.sim.Now().Add(d)
	var ev netsim.Event
	for r.sim.Next(until, &ev) {
	}
	r.sim.AdvanceTo(until)
}

func (r *rig) elect(id raft.ID) {
	r.Term++
	r.Leader = id
	r.LeaderTerm = r.Term
	r.update(noFault)
}

func (r *rig) crash(ids ...raft.ID) { r.Up = r.Up.Minus(script.SetOf(ids...)) }

func (r *rig) cut(a, b netsim.NodeID) {
	r.sim.Cut(a, b, true)
	r.sim.Cut(b, a, true)
}

func (r *rig) setDisks(write time.Duration, nodes ...netsim.NodeID) {
	for _, n := range nodes {
		r.sim.SetDisk(n, write)
	}
}

func (r *rig) setLatency(from, to netsim.NodeID, latency time.Duration) {
	r.sim.SetLatency(from, to, netsim.Range{Min: latency, Max: latency})
}

func (r *rig) changeNetwork(change func(*netsim.Network)) {
	n := r.sim.Network()
	change(&n)
	r.sim.SetNetwork(n)
}
