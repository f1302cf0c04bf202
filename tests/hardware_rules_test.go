package tests

import (
	"maps"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
)

var (
	// Each commit needs S2, whose writes outlast the election timeout.
	slowFollower = story{servers: 3, clients: 1, workload: script.Appends, length: 12 * time.Second, steps: `
		at 10ms timeout s1
		at 2s crash s3
		at 2s disk s2 700ms
	`}

	// The disk of S1 hangs, and S1 reaches only S2.
	hangingLeader = story{servers: 3, clients: 1, workload: script.Appends, length: 12 * time.Second, steps: `
		at 10ms timeout s1
		at 1s disk s1 1h
		at 1s cut s1 s3
	`}
)

// slowLink lets S3 return far behind. Each chunk of its snapshot takes four heartbeat intervals.
func slowLink(seed uint64) (script.Config, []script.Step) {
	cfg, steps := directed(story{servers: 3, clients: 5, workload: script.Appends, length: 25 * time.Second,
		election: netsim.Range{Min: 250 * time.Millisecond, Max: 500 * time.Millisecond}, steps: `
		at 0s crash s3
		at 6s load none
		at 7s restart s3
	`})(seed)
	cfg.Keys, cfg.Snapshot, cfg.Bandwidth, cfg.Timing.Heartbeat = script.MaxKeys, 1000, 50_000, 10*time.Millisecond
	return cfg, steps
}

// These runs show the absence of the rules for bad disks and slow links.
func init() {
	maps.Copy(offences, map[string]offence{
		"reply-while-writing":     {by: directed(slowFollower), seeds: 1},
		"repeat-only-lost-chunks": {by: slowLink, seeds: 1},
		"yield-when-stalled":      {by: directed(hangingLeader), seeds: 1},
	})
}
