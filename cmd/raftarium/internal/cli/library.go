package cli

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"raftarium/internal/teach/scenarios"
)

const scenariosCommand = "scenarios"

func newScenarios(p Program, s Streams) *cobra.Command {
	return &cobra.Command{
		Use:   scenariosCommand + " [TOPIC]",
		Short: "List the lessons and scenarios",
		Long: `scenarios lists the names of the built-in lessons, puzzles and other prepared runs.
Add a topic, or any other words, to see the titles of the ones that match.`,
		Example: `  raftarium scenarios
  raftarium scenarios reads
  raftarium scenarios figure 8`,
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
			var words []string
			for _, topic := range topics(scenarios.Library()) {
				words = append(words, strings.ToLower(topic))
			}
			return words, cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(_ *cobra.Command, args []string) error {
			if len(args) > 0 {
				return writeTitles(s.Out, strings.Join(args, " "))
			}
			return writeTopics(s.Out, &p)
		},
	}
}

// topics returns the library's topics in order of first appearance.
func topics(library []scenarios.Scenario) (list []string) {
	for _, sc := range library {
		if !slices.Contains(list, sc.Topic()) {
			list = append(list, sc.Topic())
		}
	}
	return list
}

// withTopic filters library by topic, ignoring case.
func withTopic(library []scenarios.Scenario, topic string) []scenarios.Scenario {
	return slices.DeleteFunc(slices.Clone(library), func(sc scenarios.Scenario) bool { return !strings.EqualFold(sc.Topic(), topic) })
}

// writeTopics lists the built-in scenarios' names, grouped by topic.
func writeTopics(w io.Writer, p *Program) error {
	library := scenarios.Library()
	var rows [][2]string
	for _, topic := range topics(library) {
		var names, lessons []string
		for _, sc := range withTopic(library, topic) {
			if strings.HasPrefix(sc.Name, "lesson-") {
				lessons = append(lessons, sc.Name)
			} else {
				names = append(names, sc.Name)
			}
		}
		if len(lessons) > 0 {
			names = append(names, lessons[0]+" to "+lessons[len(lessons)-1])
		}
		rows = append(rows, [2]string{topic, strings.Join(names, ", ")})
	}
	_, err := fmt.Fprintf(w, "%s\nOpen one: %s NAME. See their titles: %[2]s %s TOPIC\n", twoColumns(rows), p.name(), scenariosCommand)
	return err
}

// writeTitles lists the scenarios whose topic is query. If there are none, it falls back to a text search.
func writeTitles(w io.Writer, query string) error {
	library := scenarios.Library()
	found := withTopic(library, query)
	if len(found) == 0 {
		found = scenarios.Search(query, library)
	}
	if len(found) == 0 {
		return usageErrorf("no scenario matches %q; the topics are %s", query, strings.ToLower(strings.Join(topics(library), ", ")))
	}
	var rows [][2]string
	for _, sc := range found {
		rows = append(rows, [2]string{sc.Name, sc.Title})
	}
	_, err := io.WriteString(w, twoColumns(rows))
	return err
}

// twoColumns formats rows as an aligned table, wrapping the second column.
func twoColumns(rows [][2]string) string {
	width := 0
	for _, row := range rows {
		width = max(width, len(row[0]))
	}
	var out strings.Builder
	for _, row := range rows {
		out.WriteString(hangingIndent(fmt.Sprintf("%-*s  ", width, row[0]), row[1]))
	}
	return out.String()
}
