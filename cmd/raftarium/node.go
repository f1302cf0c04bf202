//go:build js && !viz

// Command raftarium, in this variant, is the command for Node.js, without a picture. It cannot
// grade or write a handout, because it cannot start other programs.
package main

import (
	"fmt"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/command"
)

func main() {
	command.Main(command.Program{Code: ourCode()}, missing("lab"), missing("grade"), missing("try"), missing("handout"))
}

// missing returns a command that only refers to the native program. Without it, its name would be
// read as the name of a scenario.
func missing(name string) *cobra.Command {
	return &cobra.Command{
		Use: name, Short: "Not in the build for Node.js", Hidden: true, DisableFlagParsing: true,
		RunE: func(*cobra.Command, []string) error {
			return fmt.Errorf("this build, for Node.js, starts no other programs: "+
				"`raftarium %[1]s` of the native program does (go run ./cmd/raftarium %[1]s)", name)
		},
	}
}
