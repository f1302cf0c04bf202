package cli

import (
	"os"
	"strings"
	"testing"
)

func TestRunPlaysTheSolutionOfATask(t *testing.T) {
	// The file comes from the first release with format 8. Do not change it.
	file, err := os.ReadFile("../../../../netsim/cluster/testdata/format8-turns.txt")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		old, new string
		status   int
		want     string
	}{
		{"", "", 0, "3 C1 writes at S2: S2 commits entry 1. C1 gets its OK."},
		{"Cut off S1, Time out S2", "cut off s1; timeout S2", 0, "wins in 4 moves"},
		{"reads at S1", "reads at S2", 7, "(line 25): After the last move, the goal needs `violation linearizability`"},
		{"Time out S2", "Time out S1", 7, "The player can choose: Reconnect S1, Cut off S2"},
		{"reads at S1", "reads at S1, Reconnect S1", 7, "holds already before move 5"},
		{"deadend c2 done", "deadend c1 done", 7, "A dead end holds before move 4"},
		{"c2 done and violation linearizability", "c1 done and c2 done", 0, "wins in 4 moves"},
		{"at 200ms  solution", "at 200ms goal c2 unanswered \"No.\"\nat 200ms solution", 7, "also wins with reads-through-log on"},
		{"at 200ms  goal", "#", 7, "needs a goal, like"},
		{"at 200ms  without", "#", 7, "must switch the rule off"},
		{"at 200ms  note", "at 300ms note", 7, "`flaw` at 200ms belongs to no task"},
		{"isolate timeout", "isolate timeot", 2, ":19:24: found \"timeot\", but no standard move has that name; did you mean `move timeout`?"},
		{"get c2 x via leader", "get c3 x via leader", 2, "this run has the clients c1 to c2"},
		{"get c2 x via leader", "note Hello", 2, "a move is a fault, a repair or an operation"},
		{"turn 300ms", "turn 1h", 2, "like `turn 500ms`"},
	} {
		status, out, errs := command(t.Context(), program(), strings.Replace(string(file), c.old, c.new, 1), false, "run", "-")
		if status != c.status || !strings.Contains(out+errs, c.want) {
			t.Errorf("with %q: status %d, want %d and %q in\n%s%s", c.new, status, c.status, c.want, out, errs)
		}
	}
}
