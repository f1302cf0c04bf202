//go:build !js || !viz

package course

import (
	"errors"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/command/bare"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/exercises/lab"
)

// debugCommand returns the `debug` command. collectPrints uses its hidden flags.
func debugCommand(e *lab.Exercise, code cluster.Code) *cobra.Command {
	var o lab.Once
	var marks bool
	cmd := &cobra.Command{
		Use:   "debug TEST",
		Short: "Run one test with one seed, for use with a debugger",
		Long: `debug runs one test with one seed, in this process and without a time limit, so
that a debugger can stop at your breakpoints. It plays the seed's full run, not
the shortened run that a failure report may show.`,
		Example: fmt.Sprintf("  dlv debug ./tests/exercises/%s -- debug %s --seed 2", e.Name, e.Tests[0].Name),
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 {
				return bare.Misuse(fmt.Errorf("debug needs the name of one test, as in: debug %s", e.Tests[0].Name))
			}
			if err := validateTestNames(e, args); err != nil {
				return bare.Misuse(err)
			}
			if o.Seed == 0 {
				return bare.Misuse(errors.New("--seed: found 0, but seeds start at 1"))
			}
			return nil
		},
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			o.Test = args[0]
			if marks {
				o.Marks = os.Stdout
			}
			if cmd.Flags().Changed("replay-until") {
				if o.Scenario, err = script.Parse(cmd.InOrStdin(), ""); err != nil {
					return err
				}
			}
			if err := e.RunOnce(code, o); err != nil {
				fmt.Fprintf(cmd.OutOrStdout(), "FAIL %s, seed %d: %s\n", o.Test, o.Seed, script.Visible(err.Error()))
				return bare.Status(1)
			}
			_, err = fmt.Fprintf(cmd.OutOrStdout(), "ok   %s, seed %d\n", o.Test, o.Seed)
			return err
		},
	}
	f := cmd.Flags()
	f.Uint64Var(&o.Seed, "seed", 1, "the `seed` of the run")
	f.BoolVar(&marks, "marks", false, "")
	f.DurationVar(&o.Until, "replay-until", 0, "")
	for _, hidden := range []string{"marks", "replay-until"} {
		f.Lookup(hidden).Hidden = true
	}
	return cmd
}
