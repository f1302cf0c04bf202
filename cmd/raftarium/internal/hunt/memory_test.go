package hunt

import (
	"encoding/json"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

// A hunt does not wait for the runs in progress, because they use the memory.
func TestAHuntStopsBeforeTheMemoryRunsOut(t *testing.T) {
	slow.Test(t, "runs until it reaches a limit")
	status, stdout, stderr := clitest.Execute(clitest.WithGrowingMemory(t), clitest.Program(), "", false, "hunt", "--seeds", "1000000", "--jobs", "2", "--for", "4s", "--json")
	var sum huntSummary
	lines := strings.Split(strings.TrimSpace(stdout), "\n")
	if err := json.Unmarshal([]byte(lines[len(lines)-1]), &sum); err != nil {
		t.Fatalf("decoding the last line %q (stderr: %q): %v", lines[len(lines)-1], stderr, err)
	}
	expect.Equal(t, "the last line is a summary", sum.Summary, true)
	expect.Equal(t, "the summary's tried seeds, one for each line before it", sum.Tried, uint64(len(lines)-1))
	expect.Equal(t, "exit status", clitest.NamedStatus(status), cli.StatusFailed)
	expect.Contains(t, "stderr", stderr, "of 1000000 seeds: the run needs 800 MB")
}
