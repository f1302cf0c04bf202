package liveness

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// observation is a cluster at one instant, with the derived facts that several bounds need. It answers two
// questions: which servers can take part in progress, and how slow their links and disks are. Its methods in
// obstacle.go put these facts into words.
//
// Example: of five servers, S5 has crashed, and the disk of S4 is full. Then S1 to S4 are running, and S1 to
// S3 are healthy. There is no isolated majority, because S4 is linked to the three but cannot store their
// entries. So all four running servers are electors.
type observation struct {
	*Cluster
	latencies
	now   netsim.Time
	links Topology
	disks writeTimes
	work  clientWork

	slowPairs []slowLink // see findSlowPairs; only the bounds of clients need them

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
		links:   Links(c.Net, c.Up),
		disks:   *disks,
		work:    clientWorkIn(c),
		running: runningServers(c.Net, c.Up),
	}

	o.latencies.measure(c.Net, c.Present)
	if len(c.Clients) > 0 {
		o.slowPairs = o.findSlowPairs(o.running, &o.links)
	}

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

// findIsolatedMajority returns a majority of voters that no other server can disrupt, or the empty
// set. Its servers are healthy, linked to each other, and cut off from all other running voters.
// In a cluster without faults, these are all voters.
func (o *observation) findIsolatedMajority() Set {
	for id := range o.Voters.all() {
		group := o.links.Of(id).intersect(o.Voters)
		if group.subsetOf(o.healthy) && o.isMajority(group) && o.isIsolated(group) {
			return group
		}
	}
	return 0
}

// isIsolated reports whether the servers of a group have all links to each other, and none to or
// from another running voter. One direction is enough for a disruption: it can carry a higher term.
func (o *observation) isIsolated(group Set) bool {
	outsiders := o.Voters.intersect(o.running).minus(group)
	for id := range group.all() {
		if o.links.Of(id).intersect(o.Voters) != group {
			return false
		}
		for outsider := range outsiders.all() {
			a, b := nodeOf(id), nodeOf(outsider)
			if !o.Net.IsCut(a, b) || !o.Net.IsCut(b, a) {
				return false
			}
		}
	}
	return true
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

// fastestMajority returns the timing of the first majority that stores an entry of a leader. If the writes of three
// servers take 1 ms, 50 ms and 1 s, and the first one leads, the result has a disk of 50 ms.
func (o *observation) fastestMajority(leader raft.ID, group Set) timing {
	type replica struct {
		id     raft.ID
		timing timing
	}
	replicas := make([]replica, 0, 8) // most clusters then need no allocation
	for id := range group.intersect(o.Voters).all() {
		replicas = append(replicas, replica{id, o.replicationTiming(leader, id)})
	}
	slices.SortStableFunc(replicas, func(a, b replica) int {
		return cmp.Compare(a.timing.commitTime(), b.timing.commitTime())
	})

	t := o.replicationTiming(leader, leader)
	if o.HandlesSlowDisks {
		t.disk = 0 // only such a Raft must commit without the leader's own write
	}
	var stored Set
	for _, r := range replicas {
		t = t.withLatency(r.timing.latency).withDisk(r.timing.disk)
		stored = stored.With(r.id)
		// isMajority also obeys the uncommitted configurations of the given servers. So a majority can cease
		// to be one with the leader, whose log may have a newer configuration that needs more servers.
		if o.isMajority(stored) && o.isMajority(stored.With(leader)) {
			break
		}
	}
	return t
}

// quickestMajorityDelay returns the shortest time that no message and no write of some connected
// majority exceeds. The links to the client count too. If the disks of three servers take 20 ms, 50 ms and 1 s,
// and all links are quicker, it is 50 ms. It is forever if the client reaches no healthy, connected majority.
func (o *observation) quickestMajorityDelay(c linkedClient) time.Duration {
	candidates := c.reached.intersect(o.healthy)
	if o.majorityAmong(candidates).isEmpty() {
		return forever
	}

	// A server is as slow as its disk or its link to the client.
	var serverDelays [raft.MaxServers]time.Duration
	var limits []time.Duration
	for id := range candidates.all() {
		serverDelays[id-1] = max(o.disks.of(id), o.weightedLatencyTo(c.Node, id))
		limits = append(limits, serverDelays[id-1])
	}
	for _, l := range o.slowPairs {
		limits = append(limits, l.latency)
	}
	slices.Sort(limits)
	limits = slices.Compact(limits)

	hasMajorityWithin := func(limit time.Duration) bool {
		quickLinks := o.links
		for _, l := range o.slowPairs {
			if l.latency > limit {
				quickLinks.cut(l.from, l.to)
			}
		}
		quickServers := candidates.where(func(id raft.ID) bool { return serverDelays[id-1] <= limit })
		return !o.connectedMajority(&quickLinks, quickServers).isEmpty()
	}
	// The last limit admits all candidates, so it needs no trial.
	return limits[sort.Search(len(limits)-1, func(i int) bool { return hasMajorityWithin(limits[i]) })]
}

// majorityWithQuickestDisks returns the healthy, connected majority whose slowest disk is the
// quickest, or the empty set.
func (o *observation) majorityWithQuickestDisks() Set {
	var quickest Set
	for next := o.majorityAmong(o.healthy); !next.isEmpty(); {
		quickest = next
		limit := o.disks.slowest(quickest)
		next = o.majorityAmong(o.healthy.where(func(id raft.ID) bool { return o.disks.of(id) < limit }))
	}
	return quickest
}

// nearLatency is the latency up to which a client counts as near in any network.
const nearLatency = 100 * time.Millisecond

// isNear reports whether the operations of a client count for the commit bound. The client must
// reach all servers of the isolated majority, over links that are not much slower than theirs.
// Otherwise one distant client would extend the commit bound of the whole cluster.
func (o *observation) isNear(c *Client) bool {
	majority := o.isolatedMajority
	if majority.isEmpty() || c.Stopped {
		return false
	}
	reachesAll := linkedTo(o.Net, c.Node, majority) == majority
	return reachesAll && o.latencyBetween(c.Node, majority) <= max(o.election.latency, nearLatency)
}

// nearClientLatency returns the longest latency between a near client and the isolated majority.
func (o *observation) nearClientLatency() time.Duration {
	if o.uniformLatency > 0 {
		return o.uniformLatency
	}
	var longest time.Duration
	for i := range o.Clients {
		c := &o.Clients[i]
		if o.isNear(c) {
			longest = max(longest, o.latencyBetween(c.Node, o.isolatedMajority))
		}
	}
	return longest
}

// lastStaleHeartbeat returns the time until which delayed messages of a leader can prevent an
// election, or 0 if a majority awaits no such message.
//
// Example: S1 sends heartbeats with a latency of 5 s and crashes, and the latency returns to 10 ms.
// The heartbeats keep arriving for 5 s, and each of them resets an election timer.
func (o *observation) lastStaleHeartbeat() netsim.Time {
	var last netsim.Time
	unaffected := o.electors
	usualArrival := o.now.Add(o.election.latency)
	for f := range o.Net.Flights {
		arrivesLate := f.Due > usualArrival && f.Lost == netsim.NotLost
		if arrivesLate && o.electors.hasNode(f.To) && isFromLeader(f.Payload, o.Term) {
			last = max(last, f.Due)
			unaffected = unaffected.without(raft.ID(f.To))
		}
	}
	if o.isMajority(unaffected) {
		return 0
	}
	return last
}

// isFromLeader reports whether a message comes from a leader of the given term or a later one.
func isFromLeader(payload any, term raft.Term) bool {
	switch m := payload.(type) {
	case *raft.AppendEntries:
		return m.Term >= term
	case *raft.InstallSnapshot:
		return m.Term >= term
	}
	return false
}

// environment returns the present circumstances. With an obstacle in the settings, no client must be served.
func (o *observation) environment(obstacle string) environment {
	env := environment{
		links:      o.links,
		healthy:    o.healthy,
		disks:      o.disks,
		delay:      o.election.oneWay() + o.election.disk,
		overflowed: o.Overflowed,
	}
	if obstacle == "" {
		env.clientBound, _ = o.clientBounds(0)
	}
	return env
}

// clientBounds returns the bounds of a client whose links have the given latency: see clientWork.bounds.
func (o *observation) clientBounds(latency time.Duration) (bound, steady time.Duration) {
	slowServers := o.electors.intersect(o.healthy).minus(o.responsive)
	return o.work.bounds(o.election.withLatency(latency), slowServers, &o.disks)
}
