package cli

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"raftarium/docs/scenarios"
)

// mostMatches is the number of results that search prints.
const mostMatches = 5

func newSearch(p Program, s Streams) *cobra.Command {
	return &cobra.Command{
		Use:   "search [WORDS...]",
		Short: "Answer a question about Raft",
		Long: `search ranks the lessons, the scenarios and some frequent questions by your
words, and prints the best five. Without words, it prints all these questions.`,
		Example: `  raftarium search "why an odd number of nodes?"
  raftarium search lastApplied`,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(_ *cobra.Command, args []string) error {
			text := searchText(p.name(), strings.TrimSpace(strings.Join(args, " ")))
			if s.Style.Terminal {
				text = wrapLines(text)
			}
			_, err := io.WriteString(s.Out, text)
			return err
		},
	}
}

// searchText returns the results for a query, or all questions for "".
func searchText(program, query string) string {
	var results []string
	if query == "" {
		for _, q := range scenarios.Questions() {
			results = append(results, resultText(program, q.Text, q.Answer, q.Scenario))
		}
		return strings.Join(results, "\n")
	}
	matches := scenarios.NewIndex(scenarios.Library()).Rank(query)
	if len(matches) == 0 {
		return fmt.Sprintf("No scenario or question fits these words. `%s search` lists the questions.\n", program)
	}
	if matches[0].Partial {
		results = append(results, "No direct answer. Closest:\n")
	}
	for _, m := range matches[:min(len(matches), mostMatches)] {
		if q := m.Question; q != nil {
			results = append(results, resultText(program, q.Text, q.Answer, q.Scenario))
		} else {
			results = append(results, resultText(program, m.Scenario.Title, m.Scenario.Teaches(), m.Scenario.Name))
		}
	}
	return strings.Join(results, "\n")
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

// wrapLines wraps each line of a text, and keeps its indentation.
func wrapLines(text string) string {
	var out strings.Builder
	for line := range strings.Lines(text) {
		words := strings.TrimLeft(line, " ")
		out.WriteString(hanging(line[:len(line)-len(words)], words))
	}
	return out.String()
}
