package listing

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/internal/teach/scenarios"
)

// ScenariosCommand returns the `scenarios` command.
func ScenariosCommand(p cli.Program, s cli.Streams) *cobra.Command {
	return &cobra.Command{
		Use:   cli.ScenariosCommand + " [TOPIC]",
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
func writeTopics(w io.Writer, p *cli.Program) error {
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
	_, err := fmt.Fprintf(w, "%s\nOpen one: %s NAME. See their titles: %[2]s %s TOPIC\n", cli.TwoColumns(rows), p.CommandName(), cli.ScenariosCommand)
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
		return cli.Misusef("no scenario matches %q; the topics are %s", query, strings.ToLower(strings.Join(topics(library), ", ")))
	}
	var rows [][2]string
	for _, sc := range found {
		rows = append(rows, [2]string{sc.Name, sc.Title})
	}
	_, err := io.WriteString(w, cli.TwoColumns(rows))
	return err
}
