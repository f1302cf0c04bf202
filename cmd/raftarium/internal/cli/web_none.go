//go:build js || noweb

package cli

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"
)

// addWeb adds a stub that explains why `web` is unavailable. Under Node.js there's no Go toolchain or port to listen
// on, and test-only programs (tag noweb) link in two thirds of the time without the server.
func addWeb(root *cobra.Command, _ Program, _ Streams) {
	root.AddCommand(&cobra.Command{
		Use: "web", Short: "Not in this build", Hidden: true, DisableFlagParsing: true,
		RunE: func(*cobra.Command, []string) error {
			return errors.New("this build is only for Node.js or for tests, and cannot build or serve the page: " +
				"use `raftarium web` in the native program (go run ./cmd/raftarium web)")
		},
	})
}

// courseOpening returns an error, because only a build with the web server can read a course.
func courseOpening(_ context.Context, _ Program, o openOptions, _ Streams) (Opening, error) {
	return Opening{}, fmt.Errorf("%q is a directory, but this build can't open a course: name a file in it", o.scenario)
}

// isCourse takes every folder for a course, because this build can't read one.
func isCourse(name string) bool { return isFolder(name) }

// offerManual returns no manual, because this build can't serve one.
func offerManual(context.Context, Program) (manual func(page string) (string, error), stop func()) {
	return nil, func() {}
}
