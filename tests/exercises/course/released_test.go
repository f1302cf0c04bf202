package course

import (
	"testing"

	"github.com/spf13/cobra"

	"raftarium/internal/testutil/released"
	"raftarium/netsim/cluster"
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/lab"
)

func TestReleasedCommandsAndFlagsStay(t *testing.T) {
	e := &lab.Exercise{Number: 2, Name: "02-replication", Tests: []lab.Test{{Name: "any"}}}
	var code cluster.Code

	root := new(cobra.Command)
	root.AddCommand(nextCommand(ladder.Of(e), code), checkCommand(e, code), debugCommand(e, code), startCommand(e))
	released.CheckCommands(t, "exercise", root)

	root = new(cobra.Command)
	root.AddCommand(joinCommand(e))
	released.CheckCommands(t, "finale-setup", root)
}
