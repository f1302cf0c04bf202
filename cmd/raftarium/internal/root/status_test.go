package root

import (
	"fmt"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
)

func TestAWrappedStatusSetsTheExitStatusSilently(t *testing.T) {
	p := clitest.Program()
	p.More = []*cobra.Command{{Use: "end", RunE: func(*cobra.Command, []string) error { return fmt.Errorf("ended: %w", cli.Status(7)) }}}
	r := clitest.InvokeWith(t.Context(), t, p, "", "end")
	r.WantStatus(7)
	expect.Equal(t, "stderr of a command that returns a wrapped Status(7)", strings.TrimSpace(r.Stderr), "")
}
