package run

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/internal/teach/rulelesson"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/testdata/stale"
)

// runScenarioText calls the run command on a file with the given text.
func runScenarioText(t *testing.T, text string, flags ...string) (status int, output string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "run.txt")
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatalf("writing the scenario: %v", err)
	}
	status, out, diag := clitest.Execute(t.Context(), clitest.Program(), "", false, append([]string{"run", file}, flags...)...)
	return status, out + diag
}

func TestAtAndExplainShowAStaleReadFromItsReturn(t *testing.T) {
	stale.Each(t, clitest.Program().Code, func(t *testing.T, r stale.Run) {
		status, out := runScenarioText(t, r.Text, "--at", (r.First.At - 1).String())
		expect.Equal(t, "the status just before the read returns", status, cli.StatusOK)
		expect.Contains(t, "the state just before the read returns", out, "no violation so far")

		status, out = runScenarioText(t, r.Text, "--at", r.First.At.String())
		expect.Equal(t, "the status when the read returns", status, cli.StatusNotLinear)
		expect.Contains(t, "the state when the read returns", out, "violation of linearizability at")

		_, out = runScenarioText(t, r.Text, "--explain")
		expect.Contains(t, "the narration", out, findings.FormatTime(r.First.At)+"  Violation of linearizability")
	})
}

func TestAtSearchesALongHistoryOrIsUndecided(t *testing.T) {
	const text = "servers 3\nclients 2\nkeys 1\nlatency 100us..1ms\nfor 60s\nat %[1]ds without reads-through-log\nat %[1]ds loss 10%%\n"
	for _, c := range []struct {
		healthySeconds, status int
		want                   string
	}{
		{4, cli.StatusNotLinear, "\nviolation of linearizability"},
		{45, cli.StatusOK, "\nundecided: "},
	} {
		status, out := runScenarioText(t, fmt.Sprintf(text, c.healthySeconds), "--at", fmt.Sprint(c.healthySeconds+5, "s"))
		what := fmt.Sprintf("with stale reads after %d s, the ", c.healthySeconds)
		expect.Equal(t, what+"status", status, c.status)
		expect.Contains(t, what+"state", out, c.want)
	}
}

func TestExactlyOnceSaysWhatWentWrong(t *testing.T) {
	for rule, want := range map[string]string{
		"session-table":            "exactly once  VIOLATED: a write was repeated\n",
		"answer-after-commit":      "exactly once  VIOLATED: a write is missing\n",
		"append-consistency-check": "exactly once  VIOLATED: a write is missing\n",
		"register-through-log":     "is done, and S1 applied it, but the write has no effect in the committed log",
	} {
		text, _ := rulelesson.For(rule)
		_, out := runScenarioText(t, text, "--explain")
		expect.Contains(t, "the output without "+rule, out, want)
	}
}

// markedEvents returns "EVENT RULE" for each different match of pattern, whose two groups are the event and the rule.
func markedEvents(pattern, text string) string {
	var marks []string
	for _, m := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		marks = append(marks, m[1]+" "+m[2])
	}
	return strings.Join(slices.Compact(marks), ", ")
}

func TestTheReportAndBothExplanationsMarkTheLastChance(t *testing.T) {
	for name, want := range map[string]string{
		"bystander":              "51 step-down-on-higher-term",
		"other-server-and-term":  "43 keep-vote-within-term",
		"other-servers-snapshot": "43 sessions-in-snapshot",
		"vote-never-counted":     "26 election-restriction",
		"wiped-disk":             "",
		"wrong-rule":             "26 election-restriction",
	} {
		t.Run(name, func(t *testing.T) {
			file := filepath.Join("testdata", "marks", name+".txt")
			_, out, _ := clitest.Execute(t.Context(), clitest.Program(), "", false, "run", file, "--explain", "--about", "violation:1")
			violations := strings.Split(out, "\nviolation of ")
			if len(violations) < 2 {
				t.Fatalf("want a violation in:\n%s", out)
			}
			expect.Equal(t, "the mark in the chains", markedEvents(`\(event (\d+).*<- without (\S+)`, violations[1]), want)
			expect.Equal(t, "the mark in the explanation", markedEvents(`\(event (\d+)\)\s+With (\S+) on`, out), want)

			_, out, _ = clitest.Execute(t.Context(), clitest.Program(), "", false, "run", file)
			expect.Equal(t, "the mark in the report", markedEvents(`#(\d+) [^#]*\^ (\S+) is off`, out), want)
		})
	}
}

func TestTheReportSaysThatALeaderStaysAfterItsTransfer(t *testing.T) {
	_, out, _ := clitest.Execute(t.Context(), clitest.Program(), "", false, "run", "testdata/marks/bystander.txt")
	expect.Contains(t, "the report", out, "#51  S4 sees term 2 but does not step down")
}
