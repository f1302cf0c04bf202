package root

import (
	"fmt"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/host/outfile"
	"raftarium/internal/testutil/expect"
)

func TestAnOutputNamedLikeAFlagIsRefused(t *testing.T) {
	for _, flag := range []string{"--trace", "--history"} {
		for name, refused := range map[string]bool{"--json": true, "--seed=2": true, "-h": true, "json": false, "./--json": false, "--mine": false} {
			t.Chdir(t.TempDir())
			r := clitest.Invoke(t, "", "run", "--for", "10ms", flag, name)

			if refused {
				r.WantStatus(cli.StatusMisuse)
				r.WantInOutput(flag + " needs a file name")
			} else {
				r.WantStatus(cli.StatusOK)
			}
			expect.Equal(t, fmt.Sprintf("%s %s: the file is written", flag, name), outfile.HasContents(name), !refused)
		}
	}
}
