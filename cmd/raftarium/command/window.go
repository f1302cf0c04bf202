//go:build !js && !headless

package command

import (
	"cmp"
	"context"
	"errors"
	"os"

	"raftarium/cmd/raftarium/command/bare"
	"raftarium/viz/app"
	"raftarium/web"
)

// stateVariable is the environment variable with the name of a file for tests that press the real
// controls. The program writes the state of the run and the nodes of the interface to it,
// continuously.
const stateVariable = "RAFTARIUM_STATE"

// Window returns the function that opens the visualizer of a program. The function returns when the
// window is closed or its context ends. Window returns nil in a build without a window.
func Window(p Program) func(context.Context, bare.Opening) error {
	return func(ctx context.Context, o bare.Opening) error {
		err := app.Run(app.Options{
			Code: p.Code, Scenario: o.Scenario, Name: o.Name, At: o.At, State: os.Getenv(stateVariable),
			Address: o.Address, Done: ctx.Done(),
			Browse: func(address string) error { return web.OpenBrowser(ctx, address) },
		})
		if errors.Is(err, app.ErrNoDisplay) {
			return bare.Elsewhere(err, cmp.Or(p.Name, "raftarium"), o)
		}
		return err
	}
}
