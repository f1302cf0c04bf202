package hunt

import (
	"cmp"
	"slices"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Recovery returns the length of a run's recovery phase: a quarter of the run, but at least one
// second more than cluster.ProgressBound, and at most the whole run.
func Recovery(length time.Duration) time.Duration {
	return min(max(length/4, cluster.ProgressBound+time.Second), length)
}

// Scenario returns the long run for a seed, with every fault as an explicit step. If a size in o is out of range, the
// scenario has no steps, and [Run] rejects it.
func Scenario(o Options, seed uint64) *script.Scenario {
	d := &dice{seed: seed}
	cfg := &setup{Config: drawConfig(d, &o), supportsMembership: o.supports(raft.NeedsMembership)}
	if o.checkSizes() != nil {
		return &script.Scenario{Config: cfg.Config}
	}

	// Each of these functions also adapts cfg to its run.
	var t timeline
	switch shape := shapeOf(&o, seed); shape {
	case usualShape:
		t = drawUsualRun(d, cfg, &o)
	case lockShape:
		t = drawUsualRun(d, cfg, &o)
		t.include(0, competeForLock(d.substream(lockKind, firstFaultRound), cfg, recoveryStart(cfg)))
	case lastingShape, badDisksShape:
		t = drawLastingRun(d, cfg, &o, shape)
	case bandwidthShape:
		t = drawBandwidthRun(d, cfg)
	}

	steps := slices.DeleteFunc(t.steps, func(step script.Step) bool { return isForbidden(step.Action, cfg, &o) })
	slices.SortStableFunc(steps, func(a, b script.Step) int { return cmp.Compare(a.At, b.At) })
	return &script.Scenario{Config: cfg.Config, Steps: steps}
}

// isForbidden reports whether a long run must omit an action, because correct code needn't survive it.
func isForbidden(a script.Action, cfg *setup, o *Options) bool {
	if _, isTimeout := a.(script.Timeout); isTimeout {
		return cfg.readsByLease() // a forced timeout breaks the bound on clock drift
	}
	return o.Upright && script.Crashes(a)
}

// runShape is the overall plan of a long run.
type runShape int

const (
	usualShape     runShape = iota // dense faults, and then a recovery
	lockShape                      // the same, while the clients compete for a lock
	lastingShape                   // a minority is never repaired
	badDisksShape                  // the same, with slow or hanging disks
	bandwidthShape                 // a snapshot must cross slow links
)

// shapeOf returns the shape of a seed's long run. The first matching case wins, so add new cases at the end. The
// divisors are prime so that each shape spreads evenly over typical shard counts.
func shapeOf(o *Options, seed uint64) runShape {
	lastingSeed := seed%7 == 0
	switch {
	case lastingSeed && o.usesKind(lastingKind):
		return lastingShape
	case seed%37 == 0 && !lastingSeed && o.usesKind(bandwidthKind) && o.canLimitBandwidth():
		return bandwidthShape
	case seed%13 == 0 && !lastingSeed && o.usesKind(badDisksKind) && o.supports(raft.NeedsSlowDisks):
		return badDisksShape
	case seed%23 == 0 && o.usesKind(lockKind) && o.canLock():
		return lockShape
	}
	return usualShape
}
