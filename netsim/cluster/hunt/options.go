package hunt

import (
	"slices"
	"time"

	"raftarium/internal/rulename"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Options holds the settings shared by all runs in a hunt.
type Options struct {
	Servers, Clients int           // as in script.Config
	For              time.Duration // length of a long run; lasting faults may extend it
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
	// Upright disables crashes, for machines that don't persist their state.
	Upright bool
	// ExactServers gives the short runs of [Try] exactly Servers servers. Otherwise they have one to
	// five, and at most Servers.
	ExactServers bool
	// MaxEvents ends the long run of [Try] after this many events. 0 means no limit.
	MaxEvents uint64
	// RetriedWrites makes clients retry every write until it has a result. Otherwise they abandon some writes.
	RetriedWrites bool
	// Kinds selects the kinds of faults by name, and Subjects the short runs' subjects; see docs/reference/hunts.md.
	// nil means all, including any added by later versions, so set both to keep a hunt's runs stable. Every long run
	// draws its network and recovery regardless. [Try] rejects unknown names, and lists in [Trial.Dropped] those that
	// the other options rule out.
	Kinds, Subjects []string
}

func (o *Options) supports(f raft.Feature) bool { return slices.Contains(o.Features, f) }

func (o *Options) hasLeases() bool { return o.supports(raft.NeedsReads) && !o.Leaseless }

func (o *Options) allowsCrashes() bool { return !o.Upright }

func (o *Options) canLock() bool { return o.supports(raft.NeedsCompareAndSwap) && o.Clients > 0 }

func (o *Options) canLimitBandwidth() bool {
	return o.supports(raft.NeedsBandwidth) && o.supports(raft.NeedsSnapshots) && o.Servers >= 3 // one server will be down
}

// canExpireSessions reports whether the kind "expired-sessions" has any effect. Only the subject "mixed" uses it.
func (o *Options) canExpireSessions() bool {
	return o.supports(raft.NeedsSessions) && (o.Subjects == nil || slices.Contains(o.Subjects, "mixed"))
}

// checkSizes validates the numbers that [Scenario] relies on before the run can check them.
func (o *Options) checkSizes() error {
	cfg := script.DefaultConfig()
	cfg.Servers = o.Servers
	cfg.Clients = o.Clients
	cfg.For = o.For
	return cfg.Check(nil)
}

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
	// A Raft that declares read rules is assumed to support leases.
	isReadRule := func(r raft.Rule) bool {
		return (r.Needs == raft.NeedsReads || r.Needs == raft.NeedsLeases) && isRaftRule(code, r)
	}
	hasLeases := slices.Contains(code.Features, raft.NeedsLeases) || slices.ContainsFunc(code.Rules(), isReadRule)
	return Options{
		Servers: defaults.Servers, Clients: defaults.Clients, For: 10 * time.Second,
		Features:  featuresOf(code),
		Spared:    optimisationsOf(code),
		Leaseless: !hasLeases || slices.Contains(code.Lacks, raft.NeedsLeases),
		Upright:   code.Judged != nil && !slices.Contains(code.Judged, check.AckDurable),
	}
}

// featuresOf returns the features that an implementation declares, and those for which it has a rule, except for any
// that it says it lacks.
func featuresOf(code cluster.Code) []raft.Feature {
	features := slices.Clone(code.Features)
	for _, r := range code.Rules() {
		// Sessions are the only feature that the service provides alone. A service rule about snapshots, say, doesn't
		// prove that the underlying Raft supports them.
		provesFeature := r.Needs != "" && (isRaftRule(code, r) || r.Needs == raft.NeedsSessions)
		if provesFeature && !slices.Contains(features, r.Needs) {
			features = append(features, r.Needs)
		}
	}
	if !slices.Contains(features, raft.NeedsCompareAndSwap) && code.CheckCompareAndSwap() == nil {
		features = append(features, raft.NeedsCompareAndSwap)
	}
	if slices.Contains(features, raft.NeedsLeases) && !slices.Contains(features, raft.NeedsReads) {
		features = append(features, raft.NeedsReads)
	}
	return slices.DeleteFunc(features, func(f raft.Feature) bool { return slices.Contains(code.Lacks, f) })
}

// isRaftRule reports whether r belongs to Raft rather than to the key-value service.
func isRaftRule(code cluster.Code, r raft.Rule) bool {
	return slices.ContainsFunc(code.Raft.Rules, func(own raft.Rule) bool { return own.Name == r.Name })
}

// optimisationsOf returns the rules for Options.Spared. Membership and size-limit rules stay on.
func optimisationsOf(code cluster.Code) (names []string) {
	for _, r := range code.Rules() {
		if r.Kind == raft.Cost && r.Needs != raft.NeedsMembership && r.Needs != raft.NeedsLimits {
			names = append(names, r.Name)
		}
	}
	return names
}

// optionalRules returns a new list of the optimisations that are on, and that a run may switch off.
func (o *Options) optionalRules() []string {
	return slices.DeleteFunc(slices.Clone(o.Spared), func(rule string) bool { return slices.Contains(o.Without, rule) })
}

// electionExtensions lists the election rules that extend Figure 2 of the paper.
var electionExtensions = []string{rulename.LeaderStickiness, rulename.CheckQuorum, rulename.PreVote}

// hasElectionExtensions reports whether all electionExtensions are implemented and enabled.
func (o *Options) hasElectionExtensions() bool {
	on := o.optionalRules()
	isOff := func(rule string) bool { return !slices.Contains(on, rule) }
	return !slices.ContainsFunc(electionExtensions, isOff)
}
