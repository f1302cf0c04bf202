//go:build (js && !viz) || (!js && headless)

package command

import (
	"context"

	"raftarium/cmd/raftarium/command/bare"
	"raftarium/cmd/raftarium/internal/cli"
)

// Window returns nil, because this build has no window.
func Window(Program) func(context.Context, bare.Opening) error { return nil }

// Pictures returns the zero value, because this build has no graphics.
func Pictures() cli.Pictures { return cli.Pictures{} }
