package hunt

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// slowLinksEvery selects the runs with a bandwidth, as lastingEvery does.
const slowLinksEvery = 37

// drawsSlowLinks reports whether a run has a bandwidth. It needs code that expects one, and a
// server that can be down.
func drawsSlowLinks(o *Options, seed uint64) bool {
	selected := seed%slowLinksEvery == 0 && seed%lastingEvery != 0
	supported := o.supports(raft.NeedsBandwidth) && o.supports(raft.NeedsSnapshots)
	return selected && supported && o.usesKind(bandwidthKind) && o.Servers >= 3
}

// slowLinks draws a run in which servers return far behind, and need a snapshot of many chunks. A
// chunk occupies its link for longer than a heartbeat interval.
func (s *schedule) slowLinks() {
	cfg := &s.cfg
	cfg.Timing = raft.Timing{Heartbeat: 10 * time.Millisecond, ElectionMin: 250 * time.Millisecond, ElectionMax: 500 * time.Millisecond}
	cfg.Latency = netsim.Range{Min: time.Millisecond, Max: pick(s.dice, time.Millisecond, 3*time.Millisecond)}
	cfg.Disk = min(cfg.Disk, time.Millisecond)
	cfg.Reorder = min(cfg.Reorder, netsim.Percent(2))
	cfg.Uncommitted = 0
	cfg.Sessions = 0
	cfg.Workload = script.Appends // with many keys, the store grows fast
	cfg.Keys = script.MaxKeys
	cfg.Snapshot = pick(s.dice, 1000, 2000) // four chunks
	cfg.Bandwidth = netsim.Bandwidth(cfg.Snapshot * (40 + s.below(30)))
	s.end = s.between(4*time.Second, 8*time.Second)
	cfg.For = max(cfg.For, 30*time.Second) // a queue takes a while to exceed the bound

	minority := s.shuffledServers()[:1+s.below(cfg.Servers-raft.Quorum(cfg.Servers))]
	s.addAtAnyTime(0, script.Crash{Servers: sortedTarget(minority...)})
	s.addAtAnyTime(s.end, script.Restart{Servers: sortedTarget(minority...)})

	// Something else may happen while the snapshot is on its way.
	during := s.end + s.between(0, time.Second)
	switch s.below(4) {
	case 0:
		s.addAtAnyTime(during, script.Load{Workload: script.NoWorkload})
	case 1: // another leader must send its own snapshot
		s.addAtAnyTime(during, script.Crash{Servers: currentLeader})
	case 2: // the chunks in the queue are lost
		s.addAtAnyTime(during, script.Isolate{Servers: sortedTarget(minority[0])})
		s.addAtAnyTime(during+s.between(0, time.Second), script.Heal{})
	}
}
