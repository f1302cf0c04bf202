package program

import (
	"testing"

	"github.com/spf13/cobra"

	"raftarium/internal/testutil/released"
	"raftarium/netsim/cluster"
)

func TestReleasedCommandsAndFlagsStay(t *testing.T) {
	root := new(cobra.Command)
	root.AddCommand(commands(cluster.Code{})...)
	released.CheckCommands(t, "finale", root)
}
