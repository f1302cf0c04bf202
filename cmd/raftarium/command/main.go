//go:build !js || !viz

package command

import (
	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/command/bare"
)

// Main runs the program with the arguments of the process. more contains additional commands. Main
// ends the process with the command's exit status.
func Main(p Program, more ...*cobra.Command) {
	bare.Main(bare.Program{Code: p.Code, Name: p.Name, Package: p.Package, Window: Window(p), Pictures: Pictures()}, more...)
}
