//go:build js && !viz

// Command raftarium, in this build, is the command-line program for Node.js. It has no graphics, and it can't grade or
// write handouts because it can't start subprocesses.
package main

import (
	"fmt"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/command"
)

func main() {
	command.Main(command.Program{Code: ourCode()}, stubCommand("lab"), stubCommand("grade"), stubCommand("try"), stubCommand("handout"))
}

// stubCommand returns a command that just refers the user to the native program. Without it, name would be mistaken for
// a scenario.
func stubCommand(name string) *cobra.Command {
	return &cobra.Command{
		Use: name, Short: "Not in the build for Node.js", Hidden: true, DisableFlagParsing: true,
		RunE: func(*cobra.Command, []string) error {
			return fmt.Errorf("this build, for Node.js, starts no other programs: "+
				"`raftarium %[1]s` of the native program does (go run ./cmd/raftarium %[1]s)", name)
		},
	}
}
