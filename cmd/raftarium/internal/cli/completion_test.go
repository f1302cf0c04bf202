package cli

import (
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/script"
)

func TestHelpCompletionAndErrorsListTheSameValues(t *testing.T) {
	for flag, values := range map[string][]string{
		"--faults": script.FaultNames, "--reads": script.ReadsNames, "--workload": script.WorkloadNames,
	} {
		_, completed, _ := command(t.Context(), program(), "", false, "__complete", "run", flag, "")
		offered, _, _ := strings.Cut(completed, ":") // a directive for the shell follows
		if got := strings.Fields(offered); !slices.Equal(got, values) {
			t.Errorf("shell completion for run %s offers %q, want %q", flag, got, values)
		}

		_, _, refusal := command(t.Context(), program(), "", false, "run", flag, "zzz")
		usage := newRun(program(), Streams{}).Flag(flag[2:]).Usage
		for _, value := range values {
			expect.Contains(t, "the error for "+flag+" zzz", refusal, value)
			expect.Contains(t, "the help of "+flag, usage, value)
			invoke(t, "", "run", "--for", "3s", "--clients", "0", flag, value).wantStatus(StatusOK)
		}
	}
}
