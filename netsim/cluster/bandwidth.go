package cluster

import (
	"time"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file supports bandwidth-limited links between servers, on which a message's size is its encoded length. See also
// World.sendLimited and World.receiveLimited.

// batchLimitOf returns the size limit for one append, or 0 for the default. On a slow link, the limit is what can be
// sent in half a heartbeat interval, so that appends don't starve heartbeats.
func batchLimitOf(cfg *script.Config) int {
	batch := raft.DefaultLimits.Batch
	needed := cfg.Bandwidth.Time(batch)
	allowed := cfg.Timing.Heartbeat / 2
	if needed <= allowed {
		return 0
	}
	return max(int(time.Duration(batch)*allowed/needed), 1)
}

// carriesData reports whether m contains entries or a snapshot chunk.
func carriesData(m raft.Message) bool {
	if a, ok := m.(*raft.AppendEntries); ok {
		return len(a.Entries) > 0
	}
	return m.Kind() == raft.KindInstallSnapshot
}
