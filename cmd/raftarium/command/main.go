//go:build !js || !viz

package command

import (
	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/command/bare"
)

// Main runs the program with the process's command-line arguments, adding the subcommands in more. It never returns,
// but exits with the command's status.
func Main(p Program, more ...*cobra.Command) {
	bare.Main(bare.Program{Code: p.Code, Name: p.Name, Package: p.Package, Window: Window(p), Pictures: Pictures()}, more...)
}
