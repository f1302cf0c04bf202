package cli

import (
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
		return Misusef("there is no flag --%s; use %s", script.Visible(name), suggestion)
	}
	if cmd.Name() == "hunt" && isRandomizedHeader(name) {
		return Misusef("found --%s, but %s chooses that setting randomly for each seed; to set it yourself, use `%s run`", name, cmd.CommandPath(), cmd.Root().CommandPath())
	}
	if near := script.Nearest(name, flagNames(cmd)); near != "" {
		return Misusef("there is no flag --%s; did you mean --%s?", script.Visible(name), near)
	}
	return Misusef("there is no flag --%s", script.Visible(name))
}

// CommandNames lists cmd's visible subcommands.
func CommandNames(cmd *cobra.Command) (names []string) {
	for _, c := range cmd.Commands() {
		if c.IsAvailableCommand() {
			names = append(names, c.Name())
		}
	}
	return names
}

// RejectUnknownNames makes cobra's built-in help and completion commands fail on unknown names. By default they print
// their own help and succeed.
func RejectUnknownNames(root *cobra.Command) {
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
					return UnknownCommand(cmd, args[0])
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
	return "", UnknownCommand(cmd, rest[0])
}

// UnknownCommand returns the error for a word that isn't one of cmd's subcommands.
func UnknownCommand(cmd *cobra.Command, word string) error {
	names := CommandNames(cmd)
	switch near := script.Nearest(word, names); {
	case len(names) == 0:
		return Misusef("found %q, but %s has no commands", word, cmd.CommandPath())
	case near != "":
		return Misusef("found %q, but %s has no such command; did you mean %q?", word, cmd.CommandPath(), near)
	}
	return Misusef("found %q, but %s has no such command; it has %s", word, cmd.CommandPath(), strings.Join(names, ", "))
}
