package hunt

import (
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// setup is the configuration of a long run. Its methods only read it.
type setup struct {
	script.Config
	supportsMembership bool // the code can add and remove servers
}

// readsByLease reports whether the run reads by lease. Leases need bounded clock drift and leader
// stickiness.
func (cfg *setup) readsByLease() bool { return cfg.Reads == kv.ReadsByLease }

// electionTimeouts returns n times the longest election timeout.
func (cfg *setup) electionTimeouts(n int) time.Duration {
	return time.Duration(n) * cfg.Timing.ElectionMax
}

// hopTime returns the mean time for one message and one durable write. A request and its reply take
// about two hops.
func (cfg *setup) hopTime() time.Duration {
	return (cfg.Latency.Min+cfg.Latency.Max)/2 + cfg.Disk
}

// largestMinority returns the number of servers that the cluster can lose.
func (cfg *setup) largestMinority() int { return cfg.Servers - raft.Quorum(cfg.Servers) }

// serverAfter returns the server with the next ID, wrapping around to S1.
func (cfg *setup) serverAfter(id raft.ID) raft.ID { return id%raft.ID(cfg.Servers) + 1 }

// serversExcept returns the servers not in ids, in ID order.
func (cfg *setup) serversExcept(ids ...raft.ID) []raft.ID {
	return slices.DeleteFunc(script.FirstServers(cfg.Servers), func(id raft.ID) bool { return slices.Contains(ids, id) })
}

// newcomers returns the two extra servers, or nil if the code doesn't support membership changes or the cluster is too
// large.
func (cfg *setup) newcomers() []raft.ID {
	n := raft.ID(cfg.Servers)
	if !cfg.supportsMembership || n+2 > script.MaxServers {
		return nil
	}
	return []raft.ID{n + 1, n + 2}
}

// latencyOf returns the actions that set the latency of all links between one server and the other servers.
func (cfg *setup) latencyOf(id raft.ID, latency netsim.Range) (actions []script.Action) {
	for _, other := range cfg.serversExcept(id) {
		actions = append(actions, script.Latency{From: endpoint(id), To: endpoint(other), Range: latency})
	}
	return actions
}

// upToTimeouts draws a duration of at most n election timeouts.
func (cfg *setup) upToTimeouts(d *dice, n int) time.Duration {
	return d.between(0, cfg.electionTimeouts(n))
}

// faultDuration draws the duration of a fault. Half of the results are near the election timeout; the
// others are much shorter or longer.
func (cfg *setup) faultDuration(d *dice) time.Duration {
	timeout := cfg.Timing.ElectionMax
	return pick(d,
		d.between(time.Millisecond, timeout/4),
		d.between(timeout/4, 2*timeout),
		d.between(timeout/4, 2*timeout),
		d.between(2*timeout, 8*timeout),
	)
}

func (cfg *setup) randomServer(d *dice) raft.ID { return raft.ID(1 + d.below(cfg.Servers)) }

// randomTarget draws the leader, or one or two servers.
func (cfg *setup) randomTarget(d *dice) script.Target {
	if d.oneIn(3) {
		return currentLeader
	}
	return cfg.oneOrTwoServers(d)
}

func (cfg *setup) oneOrTwoServers(d *dice) script.Target {
	servers := only(cfg.randomServer(d))
	if second := cfg.randomServer(d); second != servers.IDs[0] && d.oneIn(2) {
		servers.IDs = append(servers.IDs, second)
	}
	return servers
}

func (cfg *setup) shuffledServers(d *dice) []raft.ID {
	ids := make([]raft.ID, cfg.Servers)
	for i := range ids {
		ids[i] = raft.ID(i + 1)
		j := d.below(i + 1)
		ids[i], ids[j] = ids[j], ids[i]
	}
	return ids
}

// maxUsualLength is the length above which runs avoid expensive settings.
const maxUsualLength = 10 * time.Second

// drawConfig draws a long run's workload, network, disk and service settings.
func drawConfig(d *dice, o *Options) script.Config {
	cfg := script.DefaultConfig()
	cfg.Seed = d.seed
	cfg.Servers = o.Servers
	cfg.Clients = o.Clients
	cfg.For = o.For
	cfg.Without = slices.Clone(o.Without)

	cfg.Keys = pick(d, 1, 1, 2, 4, 16)
	if d.oneIn(4) {
		cfg.Workload = script.Appends
	}

	drawNetworkAndDisks(d, &cfg)
	drawService(d, &cfg)
	if o.For > maxUsualLength {
		avoidExpensiveSettings(&cfg)
	}
	o.restrict(&cfg)
	return cfg
}

func drawNetworkAndDisks(d *dice, cfg *script.Config) {
	cfg.Latency.Min = pick(d, 100*time.Microsecond, time.Millisecond, 2*time.Millisecond)
	cfg.Latency.Max = cfg.Latency.Min + pick(d, 0, 2*time.Millisecond, 9*time.Millisecond, 40*time.Millisecond)
	cfg.Disk = pick(d, 0, 200*time.Microsecond, 2*time.Millisecond, 7*time.Millisecond)
	if d.oneIn(2) {
		cfg.Duplicate = netsim.Percent(1 + d.below(30))
	}
	if d.oneIn(2) {
		cfg.Reorder = netsim.Percent(1 + d.below(30))
	}
}

// drawService draws the read method, and limits small enough for cfg's workload to reach.
func drawService(d *dice, cfg *script.Config) {
	if d.oneIn(2) {
		cfg.Snapshot = pick(d, script.MinSnapshot, 200, 500, 2000)
		if cfg.Workload == script.Appends { // the store keeps growing, and a higher limit gives larger snapshot chunks
			cfg.Snapshot = pick(d, 8_000, 16_000)
		}
	}
	if d.oneIn(3) {
		cfg.Window = 2 + d.below(3)
	}
	if d.oneIn(3) && cfg.Clients > 1 {
		cfg.Sessions = 1 + d.below(cfg.Clients-1)
	}
	if d.oneIn(8) {
		cfg.Uncommitted = 20 + 20*d.below(3)
	}
	cfg.Reads = pick(d, kv.ReadsByLog, kv.ReadsByLog, kv.ReadsByIndex, kv.ReadsByLease)
}

func avoidExpensiveSettings(cfg *script.Config) {
	// A very fast network causes millions of events.
	cfg.Latency.Min = max(cfg.Latency.Min, 500*time.Microsecond)
	cfg.Latency.Max = max(cfg.Latency.Max, cfg.Latency.Min)

	// Sending an ever-growing store in small chunks would exceed the progress deadline.
	if cfg.Snapshot != 0 {
		cfg.Workload = script.Mixed
	}
}
