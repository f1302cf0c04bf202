package root

import (
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// walkCommands calls do for a command and all its subcommands.
func walkCommands(cmd *cobra.Command, do func(*cobra.Command)) {
	do(cmd)
	for _, c := range cmd.Commands() {
		walkCommands(c, do)
	}
}

// The help names only features of the program. The program of an exercise has no seeded bugs, and a
// student's Raft has no rules to switch off.
func TestHelpNamesOnlyAvailableFeatures(t *testing.T) {
	whole := clitest.Program()
	whole.Code.Bugs = []cluster.Bug{{Name: "perch", Rule: "batching"}}
	bare := clitest.Program()
	bare.Name = "go run ./tests/exercises/01-election"
	bare.Code.Raft.Rules, bare.Code.Server.Rules, bare.Code.Client.Rules = []raft.Rule{}, nil, nil
	named := whole
	named.Name = "go run ./tests/exercises/10-find-the-bug"
	command := regexp.MustCompile("(^|[ '`])raftarium (run|hunt|web|rules|bug|grade|try|handout)\\b")
	for name, p := range map[string]cli.Program{"full program": whole, "exercise without rules or bugs": bare, "renamed full program": named} {
		t.Run(name, func(t *testing.T) {
			root := newRoot(p, cli.Streams{}, "")
			walkCommands(root, func(cmd *cobra.Command) {
				for line := range strings.Lines(cmd.Example) {
					line, _, _ = strings.Cut(strings.TrimSpace(line), " > ")
					rest, ok := strings.CutPrefix(line, p.CommandName())
					if !ok {
						t.Errorf("%s: got the example %q, want it to begin with %q", cmd.CommandPath(), line, p.CommandName())
						continue
					}
					rest, _, _ = strings.Cut(rest, "   ") // remove the description
					args := strings.Fields(strings.ReplaceAll(rest, `"log matching"`, "log-matching"))
					found, args, err := root.Find(args)
					if err != nil {
						t.Errorf("%s: finding the command of the example %q: %v", cmd.CommandPath(), line, err)
					} else if found == root && len(args) > 0 && !strings.HasSuffix(args[0], ".txt") {
						t.Errorf("%s: the example %q begins with %q, want a command or a .txt file", cmd.CommandPath(), line, args[0])
					} else if err := found.ParseFlags(args); err != nil {
						t.Errorf("%s: the example %q has invalid flags: %v", cmd.CommandPath(), line, err)
					}
				}
				for _, word := range []string{"--picture", "--sheet", "lesson-", "puzzle-"} {
					if p.Name == bare.Name && strings.Contains(cmd.Example, word) {
						t.Errorf("%s: an example has %q, which cannot run in an exercise:\n%s", cmd.CommandPath(), word, cmd.Example)
					}
				}
				help := cmd.Long + cmd.Short + cmd.Flags().FlagUsages()
				if p.Name != "" && command.MatchString(help) {
					t.Errorf("%s: the help says %q, want the program to be called %q", cmd.CommandPath(), command.FindString(help), p.Name)
				}
				for word, has := range map[string]bool{"bug:": len(p.Code.Bugs) > 0, "--without": len(p.Code.Rules()) > 0} {
					if !has && strings.Contains(help, word) {
						t.Errorf("%s: the help mentions %q, which the program %q lacks:\n%s", cmd.CommandPath(), word, p.CommandName(), help)
					}
				}
			})
		})
	}
}

// The examples of a program in another module name no file that exists only in raftarium.
func TestAnExercisesExamplesNameNoBuiltInScenario(t *testing.T) {
	p := clitest.Program()
	p.Name = "go run ./tests/exercises/01-election"
	walkCommands(newRoot(p, cli.Streams{}, ""), func(cmd *cobra.Command) {
		if strings.Contains(cmd.Example, "figure8") {
			t.Errorf("%s: want no figure8 in the examples, got:\n%s", cmd.CommandPath(), cmd.Example)
		}
	})
}
