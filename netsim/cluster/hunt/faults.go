package hunt

import (
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// fault draws the steps for one fault in a long run, usually including its repair. The fault strikes at time 0, and the
// caller shifts it into place. It must not modify cfg.
//
// The fault phase may end before the repair, so also add any new kind of repair to both lists in ending.go.
type fault func(d *dice, cfg *setup) timeline

// timeoutFault makes one or two servers start an election.
func timeoutFault(d *dice, cfg *setup) (t timeline) {
	t.add(script.Timeout{Servers: cfg.oneOrTwoServers(d)})
	return t
}

func crashFault(d *dice, cfg *setup) (t timeline) {
	servers := cfg.randomTarget(d)
	if d.oneIn(8) {
		servers = all
	}
	t.add(script.Crash{Servers: servers})
	t.addAt(cfg.faultDuration(d), script.Restart{Servers: all})
	return t
}

// tornWriteFault crashes servers in the middle of a write.
func tornWriteFault(d *dice, cfg *setup) (t timeline) {
	servers := cfg.randomTarget(d)
	if d.oneIn(8) {
		servers = all
	}
	t.add(script.Tear{Servers: servers})
	t.addAt(cfg.faultDuration(d), script.Restart{Servers: all})
	return t
}

// partitionFault splits the servers into two groups. Each client joins one group or keeps its links.
func partitionFault(d *dice, cfg *setup) (t timeline) {
	var groups [2][]script.Endpoint
	for id := range cfg.Servers {
		side := d.below(2)
		groups[side] = append(groups[side], endpoint(raft.ID(id+1)))
	}
	for id := range cfg.Clients {
		if side := d.below(4); side < 2 {
			groups[side] = append(groups[side], script.Endpoint{Client: kv.ClientID(id + 1)})
		}
	}
	if len(groups[0]) > 0 && len(groups[1]) > 0 {
		t.add(script.Partition{Groups: groups[:]})
		t.addAt(cfg.faultDuration(d), script.Heal{})
	}
	return t
}

func isolationFault(d *dice, cfg *setup) (t timeline) {
	servers := cfg.randomTarget(d)
	if cfg.Servers < 3 {
		return t
	}
	t.add(script.Isolate{Servers: servers})
	t.addAt(cfg.faultDuration(d), script.Heal{})
	return t
}

// oneWayCutFault cuts some links in one direction.
func oneWayCutFault(d *dice, cfg *setup) (t timeline) {
	for range 1 + d.below(cfg.Servers) {
		if a, b := cfg.randomServer(d), cfg.randomServer(d); a != b {
			t.add(script.Cut{From: endpoint(a), To: endpoint(b), OneWay: true})
		}
	}
	t.addAt(cfg.faultDuration(d), script.Heal{})
	return t
}

// bridgeFault splits the servers into two groups connected by a single server.
func bridgeFault(d *dice, cfg *setup) (t timeline) {
	if cfg.Servers >= 3 {
		t.add(script.Bridge{Server: cfg.randomServer(d)})
		t.addAt(cfg.faultDuration(d), script.Heal{})
	}
	return t
}

func pauseFault(d *dice, cfg *setup) (t timeline) {
	t.add(script.Pause{Servers: cfg.randomTarget(d)})
	t.addAt(cfg.faultDuration(d), script.Resume{Servers: all})
	return t
}

// lateMessageFault slows down a server's links for a while, so that their messages arrive in a later term.
func lateMessageFault(d *dice, cfg *setup) (t timeline) {
	slow := netsim.Exactly(d.between(cfg.Timing.ElectionMin, 10*cfg.Timing.ElectionMax))
	until := cfg.faultDuration(d)
	a := cfg.randomServer(d)
	for _, b := range cfg.serversExcept(a) {
		if d.below(4) > 0 {
			t.add(script.Latency{From: endpoint(a), To: endpoint(b), Range: slow})
			t.addAt(until, script.Latency{From: endpoint(a), To: endpoint(b), Range: cfg.Latency})
		}
	}
	if d.oneIn(2) { // another server starts that term
		t.addAt(until, script.Timeout{Servers: only(cfg.serverAfter(a))})
	}
	return t
}

// slowDiskFault slows down some disks, and sometimes crashes their servers before the writes complete.
func slowDiskFault(d *dice, cfg *setup) (t timeline) {
	servers := cfg.randomTarget(d)
	slow := d.between(5*time.Millisecond, cfg.Timing.ElectionMin)
	t.add(script.SlowDisk{Servers: servers, Write: slow})
	until := cfg.faultDuration(d)
	if d.oneIn(2) {
		down := d.between(0, 4*slow)
		t.addAt(down, script.Crash{Servers: servers})
		t.addAt(down+cfg.faultDuration(d), script.Restart{Servers: all})
		until = max(until, down)
	}
	t.addAt(until, script.Disk{Write: cfg.Disk})
	return t
}

// fullDiskFault fills disks for a while, and sometimes crashes their servers at the end.
func fullDiskFault(d *dice, cfg *setup) (t timeline) {
	servers := cfg.randomTarget(d)
	t.add(script.Fill{Servers: servers})
	until := cfg.faultDuration(d)
	if d.oneIn(3) {
		t.addAt(until, script.Crash{Servers: servers})
		t.addAt(until+cfg.faultDuration(d), script.Restart{Servers: all})
	}
	t.addAt(until, script.Free{Servers: all})
	return t
}

// clockFault makes some clocks run too fast or too slow for a while.
func clockFault(d *dice, cfg *setup) (t timeline) {
	maxPercent := 30
	if cfg.readsByLease() {
		maxPercent = 4 // leases allow clock rates to differ by 10 %
	}
	drift := netsim.Drift(1+d.below(maxPercent)) * netsim.Drift(netsim.Percent(1))
	if d.oneIn(2) {
		drift = -drift
	}
	t.add(script.Clock{Servers: cfg.randomTarget(d), Drift: drift})
	t.addAt(4*cfg.faultDuration(d), script.Clock{Servers: all})
	return t
}

// burstFault makes several clients write to one key at once.
func burstFault(d *dice, cfg *setup) (t timeline) {
	if cfg.Clients > 0 {
		t.add(script.Fire{N: 1 + d.below(cfg.Clients), Key: "x"})
	}
	return t
}

func lossFault(d *dice, cfg *setup) (t timeline) {
	t.add(script.Loss{Ratio: netsim.Percent(5 + d.below(50))})
	t.addAt(cfg.faultDuration(d), script.Loss{})
	return t
}

// transferFault requests a leadership transfer to a random server.
func transferFault(d *dice, cfg *setup) (t timeline) {
	if cfg.Servers > 1 {
		t.add(script.Transfer{To: cfg.randomServer(d)})
	}
	return t
}
