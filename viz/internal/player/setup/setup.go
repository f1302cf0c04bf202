// Package setup builds the scenarios for new runs.
//
// [FreePlay] returns the default scenario. The methods on [Run] derive a scenario from the open run, with a different
// seed or settings.
package setup

import (
	"maps"
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/rule"
)

// FreePlayName is the name of a run that was not opened from a file.
const FreePlayName = "Free play"

// FreePlaySeed gives a clean start, with only one candidate in the first election.
const FreePlaySeed = 53

// FreePlay returns the startup scenario for an implementation with the given rules. It uses Raft as in the paper,
// including the no-op. There are no scripted steps, so only the user acts.
func FreePlay(rules []raft.Rule) *script.Scenario {
	sc := Initial()
	sc.Config.Seed = FreePlaySeed
	sc.Config.Without = rule.Extensions(rules)
	return sc
}

// Initial returns a free-play scenario with every rule on, five servers and five clients. The network is slow enough to
// follow every message by eye at the initial speed.
func Initial() *script.Scenario {
	c := script.DefaultConfig()
	c.Seed = 42 // shared links without a seed rely on this value
	c.Latency = netsim.Range{Min: 8 * time.Millisecond, Max: 16 * time.Millisecond}
	c.For = 0 // the run has no end
	c.Workload = script.NoWorkload
	c.Keys = 3 // x, y and z, which the buttons use
	return &script.Scenario{Config: c, Set: map[string]bool{}}
}

// Clone copies a scenario so that its configuration can be changed.
func Clone(sc *script.Scenario) *script.Scenario {
	out := *sc
	out.Config.Without = slices.Clone(sc.Config.Without)
	out.Config.Faults = slices.Clone(sc.Config.Faults)
	out.Steps = slices.Clone(sc.Steps)
	out.Set = maps.Clone(sc.Set)
	return &out
}

// Mark records that a header line is explicitly set, as if it appeared in sc's file. header is the line's first word,
// such as "seed".
func Mark(sc *script.Scenario, header string) {
	if sc.Set == nil {
		sc.Set = map[string]bool{}
	}
	sc.Set[header] = true
}
