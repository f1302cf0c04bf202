//go:build js || noweb

package web

import (
	"context"
	"errors"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/internal/cli"
)

// Command returns a stub that explains why `web` is unavailable. Under Node.js there's no Go toolchain or port to listen
// on, and test-only programs (tag noweb) link in two thirds of the time without the server.
func Command(cli.Program, cli.Streams) *cobra.Command {
	return &cobra.Command{
		Use: "web", Short: "Not in this build", Hidden: true, DisableFlagParsing: true,
		RunE: func(*cobra.Command, []string) error {
			return errors.New("this build is only for Node.js or for tests, and cannot build or serve the page: " +
				"use `raftarium web` in the native program (go run ./cmd/raftarium web)")
		},
	}
}

// OfferManual returns no manual, because this build can't serve one.
func OfferManual(context.Context, cli.Program) (manual func(page string) (string, error), stop func()) {
	return nil, func() {}
}
