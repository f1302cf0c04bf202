package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
)

const singleDashAnnotation = "single-dash"

// AcceptSingleDash lets cmd accept long flags with a single hyphen, as go test does. cmd must have no shorthand flags
// other than -h.
func AcceptSingleDash(cmd *cobra.Command) { annotate(cmd, singleDashAnnotation, "true") }

// withDoubleDashes rewrites flags such as -run to --run, if args starts with a command marked by AcceptSingleDash.
func withDoubleDashes(root *cobra.Command, args []string) []string {
	commands := root.Commands()
	named := slices.IndexFunc(commands, func(c *cobra.Command) bool { return c.Name() == First(args) })
	if named < 0 || commands[named].Annotations[singleDashAnnotation] == "" {
		return args
	}

	args = slices.Clone(args)
	for i := 1; i < len(args) && args[i] != "--"; i++ {
		name, _, hasValue := strings.Cut(strings.TrimLeft(args[i], "-"), "=")
		if !strings.HasPrefix(args[i], "-") || len(name) < 2 {
			continue
		}
		if !strings.HasPrefix(args[i], "--") {
			args[i] = "-" + args[i]
		}
		if flag := commands[named].Flags().Lookup(name); flag != nil && flag.NoOptDefVal == "" && !hasValue {
			i++ // skip the value, which may start with a hyphen
		}
	}
	return args
}
