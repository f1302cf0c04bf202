package cli

import (
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster/script"
)

// typedFlags restores the hyphens of flags that were copied from a chat or a document, which often
// replaces them with dashes.
func typedFlags(args []string) []string {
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

// flagNames lists the flags that a command takes.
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

// meantFlags maps flags of other programs to the equivalent flags here. If the meaning depends on
// the command, the key starts with its name.
var meantFlags = map[string]string{
	"hunt seed":   "`--from N --seeds 1` to try one seed",
	"hunt count":  "`--seeds`, the number of seeds",
	"lab count":   "`--seeds`, the number of runs of each test",
	"lab timeout": "`--time`, the limit of one run",
	"web port":    "`--addr 127.0.0.1:8080`, an address with its port",
	"web host":    "`--addr 127.0.0.1:8080`, an address with its port",
	"web listen":  "`--addr 127.0.0.1:8080`, an address with its port",
	"web dir":     "`--out`, the directory of a static site",
	"timeout":     "`--for`, the length of a run, or `--election`, the timeout of an election",
	"runs":        "`--seeds`, the number of seeds",
	"workers":     "`--jobs`",
	"threads":     "`--jobs`",
	"parallel":    "`--jobs`",
	"output":      "`--out`",
	"verbose":     "`--explain`",
	"log":         "`--trace`, a file for all events",
	"minimize":    "`--minimise`",
	"open":        "`--no-open=false`",
	"browser":     "`--no-open`, which opens none",
	"start":       "`--at`, the time at which a run is opened",
	"time":        "`--at`, the time at which a run is opened",
}

// unknownFlag returns the error for a flag that a command does not have.
func unknownFlag(cmd *cobra.Command, name string) error {
	has := func(flag string) bool {
		return cmd.Flags().Lookup(flag) != nil || cmd.InheritedFlags().Lookup(flag) != nil
	}
	meant := meantFlags[cmd.Name()+" "+name]
	if meant == "" {
		if m := meantFlags[name]; m != "" && has(strings.Trim(strings.Fields(m)[0], "`-,")) {
			meant = m
		}
	}
	if header := script.HeaderMeant(name); meant == "" && has(header) {
		meant = "`--" + header + "`"
	}
	if meant != "" {
		return misusef("there is no flag --%s; use %s", script.Visible(name), meant)
	}
	if cmd.Name() == "hunt" && drawnBySeed(name) {
		return misusef("found --%s, but %s chooses that setting randomly for each seed; `%s run` takes it", name, cmd.CommandPath(), cmd.Root().CommandPath())
	}
	if near := script.Nearest(name, flagNames(cmd)); near != "" {
		return misusef("there is no flag --%s; did you mean --%s?", script.Visible(name), near)
	}
	return misusef("there is no flag --%s", script.Visible(name))
}

// meantCommand returns an error that names the command that the first argument resembles, or nil
// if there is none. A subcommand such as "get" must match exactly, because these names are short.
func meantCommand(root *cobra.Command, args []string) error {
	word := first(args)
	for _, parent := range root.Commands() {
		if !parent.IsAvailableCommand() || !slices.Contains(commandNames(parent), word) {
			continue
		}
		line := parent.CommandPath()
		for _, arg := range args {
			line += " " + Quote(arg)
		}
		return misusef("there is no command %q; did you mean `%s`?", word, script.Visible(line))
	}
	if near := script.Nearest(word, commandNames(root)); near != "" {
		return misusef("there is no command or scenario %q; did you mean `%s`?", word, near)
	}
	return nil
}

// commandNames lists the subcommands that the help of a command shows.
func commandNames(cmd *cobra.Command) (names []string) {
	for _, c := range cmd.Commands() {
		if c.IsAvailableCommand() {
			names = append(names, c.Name())
		}
	}
	return names
}

// strictNames makes the commands help and completion refuse unknown names. They belong to cobra,
// which would print their own help and report success.
func strictNames(root *cobra.Command) {
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	for _, c := range root.Commands() {
		switch c.Name() {
		case "help":
			c.Use = "help [COMMAND | SCENARIO]"
			c.Long = "help explains a command, or a built-in scenario such as intro."
			c.Args = func(_ *cobra.Command, args []string) error {
				_, err := helpOn(root, args)
				return err
			}
			c.RunE = func(cmd *cobra.Command, args []string) error {
				text, err := helpOn(root, args)
				if err == nil {
					_, err = io.WriteString(cmd.OutOrStdout(), text)
				}
				return err
			}
		case "completion":
			c.Args = func(cmd *cobra.Command, args []string) error {
				if len(args) > 0 {
					return noCommand(cmd, args[0])
				}
				return nil
			}
			c.RunE = func(cmd *cobra.Command, _ []string) error { return cmd.Help() }
		}
	}
}

// helpOn returns the help of the command or the built-in scenario that the arguments of `help` name.
func helpOn(root *cobra.Command, args []string) (string, error) {
	cmd, rest, err := root.Find(args)
	if err != nil {
		return "", err
	}
	if len(rest) == 0 {
		return help(cmd), nil
	}
	if sc, ok := scenarios.Find(rest[0]); ok && cmd == root {
		return scenarioHelp(root, sc), nil
	}
	return "", noCommand(cmd, rest[0])
}

// noCommand returns the error for a word that is not a subcommand.
func noCommand(cmd *cobra.Command, word string) error {
	names := commandNames(cmd)
	switch near := script.Nearest(word, names); {
	case len(names) == 0:
		return misusef("found %q, but %s has no commands", word, cmd.CommandPath())
	case near != "":
		return misusef("found %q, but %s has no such command; did you mean %q?", word, cmd.CommandPath(), near)
	}
	return misusef("found %q, but %s has no such command; it has %s", word, cmd.CommandPath(), strings.Join(names, ", "))
}
