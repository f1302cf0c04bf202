//go:build !js

package serve

import (
	"strings"
	"testing"

	"github.com/spf13/cobra"
)

func TestHelpFitsEightyColumns(t *testing.T) {
	const width, nameColumn = 80, 14 // a list of commands has their names before their summaries
	for commands := []*cobra.Command{Command(), KVCommand(), ReplayCommand()}; len(commands) > 0; commands = commands[1:] {
		cmd := commands[0]
		commands = append(commands, cmd.Commands()...)
		text := strings.Repeat(" ", nameColumn) + cmd.Short + "\n" + cmd.Long + "\n" + cmd.Example
		for line := range strings.SplitSeq(text, "\n") {
			if len(line) > width {
				t.Errorf("help for %q: the line %q has %d columns, want at most %d", cmd.CommandPath(), line, len(line), width)
			}
		}
	}
}
