package tests

import (
	"maps"
	"time"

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

// These runs show the absence of the rules for bad disks.
func init() {
	maps.Copy(offences, map[string]offence{
		"reply-while-writing": {by: directed(slowFollower), seeds: 1},
		"yield-when-stalled":  {by: directed(hangingLeader), seeds: 1},
	})
}
