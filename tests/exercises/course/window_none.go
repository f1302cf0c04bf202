//go:build (js && !viz) || (!js && headless)

package course

import (
	"context"

	"raftarium/cmd/raftarium/command/bare"
	"raftarium/netsim/cluster"
	"raftarium/tests/exercises/lab"
)

// window returns nil, because this build can't open a window.
func window(*lab.Exercise, cluster.Code) func(context.Context, bare.Opening) error { return nil }
