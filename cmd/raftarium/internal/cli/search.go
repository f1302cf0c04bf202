package cli

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/internal/cli/tty"
	"raftarium/docs/scenarios"
)

// mostMatches is the number of results that search prints.
const mostMatches = 5

func newSearch(p Program, s Streams) *cobra.Command {
	return &cobra.Command{
		Use:   "search [WORDS...]",
		Short: "Answer a question about Raft",
		Long: `search looks for your words in the frequent questions, the lessons and the
scenarios, and prints up to five answers. Without words, it prints all frequent
questions.`,
		Example: `  raftarium search "why an odd number of nodes?"
  raftarium search lastApplied`,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(_ *cobra.Command, args []string) error {
			query := strings.TrimSpace(strings.Join(args, " "))
			heading, results := searchResults(p.name(), query)
			text := heading + strings.Join(results, "\n")
			if s.Style.Terminal {
				size := tty.SizeOf(s.Out)
				if query == "" {
					size.Rows = 0 // the list of all questions may scroll
				}
				text = fitResults(heading, results, size)
			}
			_, err := io.WriteString(s.Out, text)
			return err
		},
	}
}

// searchResults returns the results for a query, or all questions for "".
func searchResults(program, query string) (heading string, results []string) {
	if query == "" {
		for _, q := range scenarios.Questions() {
			results = append(results, resultText(program, q.Text, q.Answer, q.Scenario))
		}
		return heading, results
	}
	matches := scenarios.NewIndex(scenarios.Library()).Rank(query)
	if len(matches) == 0 {
		return fmt.Sprintf("No scenario or question fits these words. `%s search` lists the questions.\n", program), nil
	}
	if matches[0].Partial {
		heading = "No direct answer. Closest:\n\n"
	}
	for _, m := range matches[:min(len(matches), mostMatches)] {
		if q := m.Question; q != nil {
			results = append(results, resultText(program, q.Text, q.Answer, q.Scenario))
		} else {
			results = append(results, resultText(program, m.Scenario.Title, m.Scenario.Teaches(), m.Scenario.Name))
		}
	}
	return heading, results
}

// resultText formats one result. The answer and the scenario may be "".
func resultText(program, heading, answer, scenario string) string {
	text := heading + "\n"
	if answer != "" {
		text += "  " + answer + "\n"
	}
	if scenario == "" {
		return text + "  This lies outside the simulation, so no scenario shows it.\n"
	}
	return text + "  watch it: " + program + " " + scenario + "\n"
}

// promptRows is the room for the typed command and the next prompt.
const promptRows = 2

// fitResults drops the last results until the text fits a terminal, so that the best one stays
// in view. It never drops that one.
func fitResults(heading string, results []string, size tty.Size) string {
	columns := min(cmp.Or(size.Columns, helpColumns), helpColumns)
	for n := len(results); ; n-- {
		text := wrapLines(heading+strings.Join(results[:n], "\n"), columns)
		fits := size.Rows == 0 || strings.Count(text, "\n")+promptRows <= size.Rows
		if fits || n <= 1 {
			return text
		}
	}
}
