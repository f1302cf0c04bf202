package hunt

import (
	"cmp"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/internal/rulename"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Options has the settings that all runs of a hunt share.
type Options struct {
	Servers, Clients int           // as in script.Config
	For              time.Duration // length of a run; one with lasting faults may need longer
	Without          []string      // rules that are switched off
	// Spared lists optimisations, such as batching, that some runs switch off until the recovery. They
	// are rules of kind Cost, so safety must not depend on them.
	Spared []string
	// Features lists the supported features beyond elections and replication. Runs use no
	// others.
	Features []raft.Feature
	// Leaseless disables reads by lease. Runs with leases have milder faults, so they are wasted
	// on code without leases.
	Leaseless bool
	// Upright keeps all servers up: no run has a crash. It is for machines without persistence.
	Upright bool
	// ExactServers gives the short runs of [Try] exactly Servers servers. Otherwise they have one to
	// five, and at most Servers.
	ExactServers bool
	// MaxEvents ends the long run of [Try] after this many events. 0 means no limit.
	MaxEvents uint64
	// RetriedWrites makes clients retry every write until it has a result. Otherwise they give some up.
	RetriedWrites bool
	// Kinds names the kinds of faults, and Subjects the subjects of the short runs; see docs/hunting.md.
	// nil means all, including those of later versions. A hunt that names both keeps its runs when a
	// kind or a subject is added. Each long run draws its network and its recovery in any case. [Try]
	// refuses an unknown name.
	Kinds, Subjects []string
}

func (o *Options) supports(f raft.Feature) bool { return slices.Contains(o.Features, f) }

func (o *Options) hasLeases() bool { return o.supports(raft.NeedsReads) && !o.Leaseless }

// restrict resets the settings that the code does not support.
func (o *Options) restrict(cfg *script.Config) {
	if !o.supports(raft.NeedsSnapshots) {
		cfg.Snapshot = 0
	}
	if !o.supports(raft.NeedsSessions) {
		cfg.Window = 1
		cfg.Sessions = 0
	}
	if !o.supports(raft.NeedsLimits) {
		cfg.Uncommitted = 0
	}
	if !o.supports(raft.NeedsReads) {
		cfg.Reads = kv.ReadsByLog
	}
	if o.Leaseless && cfg.Reads == kv.ReadsByLease {
		cfg.Reads = kv.ReadsByIndex
	}
}

// Default returns the default options for an implementation.
func Default(code cluster.Code) Options {
	defaults := script.DefaultConfig()
	o := Options{
		Servers: defaults.Servers, Clients: defaults.Clients, For: 10 * time.Second,
		Features: slices.Clone(code.Features),
		Upright:  code.Judged != nil && !slices.Contains(code.Judged, check.AckDurable),
	}

	leases := false // the Raft's rules of reads include those of leases
	for _, r := range code.Rules() {
		// A machine knows a feature if it has a rule for it. The rules of the service say
		// nothing about the Raft.
		ofRaft := slices.ContainsFunc(code.Raft.Rules, func(own raft.Rule) bool { return own.Name == r.Name })
		provesFeature := r.Needs != "" && (ofRaft || r.Needs == raft.NeedsSessions)
		if provesFeature && !slices.Contains(o.Features, r.Needs) {
			o.Features = append(o.Features, r.Needs)
		}
		if ofRaft && r.Needs == raft.NeedsReads {
			leases = true
		}
		// Rules for membership and for size limits stay on.
		if r.Kind == raft.Cost && r.Needs != raft.NeedsMembership && r.Needs != raft.NeedsLimits {
			o.Spared = append(o.Spared, r.Name)
		}
	}

	if !slices.Contains(o.Features, raft.NeedsCompareAndSwap) && code.CheckCompareAndSwap() == nil {
		o.Features = append(o.Features, raft.NeedsCompareAndSwap)
	}
	o.Leaseless = !leases
	return o
}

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

	cfg.Latency.Min = pick(d, 100*time.Microsecond, time.Millisecond, 2*time.Millisecond)
	cfg.Latency.Max = cfg.Latency.Min + pick(d, 0, 2*time.Millisecond, 9*time.Millisecond, 40*time.Millisecond)
	cfg.Disk = pick(d, 0, 200*time.Microsecond, 2*time.Millisecond, 7*time.Millisecond)
	if d.oneIn(2) {
		cfg.Duplicate = netsim.Percent(1 + d.below(30))
	}
	if d.oneIn(2) {
		cfg.Reorder = netsim.Percent(1 + d.below(30))
	}
	if d.oneIn(2) {
		cfg.Snapshot = pick(d, script.MinSnapshot, 200, 500, 2000)
		if cfg.Workload == script.Appends { // the store keeps growing, and the chunk size follows this limit
			cfg.Snapshot = pick(d, 8_000, 16_000)
		}
	}

	if o.For > maxUsualLength {
		// A very fast network causes millions of events. A growing store in small chunks takes
		// longer to send than the bound for progress allows.
		cfg.Latency.Min = max(cfg.Latency.Min, 500*time.Microsecond)
		cfg.Latency.Max = max(cfg.Latency.Max, cfg.Latency.Min)
		if cfg.Snapshot != 0 {
			cfg.Workload = script.Mixed
		}
	}
	if d.oneIn(3) {
		cfg.Window = 2 + d.below(3)
	}
	if d.oneIn(3) && o.Clients > 1 {
		cfg.Sessions = 1 + d.below(o.Clients-1)
	}
	if d.oneIn(8) {
		cfg.Uncommitted = 20 + 20*d.below(3)
	}
	cfg.Reads = pick(d, kv.ReadsByLog, kv.ReadsByLog, kv.ReadsByIndex, kv.ReadsByLease)
	o.restrict(&cfg)
	return cfg
}

// faultsAndRecovery draws the usual long run: dense faults, and then a recovery.
func (s *schedule) faultsAndRecovery(o *Options) {
	if s.oneIn(2) { // many elections, and messages that outlive terms
		s.cfg.Timing = raft.Timing{Heartbeat: 20 * time.Millisecond, ElectionMin: 60 * time.Millisecond, ElectionMax: 160 * time.Millisecond}
	}
	s.end = o.For - Recovery(o.For)
	s.fixedMembership = !o.supports(raft.NeedsMembership)
	for _, rule := range o.Spared {
		if !slices.Contains(o.Without, rule) {
			s.optionalRules = append(s.optionalRules, rule)
		}
	}
	if s.oneIn(2) {
		// Use a step, because cluster.Schedule would end a configured loss at a time that
		// depends on the length of the run.
		s.add(0, script.Loss{Ratio: netsim.Percent(1 + s.below(15))})
	}
	if s.oneIn(2) {
		s.disableUntilRecovery(func(string) bool { return s.oneIn(2) })
	}
	// Appends overtake each other only if the leader sends them at once. This draw is
	// independent of the dice, so it does not shift the other draws of a seed.
	if netsim.Draw(s.seed, domain, 0, 0, 0)%2 == 0 {
		s.disableUntilRecovery(func(rule string) bool { return rule == rulename.GatherSmallAppends })
	}
	s.disableElectionExtensions()

	leaderIsDelayed := s.oneIn(5) && s.end > 2*oldLeaderLatency
	if leaderIsDelayed {
		s.end -= oldLeaderLatency
	}
	s.faults(o)
	if leaderIsDelayed {
		s.delayLeader()
	}
	s.recovery(leaderIsDelayed)

	if drawsLock(o, s.seed) {
		s.drawFrom(s.substream(lockKind, firstFaultRound), s.competeForLock)
	}
}

// scenario returns the finished run.
func (s *schedule) scenario(o *Options) *script.Scenario {
	if o.Upright {
		s.steps = slices.DeleteFunc(s.steps, func(st script.Step) bool { return script.Crashes(st.Action) })
	}
	slices.SortStableFunc(s.steps, func(a, b script.Step) int { return cmp.Compare(a.At, b.At) })
	return &script.Scenario{Config: s.cfg, Steps: s.steps}
}

// schedule builds the steps of a long run, before the run starts. Its methods may add steps in any order
// of time. They cannot see the state of the cluster, so a planned sequence of faults succeeds only sometimes.
type schedule struct {
	*dice
	cfg   script.Config
	end   time.Duration // end of the faults, and start of the recovery
	steps []script.Step

	optionalRules     []string // the rules of Options.Spared that the run may switch off
	disabledRules     []string // those of them that are off until the recovery
	changesMembership bool     // the run changes the membership
	fixedMembership   bool     // the code does not support membership changes
}

// drawFrom calls add with another stream of random numbers in place of the run's own.
func (s *schedule) drawFrom(stream *dice, add func()) {
	own := s.dice
	s.dice = stream
	add()
	s.dice = own
}

// readsByLease reports whether the run reads by lease. Leases need bounded clock drift and leader
// stickiness.
func (s *schedule) readsByLease() bool { return s.cfg.Reads == kv.ReadsByLease }

// electionExtensions lists the election rules that extend Figure 2 of the paper.
var electionExtensions = []string{rulename.LeaderStickiness, rulename.CheckQuorum, rulename.PreVote}

// disableElectionExtensions switches those rules off for the whole of some runs. They make elections rare,
// and so hide bugs. Neither safety nor progress may depend on them.
func (s *schedule) disableElectionExtensions() {
	mustStayOn := func(rule string) bool { return !slices.Contains(s.optionalRules, rule) }
	off := slices.DeleteFunc(slices.Clone(electionExtensions), mustStayOn)
	if !s.oneIn(3) || len(off) == 0 || s.readsByLease() {
		return
	}
	isOff := func(rule string) bool { return slices.Contains(off, rule) }
	s.optionalRules = slices.DeleteFunc(s.optionalRules, isOff)
	s.disabledRules = slices.DeleteFunc(s.disabledRules, isOff)
	s.add(0, script.Without{Rules: off})
}

// disableUntilRecovery switches the selected rules off until the recovery.
func (s *schedule) disableUntilRecovery(selects func(rule string) bool) {
	var more []string
	for _, rule := range s.optionalRules {
		neededByLeases := s.readsByLease() && rule == rulename.LeaderStickiness
		if !slices.Contains(s.disabledRules, rule) && selects(rule) && !neededByLeases {
			more = append(more, rule)
		}
	}
	if len(more) > 0 {
		s.disabledRules = append(s.disabledRules, more...)
		s.add(0, script.Without{Rules: more})
	}
}

// add adds an action, unless its time is in the recovery.
func (s *schedule) add(at time.Duration, a script.Action) {
	if at < s.end || at == 0 {
		s.addAtAnyTime(at, a)
	}
}

// addAtAnyTime adds an action at any time. With leases, it omits forced timeouts, because they break the
// bound on clock drift.
func (s *schedule) addAtAnyTime(at time.Duration, a script.Action) {
	if _, isTimeout := a.(script.Timeout); isTimeout && s.readsByLease() {
		return
	}
	s.steps = append(s.steps, script.Step{At: netsim.Time(at), Action: a})
}

// The targets of actions that name no server.
var (
	all           = script.Target{All: true}
	currentLeader = script.Target{Leader: true} // at the time of the action
)

// only returns the target with these servers, in this order.
func only(ids ...raft.ID) script.Target { return script.Target{IDs: ids} }

// sortedTarget is like only, but sorts a copy of the IDs.
func sortedTarget(ids ...raft.ID) script.Target {
	return script.Target{IDs: slices.Sorted(slices.Values(ids))}
}
