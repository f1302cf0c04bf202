package liveness

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// observation is a cluster's current state, plus derived values that several bounds need: which servers can contribute
// to progress, and how slow their links and disks are. Its methods in obstacle.go describe these to the user.
//
// Example: S5 has crashed and S4's disk is full, so S1 to S4 are running, and S1 to S3 are healthy. There is no
// isolated majority, because S4 is connected to the other three but can't store their entries. All four running servers
// are therefore electors.
type observation struct {
	*Cluster
	latencies
	now   netsim.Time
	links Topology
	disks writeTimes
	work  clientWork

	slowPairs []slowLink // see findSlowPairs; needed only for client bounds

	// Each of these three sets is a subset of the one before it.
	running    Set // the servers that are up and not paused
	healthy    Set // the running servers whose disks aren't full
	responsive Set // the healthy servers, minus those with slow disks that the Raft must work around

	// isolatedMajority is a majority of healthy voters that are linked to each other, and cut off from all other
	// running voters. It is empty if there is none. Without faults, it contains all the voters.
	isolatedMajority Set
	// electors are the servers that can take part in an election: the isolated majority, or else
	// all running voters.
	electors Set
	// election is the electors' timing, counting only the responsive servers' disks.
	election timing
}

// observe builds an observation, given each server's write latency. Order matters, because each step uses fields set by
// earlier ones.
func observe(c *Cluster, disks *writeTimes) *observation {
	o := &observation{
		Cluster: c,
		now:     c.Net.Now(),
		links:   Links(c.Net, c.Up),
		disks:   *disks,
		work:    newClientWork(c),
		running: runningServers(c.Net, c.Up),
	}

	o.latencies.measure(c.Net, c.Present)
	if len(c.Clients) > 0 {
		o.slowPairs = o.findSlowPairs(o.running, &o.links)
	}

	o.healthy = o.running.Minus(o.running.Where(c.hasFullDisk))
	o.isolatedMajority = o.findIsolatedMajority()
	o.electors = cmp.Or(o.isolatedMajority, o.running.Intersect(c.Voters))

	// findResponsive needs the election's link and clock timing, and in turn decides which disks count towards it.
	o.election = o.timingOf(o.electors)
	o.responsive = o.findResponsive()
	o.election.disk = o.disks.slowest(o.electors.Intersect(o.responsive))
	return o
}

// findResponsive returns the healthy servers whose disks are fast enough for an election, provided that they include a
// connected majority and the Raft has the rules to work around the rest. Otherwise it returns all healthy servers.
//
// Example: after "disk s3 1s", such a Raft must elect a leader among the other four, so S3's disk doesn't affect the
// election timing.
func (o *observation) findResponsive() Set {
	if !o.ResistsDisruption || !o.HandlesSlowDisks {
		return o.healthy
	}
	fastEnough := o.healthy.Where(func(id raft.ID) bool {
		t := o.election
		t.disk = o.disks.of(id)
		return t.electionsFitWithMargin(o.Servers)
	})
	if o.majorityAmong(fastEnough).IsEmpty() {
		return o.healthy
	}
	return fastEnough
}

// findIsolatedMajority returns a majority that no other server can disrupt, or the empty set. See
// observation.isolatedMajority.
func (o *observation) findIsolatedMajority() Set {
	for id := range o.Voters.All() {
		group := o.links.Of(id).Intersect(o.Voters)
		if group.SubsetOf(o.healthy) && o.isMajority(group) && o.isIsolated(group) {
			return group
		}
	}
	return 0
}

// isIsolated reports whether group is fully connected internally, and cut off in both directions from every other
// running voter. Even a one-way link can cause disruption by carrying a higher term.
func (o *observation) isIsolated(group Set) bool {
	outsiders := o.Voters.Intersect(o.running).Minus(group)
	for id := range group.All() {
		if o.links.Of(id).Intersect(o.Voters) != group {
			return false
		}
		for outsider := range outsiders.All() {
			a, b := nodeOf(id), nodeOf(outsider)
			if !o.Net.IsCut(a, b) || !o.Net.IsCut(b, a) {
				return false
			}
		}
	}
	return true
}

// majorityAmong returns a connected majority among servers, or the empty set.
func (o *observation) majorityAmong(servers Set) Set { return o.connectedMajority(&o.links, servers) }

// votersAmong removes non-voters, such as learners, from a majority. If none would remain, it returns the set
// unchanged, because an empty set means "no majority".
func (o *observation) votersAmong(majority Set) Set {
	return cmp.Or(majority.Minus(o.Nonvoters), majority)
}

// isReliable reports whether all messages on intact links arrive. It's false for a recording, where that is unknown.
func (o *observation) isReliable() bool {
	return o.network.Loss == 0 && !o.Overflowed && !o.Recorded
}

// timingOf returns the worst-case timing of the given servers' disks and clocks, and the links between them.
func (o *observation) timingOf(servers Set) timing {
	t := timing{Timing: o.Config.Timing, network: o.network, disk: o.disks.slowest(servers)}
	t.latency = o.maxLatency(func(from, to netsim.NodeID) bool {
		return servers.HasNode(from) && servers.HasNode(to)
	})
	for id := range servers.All() {
		t = t.withClock(o.Net.Clock(nodeOf(id)))
	}
	return t
}

// replicationTiming returns the timing for replicating an entry from leader to follower. Only the leader's clock
// matters, because replication doesn't use the follower's timers. An unhealthy follower can't store anything, so its
// write takes forever.
func (o *observation) replicationTiming(leader, follower raft.ID) timing {
	t := timing{
		Timing:  o.Config.Timing,
		network: o.network,
		latency: o.latencyBetween(nodeOf(leader), script.SetOf(follower)),
		disk:    forever,
	}
	if o.healthy.Has(follower) {
		t.disk = o.disks.of(follower)
	}
	return t.withClock(o.Net.Clock(nodeOf(leader)))
}

// fastestMajority returns the timing of the first majority to store a leader's entry. If three servers' writes take 1
// ms, 50 ms and 1 s, and the first is the leader, the resulting disk time is 50 ms.
func (o *observation) fastestMajority(leader raft.ID, group Set) timing {
	type replica struct {
		id     raft.ID
		timing timing
	}
	replicas := make([]replica, 0, 8) // avoids a heap allocation for most clusters
	for id := range group.Intersect(o.Voters).All() {
		replicas = append(replicas, replica{id, o.replicationTiming(leader, id)})
	}
	slices.SortStableFunc(replicas, func(a, b replica) int {
		return cmp.Compare(a.timing.commitTime(), b.timing.commitTime())
	})

	t := o.replicationTiming(leader, leader)
	if o.HandlesSlowDisks {
		t.disk = 0 // only such a Raft is expected to commit without waiting for the leader's own write
	}
	var stored Set
	for _, r := range replicas {
		t = t.withLatency(r.timing.latency).withDisk(r.timing.disk)
		stored = stored.With(r.id)
		// isMajority also considers the uncommitted configurations that the given servers store. Adding the leader can
		// therefore break a majority, if its log has a newer configuration that needs more servers.
		if o.isMajority(stored) && o.isMajority(stored.With(leader)) {
			break
		}
	}
	return t
}

// quickestMajorityDelay returns the smallest delay such that some connected majority has no slower message or write,
// counting its links to the client. If three servers' disks take 20 ms, 50 ms and 1 s, and all links are faster, the
// result is 50 ms. It's forever if the client can't reach a healthy, connected majority.
func (o *observation) quickestMajorityDelay(c linkedClient) time.Duration {
	candidates := c.reached.Intersect(o.healthy)
	if o.majorityAmong(candidates).IsEmpty() {
		return forever
	}

	// A server is as slow as its disk or its link to the client.
	var serverDelays [raft.MaxServers]time.Duration
	var limits []time.Duration
	for id := range candidates.All() {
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
		quickServers := candidates.Where(func(id raft.ID) bool { return serverDelays[id-1] <= limit })
		return !o.connectedMajority(&quickLinks, quickServers).IsEmpty()
	}
	// The last limit admits every candidate, so there is no need to test it.
	return limits[sort.Search(len(limits)-1, func(i int) bool { return hasMajorityWithin(limits[i]) })]
}

// majorityWithQuickestDisks returns the healthy, connected majority whose slowest disk is the
// quickest, or the empty set.
func (o *observation) majorityWithQuickestDisks() Set {
	var quickest Set
	for next := o.majorityAmong(o.healthy); !next.IsEmpty(); {
		quickest = next
		limit := o.disks.slowest(quickest)
		next = o.majorityAmong(o.healthy.Where(func(id raft.ID) bool { return o.disks.of(id) < limit }))
	}
	return quickest
}

// nearLatency is the latency up to which a client counts as near in any network.
const nearLatency = 100 * time.Millisecond

// isNear reports whether a client's operations are subject to the commit bound. It must reach every server in the
// isolated majority, over links not much slower than theirs. Without this test, one distant client would stretch the
// whole cluster's commit bound.
func (o *observation) isNear(c *Client) bool {
	majority := o.isolatedMajority
	if majority.IsEmpty() || c.Stopped {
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

// lastStaleHeartbeat returns when a leader's delayed messages will stop suppressing elections, or 0 if a majority is
// unaffected.
//
// Example: S1 sends heartbeats with a 5 s latency and crashes, and the latency returns to 10 ms. The heartbeats keep
// arriving for 5 s, each resetting an election timer.
func (o *observation) lastStaleHeartbeat() netsim.Time {
	var last netsim.Time
	unaffected := o.electors
	usualArrival := o.now.Add(o.election.latency)
	for f := range o.Net.Flights {
		arrivesLate := f.Due > usualArrival && f.Lost == netsim.NotLost
		if arrivesLate && o.electors.HasNode(f.To) && isFromLeader(f.Payload, o.Term) {
			last = max(last, f.Due)
			unaffected = unaffected.Without(raft.ID(f.To))
		}
	}
	if o.isMajority(unaffected) {
		return 0
	}
	return last
}

// longTimeoutsEnd returns when an elector that backs off has had enough attempts at an election, or 0 if none does. It
// may be the only one that can win, and needs three: the first can reveal that its term is out of date, and the second
// can end in a split vote.
func (o *observation) longTimeoutsEnd() netsim.Time {
	const attempts = 3
	var longest time.Duration
	for id := range o.electors.All() {
		longest = max(longest, o.LongTimeouts[id-1])
	}
	if longest == 0 {
		return 0
	}
	return o.now.Add(attempts * o.election.onSlowestClock(longest))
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

// environment returns the current environment. If obstacle isn't empty, clients needn't be served.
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

// clientBounds returns the bounds for a client with the given link latency; see clientWork.bounds.
func (o *observation) clientBounds(latency time.Duration) (bound, steady time.Duration) {
	slowServers := o.electors.Intersect(o.healthy).Minus(o.responsive)
	return o.work.bounds(o.election.withLatency(latency), slowServers, &o.disks)
}
