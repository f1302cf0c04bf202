// Package setup makes the scenarios of new runs: free play, and the open run with another seed or
// other settings.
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

// FreePlaySeed makes the first examples clean: the first election has one candidate.
const FreePlaySeed = 53

// FreePlay returns the scenario of a first start, for an implementation with these rules. It runs the Raft of the
// paper, with the no-op. Free play is a run without steps, in which only the user acts.
func FreePlay(rules []raft.Rule) *script.Scenario {
	sc := Initial()
	sc.Config.Seed = FreePlaySeed
	sc.Config.Without = rule.Extensions(rules)
	return sc
}

// Initial returns the scenario of free play with all rules: five servers and five clients. The links
// are so slow that the eye can follow every message at the initial speed.
func Initial() *script.Scenario {
	c := script.DefaultConfig()
	c.Seed = 42 // links without a seed rely on it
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

// Mark records that the user set a header line of the scenario, as if its file had that line. header is the line's
// first word, such as "seed".
func Mark(sc *script.Scenario, header string) {
	if sc.Set == nil {
		sc.Set = map[string]bool{}
	}
	sc.Set[header] = true
}
