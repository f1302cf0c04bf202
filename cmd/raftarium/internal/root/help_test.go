package root

import (
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
)

func TestHelpExplainsEachBuiltInScenario(t *testing.T) {
	for _, sc := range scenarios.All() {
		t.Run(sc.Name, func(t *testing.T) {
			for _, args := range [][]string{{"help", sc.Name}, {sc.Name, "--help"}} {
				status, out, stderr := clitest.Execute(t.Context(), clitest.Program(), "", false, args...)
				if status != cli.StatusOK {
					t.Fatalf("%v ends with status %v, want 0:\n%s", args, clitest.NamedStatus(status), stderr)
				}

				unwrapped := strings.Join(strings.Fields(out), " ")
				for _, want := range []string{sc.Title, sc.Teaches(), "raftarium " + sc.Name + " open it in a window"} {
					if !strings.Contains(unwrapped, want) {
						t.Errorf("%q: want %q in the help, ignoring line breaks, got:\n%s", args, want, out)
					}
				}
			}
		})
	}
}

func TestHelpRefusesAScenarioAfterACommand(t *testing.T) {
	r := clitest.Invoke(t, "", "help", "run", "intro")
	r.WantStatus(cli.StatusMisuse)
	expect.Equal(t, "stdout of help run intro", r.Stdout, "")
}
