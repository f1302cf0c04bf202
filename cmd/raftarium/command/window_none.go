//go:build (js && !viz) || (!js && headless)

package command

import (
	"context"

	"raftarium/cmd/raftarium/command/bare"
)

// Window returns nil: this variant has no window.
func Window(Program) func(context.Context, bare.Opening) error { return nil }

// Pictures returns the zero value: this variant has no graphics.
func Pictures() bare.Pictures { return bare.Pictures{} }
