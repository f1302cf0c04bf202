package scenarios

import (
	"os"
	"regexp"
	"strings"
	"testing"

	shipped "raftarium/internal/teach/scenarios"
)

func page(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile("../../../docs/reference/" + name)
	if err != nil {
		t.Fatalf("reading the reference page: %v", err)
	}
	return string(text)
}

// The reference lists all subcommands except help, because tests/internal/docs writes it from the program.
func TestNoScenarioHasTheNameOfASubcommand(t *testing.T) {
	rows := regexp.MustCompile("(?m)^\\| `raftarium ([a-z-]+)").FindAllStringSubmatch(page(t, "commands.md")+"\n| `raftarium help", -1)
	if len(rows) < 10 {
		t.Fatalf("found %d subcommands in docs/reference/commands.md, want at least 10: %q", len(rows), rows)
	}
	for _, row := range rows {
		if _, ok := shipped.Find(row[1]); ok {
			t.Errorf("%s names both a scenario and a subcommand, want another name for the scenario", row[1])
		}
	}
}

func TestTheReferenceLinksEveryScenario(t *testing.T) {
	text := page(t, "scenarios.md")
	for _, s := range shipped.All() {
		if !strings.Contains(text, "(../scenarios/"+s.File()+")") {
			t.Errorf("docs/reference/scenarios.md has no link to ../scenarios/%s", s.File())
		}
	}
}
