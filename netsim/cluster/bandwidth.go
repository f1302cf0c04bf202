package cluster

import (
	"time"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Links between servers with a limited bandwidth. The size of a message is that of its encoding.
// World.sendLimited and World.receiveLimited handle their messages.

// batchLimitOf returns the limit of one append, or 0 for the default. On a slow link it is the amount
// that takes half a heartbeat interval, so that appends do not starve heartbeats.
func batchLimitOf(cfg *script.Config) int {
	batch := raft.DefaultLimits.Batch
	needed := cfg.Bandwidth.Time(batch)
	allowed := cfg.Timing.Heartbeat / 2
	if needed <= allowed {
		return 0
	}
	return max(int(time.Duration(batch)*allowed/needed), 1)
}

// carriesData reports whether a message has entries or a part of a snapshot.
func carriesData(m raft.Message) bool {
	if a, ok := m.(*raft.AppendEntries); ok {
		return len(a.Entries) > 0
	}
	return m.Kind() == raft.KindInstallSnapshot
}
