package cli

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// warnOfSwallowedFlags warns if a flag that needs a path has taken the next flag instead, as in `--trace --json`. That
// isn't an error, because a file can have such a name.
func warnOfSwallowedFlags(cmd *cobra.Command, w io.Writer) {
	cmd.Flags().Visit(func(f *pflag.Flag) {
		kind, _ := pflag.UnquoteUsage(f)
		takesPath := slices.Contains([]string{"file", "folder", "directory"}, kind)
		if takesPath && isFlagOf(cmd, f.Value.String()) {
			fmt.Fprintf(w, "warning: --%[1]s took %[2]q as its %[3]s name. If you meant that as a flag, put a %[3]s name right after --%[1]s\n",
				f.Name, f.Value.String(), kind)
		}
	})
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
