package listing

import (
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/cmd/raftarium/internal/cli/tty"
	"raftarium/internal/testutil/expect"
)

func TestSearchPrintsAnswersWithTheirScenarios(t *testing.T) {
	for query, want := range map[string][]string{
		"why an odd number of nodes?": {"Why do clusters have an odd number of servers?\n  An even number", "watch it: raftarium four-servers\n"},
		"paxos":                       {"How does Raft differ from Paxos?\n", "No built-in scenario shows this."},
		"only one server":             {"Can a cluster have only one server?\n", "fails.\n  No built-in scenario shows this."},
		"torn":                        {"A torn write: ", "raftarium torn-write"},
		"banana":                      {"No scenario, question, command or page matches"},
		"":                            {"What is Raft?", "Byzantine"},
		"leader metrics in Grafana":   {"No direct answer. The closest matches are:\n\n", "watch it: "},
	} {
		r := clitest.Invoke(t, "", append([]string{"search"}, strings.Fields(query)...)...)
		r.WantStatus(cli.StatusOK)
		if !strings.HasPrefix(r.Stdout, want[0]) {
			t.Errorf("want stdout to begin with %q\n%v", want[0], r)
		}
		r.WantInStdout(want[1:]...)
	}
}

func TestWrappedAnswersFitATerminalAndKeepTheirWords(t *testing.T) {
	_, results := searchResults("raftarium", "", nil)
	text := strings.Join(results, "\n")
	wrapped := cli.WrapLines(text, cli.HelpColumns)
	for line := range strings.Lines(wrapped) {
		if n := len([]rune(strings.TrimRight(line, "\n"))); n > cli.HelpColumns {
			t.Errorf("the wrapped line %q has %d columns, want at most %d", line, n, cli.HelpColumns)
		}
	}
	expect.DeepEqual(t, "the words after wrapping", strings.Fields(wrapped), strings.Fields(text))
}

func TestTheBestAnswerStaysOnTheScreen(t *testing.T) {
	for _, query := range []string{"what is a term", "leader metrics in Grafana"} {
		heading, results := searchResults("raftarium", query, nil)
		for rows := 16; rows < 40; rows++ {
			text := fitResults(heading, results, tty.Size{Columns: 60, Rows: rows})
			best := cli.WrapLines(heading+results[0], 60)
			if !strings.HasPrefix(text, best) {
				t.Errorf("search %q on %d rows prints\n%s\nwant it to begin with the best answer:\n%s", query, rows, text, best)
			}
			if n := strings.Count(text, "\n"); n >= rows {
				t.Errorf("search %q prints %d lines, want fewer than the terminal's %d rows:\n%s", query, n, rows, text)
			}
		}
	}
}
