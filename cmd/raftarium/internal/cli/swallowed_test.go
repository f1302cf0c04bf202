package cli

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/host/outfile"
	"raftarium/internal/testutil/expect"
)

func TestAnOutputNamedLikeAFlagGetsAWarning(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, flag := range []string{"--trace", "--history"} {
		for name, warns := range map[string]bool{"--json": true, "--seed=2": true, "-h": true, "json": false, "./--json": false, "--mine": false} {
			r := invoke(t, "", "run", "--for", "10ms", flag, name)

			r.wantStatus(StatusOK)
			warning := fmt.Sprintf("warning: %s took %q as its file name", flag, name)
			expect.Equal(t, fmt.Sprintf("%s %s: the notes %q have a warning", flag, name, r.stderr), strings.Contains(r.stderr, warning), warns)
			expect.Equal(t, fmt.Sprintf("%s %s: the file is written", flag, name), outfile.HasContents(name), true)
		}
	}
}
