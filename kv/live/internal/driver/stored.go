//go:build !js

package driver

import (
	"cmp"

	"raftarium/kv/live/internal/disk"
	"raftarium/raft"
)

// StoredCluster implements live.StoredCluster.
func StoredCluster(folders []string) (addresses map[raft.ID]string) {
	var newest raft.Entry
	for _, folder := range folders {
		c, err := disk.Peek(folder)
		if err != nil || c.Identity == nil || c.Identity.Cluster == "" {
			continue // the server reports the error when it starts
		}
		last, config := logEnd(c)
		if addresses != nil && cmp.Or(cmp.Compare(last.Term, newest.Term), cmp.Compare(last.Index, newest.Index)) <= 0 {
			continue
		}
		newest, addresses = last, map[raft.ID]string{}
		for _, id := range config.Members() {
			addresses[id] = c.Identity.Members[id].Address
		}
	}
	return addresses
}

// logEnd returns the last stored entry and the configuration in effect there.
func logEnd(c *disk.Contents) (last raft.Entry, config raft.Config) {
	config.Voters = c.Identity.Founders
	if s := c.Snapshot; s != nil {
		last, config = raft.Entry{Index: s.Index, Term: s.Term}, s.Config
	}
	for _, last = range c.Log {
		if last.Kind != raft.EntryConfig {
			continue
		}
		if next, err := raft.DecodeConfig(last.Data); err == nil {
			config = next
		}
	}
	return last, config
}
