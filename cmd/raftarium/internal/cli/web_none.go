//go:build js || noweb

package cli

import (
	"errors"

	"github.com/spf13/cobra"
)

// addWeb adds a command that only explains its absence. Under Node.js, there is neither a Go
// toolchain nor a port for a server. A program that only runs tests (tag noweb) links in two thirds
// of the time without a server.
func addWeb(root *cobra.Command, _ Program, _ Streams) {
	root.AddCommand(&cobra.Command{
		Use: "web", Short: "Not in this build", Hidden: true, DisableFlagParsing: true,
		RunE: func(*cobra.Command, []string) error {
			return errors.New("this build, for Node.js or for tests only, does not build or serve the page: " +
				"`raftarium web` of the native program does (go run ./cmd/raftarium web)")
		},
	})
}
