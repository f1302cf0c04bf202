package hunt

import (
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/internal/rulename"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file draws the long run of a seed. The usual one of 10s has dense faults for 7s, and then a recovery
// of 3s in which a majority must make progress.
//
// Each call of pick, oneIn, below or between takes the next number of the seed's stream. Exams rely on the
// run of each seed, so do not add, remove or reorder such calls. A new choice takes its numbers from a
// substream, as the lock does in faultsAndRecovery.

// Recovery returns the length of a run's recovery phase: a quarter of the run, but at least one
// second more than cluster.ProgressBound, and at most the whole run.
func Recovery(length time.Duration) time.Duration {
	return min(max(length/4, cluster.ProgressBound+time.Second), length)
}

// maxUsualLength is the length above which runs avoid expensive settings.
const maxUsualLength = 10 * time.Second

// Scenario returns the run for a seed. All of its faults are explicit steps.
func Scenario(o Options, seed uint64) *script.Scenario {
	d := &dice{seed: seed}
	s := schedule{dice: d, cfg: drawConfig(d, &o)}
	switch {
	case drawsSlowLinks(&o, seed):
		s.slowLinks()
	case drawsLasting(&o, seed) || drawsBadDisks(&o, seed):
		s.lastingFaults(&o)
	default:
		s.faultsAndRecovery(&o)
	}
	return s.scenario(&o)
}

// drawConfig draws the workload, the network, the disks and the settings of the service for a long run.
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

// drawService draws the kind of reads, and limits that are so small that the workload of cfg reaches them.
func drawService(d *dice, cfg *script.Config) {
	if d.oneIn(2) {
		cfg.Snapshot = pick(d, script.MinSnapshot, 200, 500, 2000)
		if cfg.Workload == script.Appends { // the store keeps growing, and the chunk size follows this limit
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

	// A growing store in small chunks takes longer to send than the bound for progress allows.
	if cfg.Snapshot != 0 {
		cfg.Workload = script.Mixed
	}
}

// faultsAndRecovery draws the usual long run: dense faults, and then a recovery.
func (s *schedule) faultsAndRecovery(o *Options) {
	if s.oneIn(2) { // many elections, and messages that outlive terms
		s.cfg.Timing = raft.Timing{Heartbeat: 20 * time.Millisecond, ElectionMin: 60 * time.Millisecond, ElectionMax: 160 * time.Millisecond}
	}
	s.end = o.For - Recovery(o.For)
	s.fixedMembership = !o.supports(raft.NeedsMembership)
	s.optionalRules = o.optionalRules()

	if s.oneIn(2) {
		// Use a step, because cluster.Schedule would end a configured loss at a time that
		// depends on the length of the run.
		s.add(0, script.Loss{Ratio: netsim.Percent(1 + s.below(15))})
	}
	s.disableSomeRules()

	if s.oneIn(5) && s.end > 2*oldLeaderLatency {
		s.faultsAndDelayedLeader(o)
	} else {
		s.faults(o)
		s.recovery()
	}

	if drawsLock(o, s.seed) {
		s.drawFrom(s.substream(lockKind, firstFaultRound), s.competeForLock)
	}
}

// disableSomeRules switches random optimisations off, because they can hide a bug.
func (s *schedule) disableSomeRules() {
	if s.oneIn(2) {
		s.disableUntilRecovery(func(string) bool { return s.oneIn(2) })
	}

	// Appends overtake each other only if the leader sends them at once. This draw is
	// independent of the dice, so it does not shift the other draws of a seed.
	if sendsAtOnce := netsim.Draw(s.seed, domain, 0, 0, 0)%2 == 0; sendsAtOnce {
		s.disableUntilRecovery(func(rule string) bool { return rule == rulename.GatherSmallAppends })
	}
	s.disableElectionExtensions()
}
