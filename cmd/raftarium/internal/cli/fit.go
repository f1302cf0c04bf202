package cli

import (
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// offers reports whether the program supports a header line of scenarios. The program of an
// exercise has no seeded bugs, and a student's code may have no rules.
func (p *Program) offers(header string) bool {
	switch header {
	case "bug":
		return len(p.Code.Bugs) > 0
	case "without":
		return len(p.Code.RuleNames()) > 0
	}
	return true
}

// builtInNames returns the kinds of built-in scenarios, as part of a list in the help.
func builtInNames(p *Program) string {
	names := ""
	if p.offers("without") {
		names += "a name from 'raftarium scenarios', "
	}
	if p.offers("bug") {
		names += "bug:NAME, "
	}
	return names
}

// example returns a further line for the examples of a command, or "" if the program lacks the
// header line that it needs.
func (p *Program) example(header, line string) string {
	if !p.offers(header) {
		return ""
	}
	return "\n  " + line
}

// fit adapts the help of a command and its subcommands to the program. It inserts the program's
// name, replaces a built-in scenario with a file, and drops examples that cannot run.
func fit(cmd *cobra.Command, p *Program) {
	var lines []string
	for line := range strings.Lines(cmd.Example) {
		draws := strings.Contains(line, " --picture ") || strings.Contains(line, " --sheet ")
		if draws && p.Name != "" && p.Pictures.Picture == nil {
			continue
		}
		if rest, ok := strings.CutPrefix(line, "  raftarium"); ok {
			line = "  " + p.name() + rest
		}
		if p.Name != "" { // this scenario tells its story only with our Raft
			line = strings.ReplaceAll(line, " figure-8 ", " my-file.txt ")
		}
		lines = append(lines, strings.TrimRight(line, "\n"))
	}
	cmd.Example = strings.Join(lines, "\n")
	cmd.Long = strings.ReplaceAll(cmd.Long, "'raftarium ", "'"+p.name()+" ")
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		f.Usage = strings.ReplaceAll(f.Usage, "'raftarium ", "'"+p.name()+" ")
	})
	for _, c := range cmd.Commands() {
		fit(c, p)
	}
}
