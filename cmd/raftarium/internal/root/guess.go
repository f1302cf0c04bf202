package root

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/opening"
	"raftarium/netsim/cluster/script"
)

// guess is the answer to words that newcomers try as commands.
type guess struct {
	words  []string
	needs  string // a command that the program must have for the advice to work
	advice string // a format for the program's name
}

var guesses = []guess{
	{[]string{"test", "tests"}, "hunt", "`%[1]s run` checks one run, and `%[1]s hunt` searches many for a failure. In the source folder, `go test ./...` runs the test suite"},
	{[]string{"demo"}, "web", "`%[1]s web` opens the visualizer in your browser"},
	{[]string{"book"}, "web", "run `%[1]s web`, and click \"Read the book\""},
	{[]string{"manual", "docs"}, "web", "run `%[1]s web`, and choose \"Manual\" in the menu"},
	{[]string{"tutorial"}, cli.ScenariosCommand, "`%[1]s intro` opens a short introduction to Raft"},
	{[]string{"exercises", "exercise"}, "handout", "`%[1]s handout FOLDER` writes the exercises into a new folder"},
	{[]string{"list", "lessons"}, cli.ScenariosCommand, "`%[1]s scenarios` lists the lessons and scenarios"},
}

// answerGuess returns an error that names the right command if word is a common guess, and nil otherwise.
func answerGuess(root *cobra.Command, word string) error {
	for _, g := range guesses {
		if slices.Contains(g.words, strings.ToLower(word)) && slices.Contains(cli.CommandNames(root), g.needs) {
			return cli.Misusef("there is no command %q; %s", word, fmt.Sprintf(g.advice, root.CommandPath()))
		}
	}
	return nil
}

// suggestCommand returns an error that names the right command if the first argument resembles one, and nil otherwise.
// Nested commands such as "get" must match exactly, because their names are short.
func suggestCommand(root *cobra.Command, args []string) error {
	word := cli.First(args)
	if opening.IsFile(word) || opening.IsCourse(word) {
		return nil
	}
	if err := answerGuess(root, word); err != nil {
		return err
	}

	for _, parent := range root.Commands() {
		if !parent.IsAvailableCommand() || !slices.Contains(cli.CommandNames(parent), word) {
			continue
		}
		line := parent.CommandPath()
		for _, arg := range args {
			line += " " + cli.Quote(arg)
		}
		return cli.Misusef("there is no command %q; did you mean `%s`?", word, script.Visible(line))
	}
	if near := script.Nearest(word, cli.CommandNames(root)); near != "" {
		return cli.Misusef("there is no command or scenario %q; did you mean `%s`?", word, near)
	}
	return nil
}
