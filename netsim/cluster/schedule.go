package cluster

import (
	"fmt"
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// domainSchedule keeps the schedule's random numbers independent of all others.
const domainSchedule = netsim.DomainUser + 1

// The purposes of the random numbers for one fault. Each number is a hash of its purpose, so the order of
// the draws does not matter. Saved runs depend on these values.
const (
	forGap     = 0
	forLength  = 1
	forVariant = 2
	forCount   = 3
	forDetail  = 4  // such as the kind of disk fault or the amount of drift
	forAmount  = 5  // a slow write's duration, or the drift's sign
	forServers = 16 // and upwards, one per attempt
	forLinks   = 32 // likewise, with 64 numbers for each link
)

// faultKind implements one of the kinds of random fault that script.FaultNames lists.
type faultKind struct {
	name script.Fault
	// draw returns the actions that start and end one fault. They may be empty.
	draw func(cfg *script.Config, draw faultDraw) (on, off []script.Action)
	// repair returns the actions that the final healing needs in addition to Heal, Resume and Restart. It may be nil.
	repair func(cfg *script.Config) []script.Action
}

// faultKinds is in the order of the final repairs, on which saved runs depend.
var faultKinds = []faultKind{
	{name: script.FaultCrash, draw: drawCrash},
	{name: script.FaultPartition, draw: drawPartition},
	{name: script.FaultPause, draw: drawPause},
	{name: script.FaultDisk, draw: drawDiskFault, repair: repairDisks},
	{name: script.FaultClock, draw: drawDrift, repair: repairClocks},
}

// findFaultKind returns the named kind, or nil.
func findFaultKind(name script.Fault) *faultKind {
	for i := range faultKinds {
		if faultKinds[i].name == name {
			return &faultKinds[i]
		}
	}
	return nil
}

// checkFaultKinds returns an error if Schedule can't draw one of the named kinds.
func checkFaultKinds(names []script.Fault) error {
	for _, name := range names {
		if findFaultKind(name) == nil {
			return fmt.Errorf("random faults of kind %q are not implemented: add the kind to faultKinds in netsim/cluster/schedule.go", name)
		}
	}
	return nil
}

// HealAt returns the time at which random faults and message loss end in a run of the given length. The last fifth of
// the run, and at least the last 2 s, is free of both.
func HealAt(length time.Duration) time.Duration {
	return max(length-max(length/5, ProgressBound), 0)
}

// Schedule returns the steps that inject cfg's random faults and heal them at the end. They depend only on cfg. Message
// loss is healed even if there are no faults. The schedule is empty if the run has neither, or has no set length.
// An unknown kind of fault, which [Open] rejects, gets no steps.
func Schedule(cfg script.Config) []script.Step {
	faultless := len(cfg.Faults) == 0 && cfg.Loss == 0
	if cfg.For <= 0 || faultless {
		return nil
	}

	heal := netsim.Time(HealAt(cfg.For))
	var steps []script.Step
	for i, name := range cfg.Faults {
		if kind := findFaultKind(name); kind != nil {
			steps = append(steps, drawFamily(&cfg, kind, uint64(i), heal)...)
		}
	}

	add := func(actions ...script.Action) {
		for _, a := range actions {
			steps = append(steps, script.Step{At: heal, Action: a})
		}
	}
	if len(cfg.Faults) > 0 {
		add(script.Heal{}, script.Resume{Servers: everyServer}, script.Restart{Servers: everyServer})
	}
	for _, kind := range faultKinds {
		if kind.repair != nil && slices.Contains(cfg.Faults, kind.name) {
			add(kind.repair(&cfg)...)
		}
	}
	if cfg.Loss > 0 {
		add(script.Loss{})
	}
	return steps
}

const (
	minFaultGap    = 200 * time.Millisecond
	minFaultLength = 100 * time.Millisecond
	// EarliestFaultEnd is the earliest time at which a random fault can end. A run whose [HealAt] isn't later has none.
	EarliestFaultEnd = minFaultGap + minFaultLength
)

// drawFamily draws one family of faults, such as crashes, up to time end. position is the family's index in
// Config.Faults. Short gaps separate the faults.
func drawFamily(cfg *script.Config, kind *faultKind, position uint64, end netsim.Time) []script.Step {
	var steps []script.Step
	var at netsim.Time
	for i := uint64(0); ; i++ {
		draw := func(purpose uint64) uint64 {
			return netsim.Draw(cfg.Seed, domainSchedule, position<<32|i, purpose, uint64(len(kind.name)))
		}
		// A gap of 0.2 to 2 s, then a fault that lasts 0.1 to 2 s.
		at = at.Add(minFaultGap + time.Duration(netsim.Below(draw(forGap), uint64(1800*time.Millisecond))))
		until := at.Add(minFaultLength + time.Duration(netsim.Below(draw(forLength), uint64(1900*time.Millisecond))))
		if until >= end {
			return steps
		}
		on, off := kind.draw(cfg, draw)
		for _, a := range on {
			steps = append(steps, script.Step{At: at, Action: a})
		}
		for _, a := range off {
			steps = append(steps, script.Step{At: until, Action: a})
		}
		at = until
	}
}

// faultDraw returns 64 random bits for a purpose within one fault.
type faultDraw func(purpose uint64) uint64

// below returns a number from 0 to n-1.
func (draw faultDraw) below(purpose uint64, n int) int {
	return int(netsim.Below(draw(purpose), uint64(n)))
}

// distinct draws n different servers, using consecutive purposes starting at first.
func (draw faultDraw) distinct(first uint64, n, servers int) []raft.ID {
	var ids []raft.ID
	for purpose := first; len(ids) < n; purpose++ {
		id := raft.ID(1 + draw.below(purpose, servers))
		if !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// upToHalf draws between one server and half the cluster, rounded up.
func (draw faultDraw) upToHalf(servers int) script.Target {
	n := 1 + draw.below(forCount, (servers+1)/2)
	return script.Target{IDs: draw.distinct(forServers, n, servers)}
}

// leaderOrUpToHalf picks the leader a third of the time, and otherwise calls upToHalf.
func (draw faultDraw) leaderOrUpToHalf(servers int) script.Target {
	if draw.below(forVariant, 3) == 0 {
		return script.Target{Leader: true}
	}
	return draw.upToHalf(servers)
}

var everyServer = script.Target{All: true}

// startAndEnd returns the result of faultKind.draw for a fault that takes one action each way.
func startAndEnd(start, end script.Action) (on, off []script.Action) {
	return []script.Action{start}, []script.Action{end}
}

func drawCrash(cfg *script.Config, draw faultDraw) (on, off []script.Action) {
	var t script.Target
	switch draw.below(forVariant, 4) {
	case 0:
		t = script.Target{Leader: true}
	case 1:
		t = everyServer
	default:
		t = draw.upToHalf(cfg.Servers)
	}
	return startAndEnd(script.Crash{Servers: t}, script.Restart{Servers: everyServer})
}

func drawPause(cfg *script.Config, draw faultDraw) (on, off []script.Action) {
	return startAndEnd(script.Pause{Servers: draw.leaderOrUpToHalf(cfg.Servers)}, script.Resume{Servers: everyServer})
}

func drawDiskFault(cfg *script.Config, draw faultDraw) (on, off []script.Action) {
	t := draw.leaderOrUpToHalf(cfg.Servers)
	switch draw.below(forDetail, 3) {
	case 0: // a crash during a write
		return startAndEnd(script.Tear{Servers: t}, script.Restart{Servers: everyServer})
	case 1:
		return startAndEnd(script.Fill{Servers: t}, script.Free{Servers: everyServer})
	}
	slow := time.Millisecond * time.Duration(1+draw.below(forAmount, 100))
	return startAndEnd(script.SlowDisk{Servers: t, Write: slow}, script.Disk{Write: cfg.Disk})
}

func repairDisks(cfg *script.Config) []script.Action {
	return []script.Action{script.Free{Servers: everyServer}, script.Disk{Write: cfg.Disk}}
}

func drawDrift(cfg *script.Config, draw faultDraw) (on, off []script.Action) {
	drift := netsim.Drift(netsim.Percent(1 + draw.below(forDetail, 25)))
	if draw(forAmount)&1 == 0 {
		drift = -drift
	}
	return startAndEnd(script.Clock{Servers: draw.upToHalf(cfg.Servers), Drift: drift}, script.Clock{Servers: everyServer})
}

func repairClocks(*script.Config) []script.Action {
	return []script.Action{script.Clock{Servers: everyServer}}
}

func drawPartition(cfg *script.Config, draw faultDraw) (on, off []script.Action) {
	on = drawCuts(cfg.Servers, draw)
	if on == nil {
		return nil, nil
	}
	return on, []script.Action{script.Heal{}}
}

// drawCuts returns the actions that cut links in one of several ways, or nil if it cuts none.
func drawCuts(servers int, draw faultDraw) (cuts []script.Action) {
	if servers == 1 {
		return nil
	}
	switch variant := draw.below(forVariant, 5); {
	case variant == 0:
		return []script.Action{script.Isolate{Servers: script.Target{Leader: true}}}
	case variant == 1 && servers >= 3:
		return []script.Action{script.Bridge{Server: draw.distinct(forServers, 1, servers)[0]}}
	case variant == 2: // some links are cut in one direction only
		for i := range uint64(1 + draw.below(forCount, servers)) {
			ends := draw.distinct(forLinks+64*i, 2, servers)
			cuts = append(cuts, script.Cut{From: script.Endpoint{Server: ends[0]}, To: script.Endpoint{Server: ends[1]}, OneWay: true})
		}
		return cuts
	}

	// One random bit for each server selects its side.
	var groups [2][]script.Endpoint
	sides := draw(forDetail)
	for i := range servers {
		side := sides >> i & 1
		groups[side] = append(groups[side], script.Endpoint{Server: raft.ID(i + 1)})
	}
	if len(groups[0]) == 0 || len(groups[1]) == 0 {
		return nil
	}
	return []script.Action{script.Partition{Groups: groups[:]}}
}
