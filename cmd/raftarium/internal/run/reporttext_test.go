package run

import (
	"testing"

	"raftarium/cmd/raftarium/internal/cli/clitest"
)

func TestTheVerdictSaysWhyARepeatIsLinearizable(t *testing.T) {
	const plain = "  linearizable  yes\n"
	const explained = "  linearizable  yes, because no client read a value, so none saw the repeat\n"
	const repeat = "servers 3\nworkload none\nfor 3s\nwithout session-table\nat 10ms timeout s1\nat 500ms lose reply\nat 500ms append c1 x a\n"

	for _, c := range []struct{ name, scenario, want string }{
		{"a repeat that nobody reads", repeat, explained},
		{"a Get of another key", repeat + "at 2s get c2 y\n", plain},
		{"a compare-and-swap of another key", repeat + "at 2s cas c2 y a b\n", plain},
		{"a Get that sees the repeat", repeat + "at 2s get c2 x\n", "  linearizable  NO\n"},
		{"no repeat", "workload append\nfor 1s\n", plain},
	} {
		t.Run(c.name, func(t *testing.T) {
			clitest.Invoke(t, c.scenario, "run", "-").WantInStdout(c.want)
		})
	}
}
