package cli

import (
	"fmt"
	"testing"

	"raftarium/internal/host/outfile"
	"raftarium/internal/testutil/expect"
)

func TestAnOutputNamedLikeAFlagIsRefused(t *testing.T) {
	for _, flag := range []string{"--trace", "--history"} {
		for name, refused := range map[string]bool{"--json": true, "--seed=2": true, "-h": true, "json": false, "./--json": false, "--mine": false} {
			t.Chdir(t.TempDir())
			r := invoke(t, "", "run", "--for", "10ms", flag, name)

			if refused {
				r.wantStatus(StatusMisuse)
				r.wantInOutput(flag + " needs a file name")
			} else {
				r.wantStatus(StatusOK)
			}
			expect.Equal(t, fmt.Sprintf("%s %s: the file is written", flag, name), outfile.HasContents(name), !refused)
		}
	}
}
