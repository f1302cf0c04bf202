package cli

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftarium/netsim/cluster/script"
)

// restoreHyphens repairs flags pasted from a chat or document that turned their hyphens into en or em dashes.
func restoreHyphens(args []string) []string {
	args = slices.Clone(args)
	for i, arg := range args {
		dash, n := utf8.DecodeRuneInString(arg)
		if arg == "--" {
			break
		}
		if name := strings.TrimLeft(arg[n:], "-–—"); (dash == '–' || dash == '—') && name != "" && name[0] >= 'a' && name[0] <= 'z' {
			args[i] = "--" + name
			if len(name) == 1 {
				args[i] = "-" + name
			}
		}
	}
	return args
}

// flagNames lists cmd's visible flags, including inherited ones.
func flagNames(cmd *cobra.Command) (names []string) {
	add := func(f *pflag.Flag) {
		if !f.Hidden {
			names = append(names, f.Name)
		}
	}
	cmd.LocalFlags().VisitAll(add)
	cmd.InheritedFlags().VisitAll(add)
	return names
}

// flagSuggestions maps flags familiar from other programs to our equivalents. A key that applies to only one command
// starts with that command's name.
var flagSuggestions = map[string]string{
	"hunt seed":   "`--from N --seeds 1` to try one seed",
	"hunt count":  "`--seeds`, the number of seeds",
	"lab count":   "`--seeds`, the number of runs of each test",
	"lab timeout": "`--time`, the time limit for one run",
	"web port":    "`--addr 127.0.0.1:8080`, an address with its port",
	"web host":    "`--addr 127.0.0.1:8080`, an address with its port",
	"web listen":  "`--addr 127.0.0.1:8080`, an address with its port",
	"web dir":     "`--out`, the directory of a static site",
	"timeout":     "`--for`, the length of a run, or `--election`, the election timeout",
	"runs":        "`--seeds`, the number of seeds",
	"workers":     "`--jobs`",
	"threads":     "`--jobs`",
	"parallel":    "`--jobs`",
	"output":      "`--out`",
	"verbose":     "`--explain`",
	"log":         "`--trace`, a file for all events",
	"minimize":    "`--minimise`",
	"open":        "`--no-open=false`",
	"browser":     "`--no-open`, to print the address without opening a browser",
	"start":       "`--at`, the time at which a run is opened",
	"time":        "`--at`, the time at which a run is opened",
}

// unknownFlag returns the error for an unknown flag, with a suggestion if possible.
func unknownFlag(cmd *cobra.Command, name string) error {
	has := func(flag string) bool { return cmd.Flag(flag) != nil }
	suggestion := flagSuggestions[cmd.Name()+" "+name]
	if suggestion == "" {
		if m := flagSuggestions[name]; m != "" && has(strings.Trim(strings.Fields(m)[0], "`-,")) {
			suggestion = m
		}
	}
	if header := script.HeaderMeant(name); suggestion == "" && has(header) {
		suggestion = "`--" + header + "`"
	}
	if suggestion != "" {
		return usageErrorf("there is no flag --%s; use %s", script.Visible(name), suggestion)
	}
	if cmd.Name() == "hunt" && isRandomizedHeader(name) {
		return usageErrorf("found --%s, but %s chooses that setting randomly for each seed; to set it yourself, use `%s run`", name, cmd.CommandPath(), cmd.Root().CommandPath())
	}
	if near := script.Nearest(name, flagNames(cmd)); near != "" {
		return usageErrorf("there is no flag --%s; did you mean --%s?", script.Visible(name), near)
	}
	return usageErrorf("there is no flag --%s", script.Visible(name))
}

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
	{[]string{"tutorial"}, scenariosCommand, "`%[1]s intro` opens a short introduction to Raft"},
	{[]string{"exercises", "exercise"}, "handout", "`%[1]s handout FOLDER` writes the exercises into a new folder"},
	{[]string{"list", "lessons"}, scenariosCommand, "`%[1]s scenarios` lists the lessons and scenarios"},
}

// answerGuess returns an error that names the right command if word is a common guess, and nil otherwise.
func answerGuess(root *cobra.Command, word string) error {
	for _, g := range guesses {
		if slices.Contains(g.words, strings.ToLower(word)) && slices.Contains(commandNames(root), g.needs) {
			return usageErrorf("there is no command %q; %s", word, fmt.Sprintf(g.advice, root.CommandPath()))
		}
	}
	return nil
}

// suggestCommand returns an error that names the right command if the first argument resembles one, and nil otherwise.
// Nested commands such as "get" must match exactly, because their names are short.
func suggestCommand(root *cobra.Command, args []string) error {
	word := first(args)
	if isFile(word) || isCourse(word) {
		return nil
	}
	if err := answerGuess(root, word); err != nil {
		return err
	}

	for _, parent := range root.Commands() {
		if !parent.IsAvailableCommand() || !slices.Contains(commandNames(parent), word) {
			continue
		}
		line := parent.CommandPath()
		for _, arg := range args {
			line += " " + Quote(arg)
		}
		return usageErrorf("there is no command %q; did you mean `%s`?", word, script.Visible(line))
	}
	if near := script.Nearest(word, commandNames(root)); near != "" {
		return usageErrorf("there is no command or scenario %q; did you mean `%s`?", word, near)
	}
	return nil
}

// commandNames lists cmd's visible subcommands.
func commandNames(cmd *cobra.Command) (names []string) {
	for _, c := range cmd.Commands() {
		if c.IsAvailableCommand() {
			names = append(names, c.Name())
		}
	}
	return names
}

// rejectUnknownNames makes cobra's built-in help and completion commands fail on unknown names. By default they print
// their own help and succeed.
func rejectUnknownNames(root *cobra.Command) {
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	for _, c := range root.Commands() {
		switch c.Name() {
		case "help":
			c.Use = "help [COMMAND | SCENARIO]"
			c.Long = "help explains a command, or a built-in scenario such as intro."
			c.Args = func(_ *cobra.Command, args []string) error {
				_, err := helpFor(root, args)
				return err
			}
			c.RunE = func(cmd *cobra.Command, args []string) error {
				text, err := helpFor(root, args)
				if err == nil {
					_, err = io.WriteString(cmd.OutOrStdout(), text)
				}
				return err
			}
		case "completion":
			c.Args = func(cmd *cobra.Command, args []string) error {
				if len(args) > 0 {
					return unknownCommand(cmd, args[0])
				}
				return nil
			}
			c.RunE = func(cmd *cobra.Command, _ []string) error { return cmd.Help() }
		}
	}
}

// helpFor returns the help for the command or built-in scenario named by args.
func helpFor(root *cobra.Command, args []string) (string, error) {
	cmd, rest, err := root.Find(args)
	if err != nil {
		return "", err
	}
	if len(rest) == 0 {
		return help(cmd), nil
	}
	if sc, ok := findForHelp(rest[0]); ok && cmd == root {
		return scenarioHelp(root, sc), nil
	}
	return "", unknownCommand(cmd, rest[0])
}

// unknownCommand returns the error for a word that isn't one of cmd's subcommands.
func unknownCommand(cmd *cobra.Command, word string) error {
	names := commandNames(cmd)
	switch near := script.Nearest(word, names); {
	case len(names) == 0:
		return usageErrorf("found %q, but %s has no commands", word, cmd.CommandPath())
	case near != "":
		return usageErrorf("found %q, but %s has no such command; did you mean %q?", word, cmd.CommandPath(), near)
	}
	return usageErrorf("found %q, but %s has no such command; it has %s", word, cmd.CommandPath(), strings.Join(names, ", "))
}
