// Package bug implements `raftarium bug`, which lists and shows the seeded bugs, and checks a student's answer.
package bug

import (
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/opening"
	"raftarium/internal/teach/bug"
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
)

// OpenWindow shows a run in the desktop window, and returns when the user closes it.
type OpenWindow func(context.Context, cli.Program, opening.Options, cli.Streams) error

// Command returns the `bug` command.
func Command(p cli.Program, s cli.Streams, openWindow OpenWindow) *cobra.Command {
	var asJSON bool
	cmd := &cobra.Command{
		Use:   "bug",
		Short: "Track down a seeded bug from a user's report",
		Long: `bug lists the seeded bugs. Each one is our Raft and service with one rule secretly
switched off, and is named after a fish. You get a user's complaint and a short
run that shows the bug. To run or open it, write bug:NAME instead of a scenario.

Your answer has three parts: the guarantee that breaks first, the first wrong event,
and the missing rule.

An event is wrong if, with the rule on, a server or client would have acted
differently or reached a different state. Look for the first wrong event among the
causes of the violation, and among the causes of the event that it contradicts. If
none of those is wrong, or the violation is a stall, name the first wrong event in
the whole run. The last chance to avoid the violation counts too, unless it is the
violation's own event.

"run --explain" shows only the main events, and may leave out the wrong one.
"bug show NAME --events" lists them all.`,
		Example: `  raftarium bug
  raftarium bug show perch
  raftarium run bug:perch --explain
  raftarium bug show perch --events
  raftarium bug open perch
  raftarium bug answer perch --property progress --event 123 --rule batching`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) > 0 {
				return unknownBugCommand(p, cmd, args[0])
			}
			return nil
		},
		RunE: func(*cobra.Command, []string) error { return listBugs(p, asJSON, s.Out) },
	}
	cmd.Flags().BoolVar(&asJSON, "json", false, "print a JSON array instead of text")
	list := &cobra.Command{
		Use: "list", Short: "List the bugs and their reports", Args: cli.NoArgs,
		RunE: func(*cobra.Command, []string) error { return listBugs(p, asJSON, s.Out) },
	}
	list.Flags().BoolVar(&asJSON, "json", false, "print a JSON array instead of text")
	cmd.AddCommand(list, newBugShow(p, s), newBugOpen(p, s, openWindow), newBugAnswer(p, s))
	return cmd
}

// unknownBugCommand returns the error for an unknown `bug` subcommand, with a suggestion.
func unknownBugCommand(p cli.Program, cmd *cobra.Command, word string) error {
	if _, ok := p.Code.Bug(word); ok {
		return cli.Misusef("found %q, which is a bug: `%s show %s` prints its report", word, cmd.CommandPath(), word)
	}
	return cli.UnknownCommand(cmd, word)
}

// oneBugArg returns a validator that accepts exactly one argument, a bug's name.
func oneBugArg(p cli.Program) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) != 1 {
			return cli.Misusef("%s takes the name of one bug; `%s` lists them", cmd.CommandPath(), cmd.Parent().CommandPath())
		}
		_, err := opening.FindBug(p, args[0])
		return err
	}
}

func completeBug(p cli.Program) func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
	return func(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
		if len(args) > 0 {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		return p.Code.Known().Bugs, cobra.ShellCompDirectiveNoFileComp
	}
}

// bugJSON describes a bug without giving away the answer.
type bugJSON struct {
	Name     string   `json:"name"`
	Noticed  string   `json:"noticed"`
	Seed     uint64   `json:"seed"`
	Scenario string   `json:"scenario"`
	Commands []string `json:"commands"`
}

func describeBug(p cli.Program, b *cluster.Bug) (*bugJSON, error) {
	sc, err := bug.Scenario(p.Code, b)
	if err != nil {
		return nil, err
	}
	name := p.CommandName()
	j := bugJSON{
		Name: b.Name, Noticed: strings.Join(strings.Fields(b.Noticed), " "), Seed: sc.Config.Seed, Scenario: b.Scenario,
		Commands: []string{
			fmt.Sprintf("%s run bug:%s --explain", name, b.Name),
			fmt.Sprintf("%s bug show %s --events", name, b.Name),
			fmt.Sprintf("%s run bug:%s --trace %s.jsonl", name, b.Name, b.Name),
			fmt.Sprintf("%s bug open %s", name, b.Name),
			fmt.Sprintf("%s web bug:%s", name, b.Name),
			fmt.Sprintf("%s bug answer %s --property ... --event ... --rule ...", name, b.Name),
		},
	}
	return &j, nil
}

func listBugs(p cli.Program, asJSON bool, w io.Writer) error {
	list := make([]*bugJSON, len(p.Code.Bugs))
	for i := range list {
		var err error
		if list[i], err = describeBug(p, &p.Code.Bugs[i]); err != nil {
			return err
		}
	}
	if asJSON {
		return cli.PrintJSON(w, list)
	}
	var b strings.Builder
	for _, j := range list {
		fmt.Fprintf(&b, "%s, seed %d\n%s\n\n", j.Name, j.Seed, wrap(j.Noticed, 4))
	}
	fmt.Fprintf(&b, "%s. `%s bug show NAME` explains how to run one.\n", words.Count(len(list), "bug"), p.CommandName())
	_, err := io.WriteString(w, b.String())
	return err
}

// wrap word-wraps text to 80 columns, indenting each line by indent spaces.
func wrap(text string, indent int) string {
	return strings.Join(words.Reflow(strings.Repeat(" ", indent), text, 80), "\n")
}

func newBugShow(p cli.Program, s cli.Streams) *cobra.Command {
	var asJSON, scenario, events bool
	cmd := &cobra.Command{
		Use:   "show NAME",
		Short: "Print a bug report and the commands to reproduce it",
		Args:  oneBugArg(p), ValidArgsFunction: completeBug(p),
		RunE: func(_ *cobra.Command, args []string) error {
			b, err := opening.FindBug(p, args[0])
			if err != nil {
				return err
			}
			if events && (asJSON || scenario) {
				return cli.Misusef("--events can't be combined with --json or --scenario; `%s run bug:%s --trace FILE` writes the events as JSON", p.CommandName(), b.Name)
			}
			if events {
				return printBugEvents(p, b, s.Out)
			}
			if scenario {
				_, err := io.WriteString(s.Out, b.Scenario)
				return err
			}
			j, err := describeBug(p, b)
			if err != nil {
				return err
			}
			if asJSON {
				return cli.PrintJSON(s.Out, j)
			}
			_, err = fmt.Fprintf(s.Out, "%s, seed %d\n\n%s\n\nUse these commands to investigate the bug and to give your answer:\n\n    %s\n\n--explain may leave out the wrong event, but --events lists every event.\n`%s rules` lists the rules, with the effect of each.\n\nThe scenario:\n\n%s", j.Name, j.Seed,
				wrap(j.Noticed, 0), strings.Join(j.Commands, "\n    "), p.CommandName(), indented(j.Scenario))
			return err
		},
	}
	cmd.Flags().BoolVar(&asJSON, "json", false, "print a JSON object instead of text")
	cmd.Flags().BoolVar(&scenario, "scenario", false, "print only the scenario file")
	cmd.Flags().BoolVar(&events, "events", false, "print every event up to the violation, with its number and its cause")
	return cmd
}

// printBugEvents prints the same lines as a handout's trace.txt.
func printBugEvents(p cli.Program, b *cluster.Bug, w io.Writer) error {
	solved, err := bug.Solve(p.Code, b)
	if err != nil {
		return err
	}
	var text strings.Builder
	for _, event := range solved.Trace() {
		fmt.Fprintln(&text, bug.Line(&event))
	}
	_, err = io.WriteString(w, text.String())
	return err
}

// indented indents every non-empty line.
func indented(text string) string {
	var b strings.Builder
	for line := range strings.Lines(text) {
		if line != "\n" {
			b.WriteString("    ")
		}
		b.WriteString(line)
	}
	return b.String()
}

func newBugOpen(p cli.Program, s cli.Streams, openWindow OpenWindow) *cobra.Command {
	var at string
	cmd := &cobra.Command{
		Use:   "open NAME",
		Short: "Open a bug's scenario in a window",
		Args:  oneBugArg(p), ValidArgsFunction: completeBug(p),
		RunE: func(cmd *cobra.Command, args []string) error {
			return openWindow(cmd.Context(), p, opening.Options{Scenario: opening.BugPrefix + args[0], At: at}, s)
		},
	}
	cmd.Flags().StringVar(&at, "at", "", opening.AtUsage)
	return cmd
}
