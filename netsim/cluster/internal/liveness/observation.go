package liveness

import (
	"cmp"
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// observation is a cluster at one instant, with the derived facts that several bounds need. It answers two
// questions: which servers can take part in progress, and how slow their links and disks are.
//
// Example: of five servers, S5 has crashed, and the disk of S4 is full. Then S1 to S4 are running, and S1 to
// S3 are healthy. There is no isolated majority, because S4 is linked to the three but cannot store their
// entries. So all four running servers are electors.
type observation struct {
	*Cluster
	now     netsim.Time
	network netsim.Network // the settings that all links share
	links   Topology
	disks   writeTimes

	// ordinaryLatency is that of a link without a latency of its own.
	ordinaryLatency time.Duration
	// uniformLatency is the latency of all links, or 0 if some are slower. It saves a search of the
	// links for each client.
	uniformLatency time.Duration
	blockedLinks   []blockedLink // the links whose messages wait behind a slow one
	slowPairs      []slowLink    // see findSlowPairs; only the bounds of clients need them

	// Each of these three sets is a subset of the one before it.
	running    Set // the servers that are up and not paused
	healthy    Set // the running servers with room on their disks
	responsive Set // the healthy servers, without those whose slow disks the Raft must work around

	// isolatedMajority is a majority of healthy voters that are linked to each other, and cut off from
	// all other running voters. It is empty if there is none. Without faults, it has all voters.
	isolatedMajority Set
	// electors are the servers that can take part in an election: the isolated majority, or else
	// all running voters.
	electors Set
	// election is the timing of the electors. Only the disks of responsive ones count.
	election timing
}

// observe derives the facts of a cluster whose writes take the given times. The order of its steps
// matters, because each uses the fields that the earlier ones have set.
func observe(c *Cluster, disks *writeTimes) *observation {
	o := &observation{
		Cluster: c,
		now:     c.Net.Now(),
		network: c.Net.Network(),
		links:   Links(c.Net, c.Up),
		disks:   *disks,
		running: runningServers(c.Net, c.Up),
	}

	o.blockedLinks = o.findBlockedLinks()
	o.ordinaryLatency = o.maxLatency(noLink)
	if o.maxLatency(everyLink) == o.ordinaryLatency {
		o.uniformLatency = o.ordinaryLatency
	}
	o.slowPairs = o.findSlowPairs()

	o.healthy = o.running.minus(o.running.where(c.hasFullDisk))
	o.isolatedMajority = o.findIsolatedMajority()
	o.electors = cmp.Or(o.isolatedMajority, o.running.intersect(c.Voters))

	// findResponsive needs the links and the clocks of the election. Its result then decides which
	// disks count for the election.
	o.election = o.timingOf(o.electors)
	o.responsive = o.findResponsive()
	o.election.disk = o.disks.slowest(o.electors.intersect(o.responsive))
	return o
}

// noLink and everyLink are arguments for maxLatency. With noLink, it returns the latency of an ordinary link.
func noLink(_, _ netsim.NodeID) bool    { return false }
func everyLink(_, _ netsim.NodeID) bool { return true }

// findResponsive returns the healthy servers whose disks are quick enough for an election, if the
// Raft must work around the others. It must if it has the rules for that, and if the quick servers
// contain a connected majority. Otherwise all healthy servers count.
//
// Example: after "disk s3 1s", such a Raft must elect a leader among the other four servers. So the
// disk of S3 does not count for the timing of the election.
func (o *observation) findResponsive() Set {
	if !o.ResistsDisruption || !o.HandlesSlowDisks {
		return o.healthy
	}
	quick := o.healthy.where(func(id raft.ID) bool {
		t := o.election
		t.disk = o.disks.of(id)
		return t.electionsFitWithMargin(o.Servers)
	})
	if o.majorityAmong(quick).isEmpty() {
		return o.healthy
	}
	return quick
}

// majorityAmong returns a connected majority among some servers, or the empty set.
func (o *observation) majorityAmong(servers Set) Set { return o.connectedMajority(&o.links, servers) }

// votersAmong returns a majority without its nonvoters, such as learners, which add nothing to it. If
// no server would remain, it returns the set unchanged, because an empty set means "no majority".
func (o *observation) votersAmong(majority Set) Set {
	return cmp.Or(majority.minus(o.Nonvoters), majority)
}

// isReliable reports whether all messages on intact links arrive. For a recording, that is unknown.
func (o *observation) isReliable() bool {
	return o.network.Loss == 0 && !o.Overflowed && !o.Recorded
}

// maxLatency returns the longest latency of the selected links. It is never below the latency of
// an ordinary link.
func (o *observation) maxLatency(selects func(from, to netsim.NodeID) bool) time.Duration {
	longest := o.Net.MaxLatencyOf(selects)
	for _, l := range o.blockedLinks {
		if selects(nodeOf(l.from), nodeOf(l.to)) {
			longest = max(longest, l.latency)
		}
	}
	return min(longest, forever)
}

// latencyBetween returns the longest latency between a node and some servers, in either direction.
func (o *observation) latencyBetween(n netsim.NodeID, servers Set) time.Duration {
	if o.uniformLatency > 0 {
		return o.uniformLatency
	}
	return o.maxLatency(func(from, to netsim.NodeID) bool {
		outgoing := from == n && servers.hasNode(to)
		incoming := to == n && servers.hasNode(from)
		return outgoing || incoming
	})
}

// timingOf returns the timing of the links between some servers, and of their disks and clocks.
func (o *observation) timingOf(servers Set) timing {
	t := timing{Timing: o.Config.Timing, network: o.network, disk: o.disks.slowest(servers)}
	t.latency = o.maxLatency(func(from, to netsim.NodeID) bool {
		return servers.hasNode(from) && servers.hasNode(to)
	})
	for id := range servers.all() {
		t = t.withClock(o.Net.Clock(nodeOf(id)))
	}
	return t
}

// replicationTiming returns the timing with which a leader makes a server store an entry. Only the
// leader's clock counts, because replication uses no timer of the follower. A follower that is not healthy
// stores nothing, so its write takes forever.
func (o *observation) replicationTiming(leader, follower raft.ID) timing {
	t := timing{
		Timing:  o.Config.Timing,
		network: o.network,
		latency: o.latencyBetween(nodeOf(leader), SetOf(follower)),
		disk:    forever,
	}
	if o.healthy.Has(follower) {
		t.disk = o.disks.of(follower)
	}
	return t.withClock(o.Net.Clock(nodeOf(leader)))
}
