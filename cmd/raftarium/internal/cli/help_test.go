package cli

import (
	"strings"
	"testing"

	"raftarium/docs/scenarios"
	"raftarium/internal/testutil/expect"
)

func TestHelpExplainsEachBuiltInScenario(t *testing.T) {
	for _, sc := range scenarios.All() {
		for _, args := range [][]string{{"help", sc.Name}, {sc.Name, "--help"}} {
			status, out, stderr := command(t.Context(), program(), "", false, args...)
			if status != StatusOK {
				t.Fatalf("%v ends with status %d, want 0:\n%s", args, status, stderr)
			}

			unwrapped := strings.Join(strings.Fields(out), " ")
			for _, want := range []string{sc.Title, sc.Teaches(), "raftarium " + sc.Name + " open it in a window"} {
				if !strings.Contains(unwrapped, want) {
					t.Errorf("%v prints\n%s\nwant %q in it", args, out, want)
				}
			}
		}
	}
}

func TestHelpRefusesAScenarioAfterACommand(t *testing.T) {
	r := invoke(t, "", "help", "run", "intro")
	r.wantStatus(StatusMisuse)
	expect.Equal(t, "stdout of help run intro", r.stdout, "")
}
