package hunt

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// drawBandwidthRun draws a run in which servers come back far behind and need a snapshot with many chunks, each of
// which occupies the link for longer than a heartbeat interval.
func drawBandwidthRun(d *dice, cfg *setup) (t timeline) {
	cfg.Timing = raft.Timing{Heartbeat: 10 * time.Millisecond, ElectionMin: 250 * time.Millisecond, ElectionMax: 500 * time.Millisecond}
	cfg.Latency = netsim.Range{Min: time.Millisecond, Max: pick(d, time.Millisecond, 3*time.Millisecond)}
	cfg.Disk = min(cfg.Disk, time.Millisecond)
	cfg.Reorder = min(cfg.Reorder, netsim.Percent(2))
	cfg.Uncommitted = 0
	cfg.Sessions = 0
	cfg.Workload = script.Appends // with many keys, the store grows fast
	cfg.Keys = script.MaxKeys
	cfg.Snapshot = pick(d, 1000, 2000) // each chunk holds a quarter of this many bytes
	cfg.Bandwidth = netsim.Bandwidth(cfg.Snapshot * (40 + d.below(30)))
	restartAt := d.between(4*time.Second, 8*time.Second)
	cfg.For = max(cfg.For, 30*time.Second) // a queue takes a while to exceed the bound

	minority := cfg.shuffledServers(d)[:1+d.below(cfg.largestMinority())]
	t.addAt(0, script.Crash{Servers: sortedTarget(minority...)})
	t.addAt(restartAt, script.Restart{Servers: sortedTarget(minority...)})

	// Sometimes disturb the cluster while the snapshot is in flight.
	during := restartAt + d.between(0, time.Second)
	switch d.below(4) {
	case 0:
		t.addAt(during, script.Load{Workload: script.NoWorkload})
	case 1: // another leader must send its own snapshot
		t.addAt(during, script.Crash{Servers: currentLeader})
	case 2: // the chunks in the queue are lost
		t.addAt(during, script.Isolate{Servers: sortedTarget(minority[0])})
		t.addAt(during+d.between(0, time.Second), script.Heal{})
	}
	return t
}
