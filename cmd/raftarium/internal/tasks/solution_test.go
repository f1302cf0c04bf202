package tasks

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/teach/puzzle/solve"
	"raftarium/internal/testutil/slow"
)

func TestRunPlaysTheSolutionOfATask(t *testing.T) {
	// The file comes from the first release with format 8. Do not change it.
	file, err := os.ReadFile("../../../../netsim/cluster/testdata/format8-turns.txt")
	if err != nil {
		t.Fatalf("reading the sample task: %v", err)
	}
	for _, c := range []struct {
		name, old, new string
		status         int
		want           string
	}{
		{"moves are narrated", "", "", 0, "3 C1 writes at S2: S2 commits entry 1. C1 gets its OK."},
		{"the flaw is explained", "", "", 0, "the puzzle's missing rule matters in move 4\n    without the rule: A leader answers reads alone."},
		{"loose spelling", "Cut off S1, Time out S2", "cut off s1; timeout S2", 0, "wins in 4 moves"},
		{"goal not reached", "reads at S1", "reads at S2", 7, "(line 25): After the last move, the goal still needs `violation linearizability`"},
		{"move not offered", "Time out S2", "Time out S1", 7, "The player can choose: Reconnect S1, Cut off S2"},
		{"move after the win", "reads at S1", "reads at S1, Reconnect S1", 7, "already holds before move 5"},
		{"dead end", "deadend c2 done", "deadend c1 done", 7, "The task reaches a dead end before move 4"},
		{"another goal", "c2 done and violation linearizability", "c1 done and c2 done", 0, "wins in 4 moves"},
		{"win without the flaw", "at 200ms  solution", "at 200ms goal c2 unanswered \"No.\"\nat 200ms solution", 7, "also wins with reads-through-log switched on"},
		{"no goal", "at 200ms  goal", "#", 7, "needs a goal, like"},
		{"rule stays on", "at 200ms  without", "#", 7, "must switch the rule off"},
		{"note too late", "at 200ms  note", "at 300ms note", 7, "`flaw` at 200ms isn't part of any task"},
		{"unknown move", "isolate timeout", "isolate timeot", 2, ":19:24: found \"timeot\", but no standard move has that name; did you mean `move timeout`?"},
		{"unknown client", "get c2 x via leader", "get c3 x via leader", 2, "this run has the clients c1 to c2"},
		{"note as a move", "get c2 x via leader", "note Hello", 2, "a move must be a fault, a repair or an operation"},
		{"turn too long", "turn 300ms", "turn 1h", 2, "like `turn 500ms`"},
	} {
		t.Run(c.name, func(t *testing.T) {
			if !strings.Contains(string(file), c.old) {
				t.Fatalf("setup: format8-turns.txt lacks %q, which this case replaces", c.old)
			}
			wantRun(t, strings.Replace(string(file), c.old, c.new, 1), "", c.status, c.want)
		})
	}
}

// oldLeader returns the task of the format's sample, with pairs of texts replaced.
func oldLeader(t *testing.T, pairs ...string) string {
	t.Helper()
	file, err := os.ReadFile("../../../../netsim/cluster/testdata/format8-turns.txt")
	if err != nil {
		t.Fatalf("reading the sample task: %v", err)
	}
	for i := 0; i < len(pairs); i += 2 {
		if !strings.Contains(string(file), pairs[i]) {
			t.Fatalf("setup: format8-turns.txt lacks %q, which this test replaces", pairs[i])
		}
	}
	return strings.NewReplacer(pairs...).Replace(string(file))
}

// wantRun runs a file, and checks its status and parts of its output.
func wantRun(t *testing.T, file, flags string, status int, parts ...string) {
	t.Helper()
	r := clitest.Invoke(t, file, strings.Fields("run - "+flags)...)
	r.WantStatus(status)
	r.WantInOutput(parts...)
}

const storedMoves = "Cut off S1, Time out S2, C1 writes at S2, C2 reads at S1"

func TestASolutionMayHaveOtherSeparatorsAndQuotes(t *testing.T) {
	moves := strings.Split(storedMoves, ", ")
	ends := []string{"", ".", "。", " // the shortest"}
	for i, separator := range []string{", ", ";", "，", "、", "\t", " -> ", " → ", " | ", " and ", ", then ", ". "} {
		for j, quotes := range [][2]string{{"", ""}, {`"`, `"`}, {"“", "”"}, {"„", "“"}} {
			t.Run(fmt.Sprintf("separator %q, quotes %s%s", separator, quotes[0], quotes[1]), func(t *testing.T) {
				list := quotes[0] + strings.Join(moves, quotes[1]+separator+quotes[0]) + quotes[1]
				wantRun(t, oldLeader(t, storedMoves, list+ends[(i+j)%len(ends)]), "", 0, "wins in 4 moves")
			})
		}
	}
	wantRun(t, oldLeader(t, storedMoves, `"`+storedMoves+`".`), "", 0, "wins in 4 moves")
	wantRun(t, oldLeader(t, "C1 writes", "C1 写入，and 等待."), "", 0, "3 C1 写入，and 等待. at S2")
}

func TestATaskHasOneSolutionBeforeItsNote(t *testing.T) {
	twoLines := oldLeader(t, ", C1 writes at", "\nat 200ms solution C1 writes at")
	wantRun(t, twoLines, "", 7, "(line 26): A task can have only one solution, and line 25 already gives one.")

	const replay = "future 2 from 1 at 200ms\nat 200ms solution Cut off S1\n"
	wantRun(t, oldLeader(t, "at 0s ", "future 1\nat 0s ")+replay, "", 0, "wins in 4 moves")

	noteFirst := oldLeader(t, "at 200ms  note", "#", "at 200ms  without", "at 200ms note Play.\nat 200ms without")
	wantRun(t, noteFirst, "", 7, "(line 17): `flaw` at 200ms isn't part of any task", "Move this note below them.")
}

func TestExplainNarratesTheSolution(t *testing.T) {
	wantRun(t, oldLeader(t), "--explain", 0, "0.500000s  S2 times out early")
	wantRun(t, oldLeader(t), "--explain --json", 0, `"narration": [`)
}

func TestSolveFindsWinsAndFaultsOfATask(t *testing.T) {
	slow.Test(t, "searches through all sequences of up to six moves")
	const line = "\nat 200ms  solution " + storedMoves + "\n"
	noSolution := []string{"at 200ms  solution", "#", "isolate timeout", `"Cut" isolate s1` + "\nat 200ms move \"Elect\" timeout s2"}
	wantRun(t, oldLeader(t), "--solve", 0, "all sequences of up to 4 moves", line, "✓ no sequence wins")
	wantRun(t, oldLeader(t, noSolution...), "", 7, "`run --solve` finds one")
	wantRun(t, oldLeader(t, noSolution...), "--solve", 0, "up to 6 moves", "solution Cut, Elect, C1 writes at S2, C2 reads at S1\n")
	wantRun(t, oldLeader(t, append(noSolution, "goal c2 done", "goal s3 leads")...), "--solve", 7, "no win within 6 moves")

	short := []string{storedMoves, "Cut off S1, Time out S2", "c2 done and violation linearizability", "s2 leads"}
	wantRun(t, oldLeader(t, short...), "--solve", 7, "has 1 move, but the stored solution has 2", "win even without the flaw: Time out S2")
	wantRun(t, oldLeader(t, "deadend c2 done", "deadend s3 leads"), "--solve", 7, line, "win after the dead end", "Time out S3")

	wantRun(t, "servers 3\n", "--solve", 2, "has no turn-based task")
	wantRun(t, oldLeader(t), "--solve --at 1s", 2, "leave out --at")
}

func TestSolveSaysHowDeepItGot(t *testing.T) {
	defer func(limit solve.Work) { solveLimit = limit }(solveLimit)
	solveLimit.Positions = 100
	wantRun(t, oldLeader(t), "--solve", 0, "up to 2 moves, and then stopped: it reached its limit of 100 positions")
	wantRun(t, oldLeader(t), "--solve --json", 0, `"depth": 2`, `"stopped": "it reached`)
}

// "Cut, Wipe" and "Elect, Wipe" reach the same state, but only the second leaves a vote request to resend.
func TestSolveFindsAWinThatNeedsAnOldMessage(t *testing.T) {
	const task = `servers 3
latency 5ms
election 1h..2h
without pre-vote leader-stickiness check-quorum
workload none
at 5ms timeout s1
at 200ms move "Cut" isolate s3
at 200ms move "Wipe" isolate s3
at 200ms move "Wipe" crash s3
at 200ms move "Wipe" wipe s3
at 200ms move "Elect" isolate s3
at 200ms move "Elect" timeout s3
at 200ms move "Return" restart s3
at 200ms move "Return" resend s3 -> s1
at 200ms goal s1 term 2 "Won."
at 200ms solution Elect, Wipe, Return
at 200ms note Play.
`
	wantRun(t, task, "--solve", 0, "a shortest win has 3 moves")
}
