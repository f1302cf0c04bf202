//go:build !js

package travel

import (
	"runtime/debug"

	"raftarium/netsim/cluster"
)

// Memory returns the default of cluster.Options.Memory for a [Run], in bytes. It is at most a quarter
// of the memory limit of the process, because views, checkpoints and replays need the rest.
func Memory() int { return int(min(cluster.DefaultMemory, debug.SetMemoryLimit(-1)/4+1)) }
