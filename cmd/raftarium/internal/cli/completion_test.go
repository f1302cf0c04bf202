package cli

import (
	"slices"
	"strings"
	"testing"

	"raftarium/internal/keywords"
)

func TestHelpCompletionAndErrorsListTheSameValues(t *testing.T) {
	for flag, values := range map[string][]string{
		"--faults": keywords.Faults, "--reads": keywords.Reads, "--workload": keywords.Workloads,
	} {
		_, completed, _ := command(t.Context(), program(), "", false, "__complete", "run", flag, "")
		offered, _, _ := strings.Cut(completed, ":") // a directive for the shell follows
		if got := strings.Fields(offered); !slices.Equal(got, values) {
			t.Errorf("%s: completion offers %v, want %v", flag, got, values)
		}

		_, _, refusal := command(t.Context(), program(), "", false, "run", flag, "zzz")
		usage := newRun(program(), Streams{}).Flag(flag[2:]).Usage
		for _, value := range values {
			if !strings.Contains(refusal, value) || !strings.Contains(usage, value) {
				t.Errorf("%s: got the error %q and the help %q, want %q in both", flag, refusal, usage, value)
			}
			if status, _, stderr := command(t.Context(), program(), "", false, "run", "--for", "10ms", flag, value); status != StatusOK {
				t.Errorf("%s %s: got status %d, want 0: %s", flag, value, status, stderr)
			}
		}
	}
}
