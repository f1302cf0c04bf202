package cli

import (
	"slices"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli/tty"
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
		status, out, stderr := command(t.Context(), program(), "", false, append([]string{"search"}, strings.Fields(query)...)...)
		if status != 0 || !strings.HasPrefix(out, want[0]) || !strings.Contains(out, want[len(want)-1]) {
			t.Errorf("%q gives status %d and\n%s%s", query, status, out, stderr)
		}
	}
}

func TestWrappedAnswersFitATerminalAndKeepTheirWords(t *testing.T) {
	_, results := searchResults("raftarium", "", nil)
	text := strings.Join(results, "\n")
	wrapped := wrapLines(text, helpColumns)
	for line := range strings.Lines(wrapped) {
		if len([]rune(strings.TrimRight(line, "\n"))) > helpColumns {
			t.Errorf("this line is too long: %q", line)
		}
	}
	if !slices.Equal(strings.Fields(wrapped), strings.Fields(text)) {
		t.Errorf("the words have changed:\n%s", wrapped)
	}
}

func TestTheBestAnswerStaysOnTheScreen(t *testing.T) {
	for _, query := range []string{"what is a term", "leader metrics in Grafana"} {
		heading, results := searchResults("raftarium", query, nil)
		for rows := 16; rows < 40; rows++ {
			text := fitResults(heading, results, tty.Size{Columns: 60, Rows: rows})
			best := wrapLines(heading+results[0], 60)
			if !strings.HasPrefix(text, best) || strings.Count(text, "\n") >= rows {
				t.Errorf("%q: want the best answer within %d rows, got\n%s", query, rows, text)
			}
		}
	}
}
