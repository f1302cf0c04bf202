//go:build !js

package travel

import (
	"runtime/debug"

	"raftarium/netsim/cluster"
)

// Memory returns a [Run]'s default cluster.Options.Memory, in bytes. It is at most a quarter of the process's memory
// limit, because views, checkpoints and replays need the rest.
func Memory() int { return int(min(cluster.DefaultMemory, debug.SetMemoryLimit(-1)/4+1)) }
