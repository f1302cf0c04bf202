//go:build !js

package main

import (
	"io"
	"testing"

	"github.com/spf13/cobra"

	"raftarium"
	"raftarium/cmd/raftarium/command"
	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/root"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/released"
)

func TestReleasedCommandsAndFlagsStay(t *testing.T) {
	// Only a running command can reach the root, so add one that does the comparison.
	probe := &cobra.Command{Use: "probe", Run: func(cmd *cobra.Command, _ []string) {
		root := cmd.Root()
		root.RemoveCommand(cmd)
		root.InitDefaultVersionFlag()
		released.CheckCommands(t, "raftarium", root)
	}}
	program := cli.Program{
		Code:     ourCode(),
		Package:  "./cmd/raftarium",
		Pictures: command.Pictures(),
		Bundle:   cli.Bundle{Source: raftarium.Source, Manual: cli.Manual{Files: manualFiles, Sections: manualSections}},
		More:     append(ownCommands(), probe),
	}
	if status := root.Main(t.Context(), program, []string{"probe"}, cli.Streams{Out: io.Discard, Err: t.Output()}); status != 0 {
		t.Errorf("the command that compares the flags ended with status %d, want 0", status)
	}
}

// released.txtar provokes the other statuses. These three need a student's lab or real servers, and the tests of lab
// and kv compare them only by name.
func TestReleasedStatusesOfLabAndKVStay(t *testing.T) {
	expect.Equal(t, "the released exit status StatusCourseTest", cli.StatusCourseTest, 8)
	expect.Equal(t, "the released exit status StatusMaybe", cli.StatusMaybe, 9)
	expect.Equal(t, "the released exit status StatusMismatch", cli.StatusMismatch, 10)
}
