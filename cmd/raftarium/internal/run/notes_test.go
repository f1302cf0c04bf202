package run

import (
	"regexp"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/format/link"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/script"
)

func TestALinkHasTheNotesOnlyIfTheFlagsKeepTheRun(t *testing.T) {
	for seed, wantsNotes := range map[string]bool{"30": true, "31": false} {
		_, stdout, _ := clitest.Execute(t.Context(), clitest.Program(), "", false, "run", "election-restriction", "--seed", seed)
		fragment := regexp.MustCompile(`http:\S+#(\S+)`).FindStringSubmatch(stdout)
		if fragment == nil {
			t.Fatalf("with seed %s, the output has no link, want one to the violation:\n%s", seed, stdout)
		}
		start, err := link.Parse(fragment[1])
		if err != nil {
			t.Fatalf("parsing the link for seed %s: %v", seed, err)
		}
		expect.Equal(t, "the link for seed "+seed+" has notes", strings.Contains(start.Scenario, " note "), wantsNotes)
	}
}

func TestEveryScenarioCanBeLinkedWithoutItsNotes(t *testing.T) {
	commentary := regexp.MustCompile(`(?m)^at .* (note|ask|press|goal) `)
	for _, file := range scenarios.All() {
		sc, err := script.Parse(strings.NewReader(file.Text), file.Name)
		if err != nil {
			t.Fatalf("parsing %s: %v", file.Name, err)
		}
		var text strings.Builder
		if _, err := sc.WithoutNotes().WriteTo(&text); err != nil {
			t.Errorf("writing %s without its notes: %v", file.Name, err)
		}
		if _, err := script.Parse(strings.NewReader(text.String()), file.Name); err != nil {
			t.Errorf("reading %s back without its notes: %v", file.Name, err)
		}
		expect.Equal(t, "the commentary left in "+file.Name, commentary.FindString(text.String()), "")
	}
}
