package cli

import (
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// supports reports whether the program supports the given scenario header. Exercise programs have no seeded bugs, and a
// student's code may have no rules.
func (p *Program) supports(header string) bool {
	switch header {
	case "bug":
		return len(p.Code.Bugs) > 0
	case "without":
		return len(p.Code.RuleNames()) > 0
	}
	return true
}

// builtInKinds lists the supported kinds of built-in scenario for the help text, each followed by a comma.
func builtInKinds(p *Program) string {
	names := ""
	if p.supports("without") {
		names += "a name from 'raftarium scenarios', "
	}
	if p.supports("bug") {
		names += "bug:NAME, "
	}
	return names
}

// example formats line for appending to a command's examples, or returns "" if the program doesn't support header.
func (p *Program) example(header, line string) string {
	if !p.supports(header) {
		return ""
	}
	return "\n  " + line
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
			line = "  " + p.name() + rest
		}
		if p.Name != "" { // figure-8 only makes its point with our Raft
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
		adaptHelp(c, p)
	}
}
