package cli

import (
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"
)

// ScenarioArg accepts at most one argument, which must not be empty.
func ScenarioArg(cmd *cobra.Command, args []string) error {
	if len(args) > 1 {
		return Misusef("unexpected argument %q: %s takes only one scenario (%q)", args[1], cmd.CommandPath(), args[0])
	}
	if len(args) == 1 && args[0] == "" {
		return Misusef("found an empty name, but %s takes the name of a scenario, or none", cmd.CommandPath())
	}
	return nil
}

// NoArgs rejects any argument.
func NoArgs(cmd *cobra.Command, args []string) error {
	if len(args) > 0 {
		return Misusef("found %q, but %s takes no arguments", args[0], cmd.CommandPath())
	}
	return nil
}

// First returns the first of args, or "" if there is none.
func First(args []string) string {
	if len(args) == 0 {
		return ""
	}
	return args[0]
}

// ExpandGlobs expands glob patterns such as shard-*.jsonl, because not all shells do. The name of an existing file is
// never expanded.
func ExpandGlobs(names []string) ([]string, error) {
	var out []string
	for _, name := range names {
		if !strings.ContainsAny(name, "*?") {
			out = append(out, name)
			continue
		}
		if _, err := os.Lstat(name); err == nil {
			out = append(out, name)
			continue
		}
		matches, err := filepath.Glob(name)
		if err != nil || len(matches) == 0 {
			return nil, Misusef("found %q, but no file matches it", name)
		}
		out = append(out, matches...)
	}
	return out, nil
}
