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

// bugNote returns the sentence about seeded bugs for the help, or "" if the program has none.
func bugNote(p *Program) string {
	if !p.offers("bug") {
		return ""
	}
	return ", and\n\"bug:NAME\" selects a seeded bug"
}

// fit adapts the help of a command and its subcommands to the program. It inserts the program's
// name, and removes the examples of missing features.
func fit(cmd *cobra.Command, p *Program) {
	var lines []string
	for line := range strings.Lines(cmd.Example) {
		if strings.Contains(line, "raftarium bug") && !p.offers("bug") ||
			(strings.Contains(line, "raftarium rules") || strings.Contains(line, "--without")) && !p.offers("without") {
			continue
		}
		if rest, ok := strings.CutPrefix(line, "  raftarium"); ok {
			line = "  " + p.name() + rest
		}
		if p.Name != "" { // another module may lack these files
			line = strings.ReplaceAll(line, "figure8.txt", "my-file.txt")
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
