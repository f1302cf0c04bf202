package listing

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/tty"
	"raftarium/internal/format/link"
	"raftarium/internal/teach/scenarios"
)

const maxSearchResults = 5

// SearchCommand returns the `search` command.
func SearchCommand(p cli.Program, s cli.Streams) *cobra.Command {
	return &cobra.Command{
		Use:   "search [WORDS...]",
		Short: "Answer a question about Raft or raftarium",
		Long: `search looks for your words in the common questions, the lessons, the scenarios,
the commands and the manual, and prints up to five answers. With no words, it
lists all the common questions.`,
		Example: `  raftarium search "why an odd number of nodes?"
  raftarium search lastApplied
  raftarium search grade submissions`,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, args []string) error {
			query := strings.TrimSpace(strings.Join(args, " "))
			pages, err := searchPages(p.CommandName(), p.Bundle.Manual, cmd.Root())
			if err != nil {
				return err
			}
			heading, results := searchResults(p.CommandName(), query, pages)
			text := heading + strings.Join(results, "\n")
			if s.Style.Terminal {
				size := tty.SizeOf(s.Out)
				if query == "" {
					size.Rows = 0 // the list of all questions may scroll
				}
				text = fitResults(heading, results, size)
			}
			_, err = io.WriteString(s.Out, text)
			return err
		},
	}
}

// searchPages returns a searchable page for each command, followed by one for each section of the manual.
func searchPages(program string, manual cli.Manual, root *cobra.Command) (pages []scenarios.Page, err error) {
	for _, cmd := range root.Commands() {
		if cmd.IsAvailableCommand() {
			result := fmt.Sprintf("The command %s\n  %s.\n  how to use it: %s %[1]s --help\n", cmd.Name(), cmd.Short, program)
			pages = append(pages, scenarios.Page{Heading: cmd.Name(), Context: cmd.Short, Text: cmd.Long, Result: result})
		}
	}
	if manual.Sections == nil {
		return pages, nil
	}

	sections, err := manual.Sections()
	if err != nil {
		return nil, fmt.Errorf("reading the manual: %w", err)
	}
	for _, s := range sections {
		title := s.Page
		if s.Heading != "" {
			title += ": " + s.Heading
		}
		result := fmt.Sprintf("%s\n  in the manual: %s\n  or while `%s web` runs: %smanual/%s\n", title, s.File, program, link.DefaultPage, s.Address)
		pages = append(pages, scenarios.Page{Heading: cmp.Or(s.Heading, s.Page), Context: s.Page, Text: strings.Join(s.Text, " "), Result: result})
	}
	return pages, nil
}

// searchResults formats the best matches for query, or all the common questions if query is empty.
func searchResults(program, query string, pages []scenarios.Page) (heading string, results []string) {
	if query == "" {
		for _, q := range scenarios.Questions() {
			results = append(results, resultText(program, q.Text, q.Answer, q.Scenario))
		}
		return heading, results
	}

	matches := scenarios.NewIndexWithPages(scenarios.Library(), pages).Rank(query)
	for _, m := range matches[:min(len(matches), maxSearchResults)] {
		switch {
		case m.Page != nil:
			results = append(results, m.Page.Result)
		case m.Question != nil:
			results = append(results, resultText(program, m.Question.Text, m.Question.Answer, m.Question.Scenario))
		default:
			results = append(results, resultText(program, m.Scenario.Title, m.Scenario.Teaches(), m.Scenario.Name))
		}
	}

	if len(matches) == 0 {
		heading = fmt.Sprintf("No scenario, question, command or page matches these words. `%s search` lists the questions.\n", program)
	} else if matches[0].Partial {
		heading = "No direct answer. The closest matches are:\n\n"
	}
	return heading, results
}

// resultText formats one result. answer and scenario may be empty.
func resultText(program, heading, answer, scenario string) string {
	text := heading + "\n"
	if answer != "" {
		text += "  " + answer + "\n"
	}
	if scenario == "" {
		return text + "  No built-in scenario shows this.\n"
	}
	return text + "  watch it: " + program + " " + scenario + "\n"
}

// promptRows reserves space for the typed command and the next prompt.
const promptRows = 2

// fitResults drops results from the end until the text fits on the screen, so that the best match stays in view. It
// always keeps the first result.
func fitResults(heading string, results []string, size tty.Size) string {
	columns := min(cmp.Or(size.Columns, cli.HelpColumns), cli.HelpColumns)
	for n := len(results); ; n-- {
		text := cli.WrapLines(heading+strings.Join(results[:n], "\n"), columns)
		fits := size.Rows == 0 || strings.Count(text, "\n")+promptRows <= size.Rows
		if fits || n <= 1 {
			return text
		}
	}
}
