package hunt

import (
	"slices"
	"time"

	"raftarium/internal/rulename"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Subjects use these functions to adjust the settings from driver.drawSettings.

func threeOrFiveServers(d *driver) { d.cfg.Servers = pick(d.dice, 3, 3, 5) }

func threeToFiveServers(d *driver) { d.cfg.Servers = pick(d.dice, 3, 4, 4, 5) }

// fewestServers draws one or two servers, or three that can shrink, with any kind of read. Most disks
// are slower than the network, so that a request can arrive while a write is in progress.
func fewestServers(d *driver) {
	d.cfg.Servers = pick(d.dice, 1, 2)
	if d.options.supports(raft.NeedsMembership) && d.oneIn(3) {
		d.cfg.Servers = 3
	}
	d.cfg.Reads = pick(d.dice, kv.ReadsByLog, kv.ReadsByIndex, kv.ReadsByLease)
	d.cfg.Latency = netsim.Exactly(time.Millisecond)
	d.cfg.Disk = pick(d.dice, 200*time.Microsecond, 2*time.Millisecond, 5*time.Millisecond)
	d.cfg.Snapshot = pick(d.dice, 0, script.MinSnapshot)
}

func readByIndex(d *driver) {
	d.cfg.Reads = pick(d.dice, kv.ReadsByIndex, kv.ReadsByIndex, kv.ReadsByIndex, kv.ReadsByLease)
	d.cfg.Disk = pick(d.dice, 0, 200*time.Microsecond)
}

func readByIndexAmongMany(d *driver) {
	d.cfg.Servers = pick(d.dice, 3, 3, 4, 5)
	d.cfg.Reads = kv.ReadsByIndex
	d.cfg.Disk = pick(d.dice, 0, 200*time.Microsecond)
}

// readByLease enables lease reads and makes elections fast enough to finish while an overlong lease is still running.
func readByLease(d *driver) {
	d.cfg.Reads = kv.ReadsByLease
	d.cfg.Latency = netsim.Exactly(time.Millisecond)
	d.cfg.Disk = 200 * time.Microsecond
	d.cfg.Timing.ElectionMax = pick(d.dice, d.cfg.Timing.ElectionMax, 200*time.Millisecond)
}

func snapshotOften(d *driver) {
	d.cfg.Snapshot = pick(d.dice, script.MinSnapshot, script.MinSnapshot, 200)
	reorderMessages(d)
}

// spreadChunks makes snapshot chunks arrive at different times, so that a fault can fall between them.
func spreadChunks(d *driver) {
	d.cfg.Snapshot = script.MinSnapshot
	d.cfg.Latency.Max += pick(d.dice, 4*time.Millisecond, 10*time.Millisecond)
}

func reorderMessages(d *driver) {
	d.cfg.Latency.Max += pick(d.dice, 0, 0, 4*time.Millisecond, 20*time.Millisecond)
	if d.oneIn(4) {
		d.cfg.Reorder = netsim.Percent(5 + d.below(25))
	}
}

// smallSessions draws limits low enough for a few operations to reach.
func smallSessions(d *driver) {
	d.cfg.Snapshot = pick(d.dice, 0, script.MinSnapshot, script.MinSnapshot)
	d.cfg.Window = 1 + d.below(4)
	if d.oneIn(3) {
		d.cfg.Sessions = 1 + d.below(d.cfg.Clients)
	}
}

func mixSettings(d *driver) {
	threeToFiveServers(d)
	reorderMessages(d)
	smallSessions(d)
	d.cfg.Reads = pick(d.dice, kv.ReadsByLog, kv.ReadsByIndex, kv.ReadsByLease)
}

// The following settings are actions, so that [Minimize] can remove them.

// disableOptimisations switches off some raft.Cost rules, most often those that make elections rare.
func disableOptimisations(d *driver) {
	var rules []string
	withoutExtensions := !d.oneIn(4)
	for _, rule := range d.options.Spared {
		drawn := d.oneIn(3) || (withoutExtensions && slices.Contains(electionExtensions, rule))
		neededByLeases := d.readsByLease() && rule == rulename.LeaderStickiness
		if drawn && !neededByLeases && !slices.Contains(d.options.Without, rule) {
			rules = append(rules, rule)
		}
	}
	if len(rules) > 0 {
		d.act(script.Without{Rules: rules})
		d.disabledRules = append(d.disabledRules, rules...)
	}
}

// addLearners asks for one or two learners, which join as soon as there is a leader.
func addLearners(d *driver) {
	if !d.options.supports(raft.NeedsMembership) {
		return
	}
	for i := range 1 + d.below(extraServers) {
		d.act(script.Add{Servers: only(raft.ID(d.cfg.Servers + 1 + i))})
	}
}

// addDisorder may switch rules off, lose messages and add a workload.
func addDisorder(d *driver) {
	disableOptimisations(d)
	if d.oneIn(4) {
		d.act(script.Loss{Ratio: netsim.Percent(2 + d.below(20))})
	}
	if d.oneIn(4) {
		d.act(script.Load{Workload: pick(d.dice, script.Mixed, script.Appends)})
	}
}

// driftClocks, in half of the runs, makes the clocks drift as much as leases allow: at ±4.7%, none runs 10% faster than
// another.
func driftClocks(d *driver) {
	if d.oneIn(2) {
		return
	}
	most := netsim.Drift(netsim.Percent(47) / 10)
	for id := range raft.ID(d.cfg.Servers) {
		d.act(script.Clock{Servers: only(id + 1), Drift: pick(d.dice, -most, most)})
	}
}
