package cli

import (
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// BuiltInKinds lists the supported kinds of built-in scenario for the help text, each followed by a comma.
func BuiltInKinds(p *Program) string {
	names := ""
	if p.Supports("without") {
		names += "a name from 'raftarium scenarios', "
	}
	if p.Supports("bug") {
		names += "bug:NAME, "
	}
	return names
}

// adaptHelp rewrites the help of cmd and its subcommands to suit p. It substitutes the program's name, replaces a
// built-in scenario with a file name, and drops examples that wouldn't work.
func adaptHelp(cmd *cobra.Command, p *Program) {
	var lines []string
	for line := range strings.Lines(cmd.Example) {
		draws := strings.Contains(line, " --picture ") || strings.Contains(line, " --sheet ")
		if draws && p.Name != "" && p.Pictures.Picture == nil {
			continue
		}
		if rest, ok := strings.CutPrefix(line, "  raftarium"); ok {
			line = "  " + p.CommandName() + rest
		}
		if p.Name != "" { // figure-8 only makes its point with our Raft
			line = strings.ReplaceAll(line, " figure-8 ", " my-file.txt ")
		}
		lines = append(lines, strings.TrimRight(line, "\n"))
	}
	cmd.Example = strings.Join(lines, "\n")
	cmd.Long = strings.ReplaceAll(cmd.Long, "'raftarium ", "'"+p.CommandName()+" ")
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		f.Usage = strings.ReplaceAll(f.Usage, "'raftarium ", "'"+p.CommandName()+" ")
	})
	for _, c := range cmd.Commands() {
		adaptHelp(c, p)
	}
}
