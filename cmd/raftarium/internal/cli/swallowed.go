package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// rejectSwallowedFlags returns an error if a flag that needs a path has taken the next flag instead, as in
// `--trace --json`.
func rejectSwallowedFlags(cmd *cobra.Command) (err error) {
	cmd.Flags().Visit(func(f *pflag.Flag) {
		kind, _ := pflag.UnquoteUsage(f)
		takesPath := slices.Contains([]string{"file", "folder", "directory"}, kind)
		if takesPath && isFlagOf(cmd, f.Value.String()) {
			err = Misusef("--%[1]s needs a %[3]s name, but the flag %[2]s follows it. If that is the %[3]s's name, write ./%[2]s",
				f.Name, f.Value.String(), kind)
		}
	})
	return err
}

// isFlagOf reports whether an argument such as --json, --seed=2 or -h names one of cmd's flags.
func isFlagOf(cmd *cobra.Command, argument string) bool {
	if !strings.HasPrefix(argument, "-") {
		return false
	}
	name, _, _ := strings.Cut(strings.TrimLeft(argument, "-"), "=")
	if len(name) == 1 {
		return cmd.Flags().ShorthandLookup(name) != nil
	}
	return cmd.Flags().Lookup(name) != nil
}
