// Package root assembles the commands that every raftarium program has, and implements the root command, which opens
// the window. Start at [Main].
package root

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/internal/bug"
	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/history"
	"raftarium/cmd/raftarium/internal/hunt"
	"raftarium/cmd/raftarium/internal/listing"
	"raftarium/cmd/raftarium/internal/opening"
	"raftarium/cmd/raftarium/internal/practice"
	"raftarium/cmd/raftarium/internal/run"
	"raftarium/cmd/raftarium/internal/web"
)

// Main runs the command that args name, and returns its exit status.
func Main(ctx context.Context, p cli.Program, args []string, s cli.Streams) int {
	return cli.Execute(ctx, newRoot(p, s, cli.First(args)), args, s)
}

// newRoot returns the root command. If firstArg is "run", it adds only that subcommand, because building them all takes
// longer than starting a run, and makes WebAssembly engines compile code that is never used again.
func newRoot(p cli.Program, s cli.Streams, firstArg string) *cobra.Command {
	var o opening.Options
	root := &cobra.Command{
		Use:               "raftarium [SCENARIO]",
		Short:             "An aquarium for Raft: break a cluster and watch every log",
		Long:              p.CommandName() + " [SCENARIO] [--at TIME] opens a simulated Raft cluster in a window.",
		SilenceErrors:     true,
		SilenceUsage:      true,
		Args:              rootArgs,
		ValidArgsFunction: opening.CompleteScenario,
		RunE: func(cmd *cobra.Command, args []string) error {
			o.Scenario = cli.First(args)
			err := openWindow(cmd.Context(), p, o, s)
			if errors.Is(err, fs.ErrNotExist) {
				return cmp.Or(suggestCommand(cmd, args), err)
			}
			if errors.Is(err, opening.ErrNoScenarioFiles) { // the user may have meant a command, as in `raftarium tests`
				return errors.Join(suggestCommand(cmd, args), err)
			}
			return err
		},
	}
	root.Flags().StringVar(&o.At, "at", "", opening.AtUsage)
	root.SetVersionTemplate("{{.Version}}\n")
	if firstArg == "run" {
		root.CompletionOptions.DisableDefaultCmd = true
		root.AddCommand(run.Command(p, s))
	} else {
		root.Version = version()
		addSubcommands(root, p, s)
		cli.RejectUnknownNames(root)
	}
	cli.Prepare(root, &p)
	return root
}

// addSubcommands adds every command that p supports.
func addSubcommands(root *cobra.Command, p cli.Program, s cli.Streams) {
	root.AddCommand(run.Command(p, s), hunt.Command(p, s), history.Command(p, s))
	if p.Supports("without") {
		root.AddCommand(listing.RulesCommand(p, s), practice.Command(p, s), listing.SearchCommand(p, s))
		if !opening.IsFile(cli.ScenariosCommand) { // a file named "scenarios" takes precedence
			root.AddCommand(listing.ScenariosCommand(p, s))
		}
	}
	if p.Supports("bug") {
		root.AddCommand(bug.Command(p, s, openWindow))
	}
	root.AddCommand(web.Command(p, s))
	root.AddCommand(newVersion(s))
	root.AddCommand(p.More...)
}

func openWindow(ctx context.Context, p cli.Program, o opening.Options, s cli.Streams) error {
	run, err := opening.ForWindow(ctx, p, o, s)
	if err != nil {
		return err
	}
	if p.Window == nil {
		return fmt.Errorf("this build has no window: use `%[1]s run`, or `%[1]s web` in a native build", p.CommandName())
	}
	cli.GuardMemory(ctx) // sets the memory limit that runs in the window obey

	manual, stopManual := web.OfferManual(ctx, p)
	defer stopManual()
	run.Desktop.Manual = manual
	return p.Window(ctx, run)
}

// rootArgs accepts at most one scenario. If there are several arguments, it checks for a mistyped command.
func rootArgs(root *cobra.Command, args []string) error {
	err := cli.ScenarioArg(root, args)
	if err == nil || opening.IsFile(args[0]) {
		return err
	}
	return cmp.Or(suggestCommand(root, args), err)
}
