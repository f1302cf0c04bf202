//go:build slow

package stored

import (
	"strings"
	"testing"

	"raftarium/internal/format/link"
	"raftarium/internal/testutil/expect"
)

// These tests play stored lessons and puzzles. The texts that they look for are in the samples.

func TestPressLeadsToTheNextStop(t *testing.T) {
	t.Parallel()
	v := open(t, link.Start{Scenario: readSample(t, "format-7/address.txt"), Step: 1}.Encode())
	expect.Equal(t, "the tools are shown at the first stop", v.has("tab/cluster"), false)
	v.pressLabel(`Store "a"`)
	v.awaitText("All three have it.")
	expect.Equal(t, "the time of the next stop", v.State().Time, 1)
	expect.Equal(t, "the tools are shown there", v.has("tab/cluster"), true)
}

func TestLinkedAttemptsWinWithOneMoreMove(t *testing.T) {
	t.Parallel()
	v := open(t, bookmark(t, "format-8/attempt"))
	v.pressLabel("C2 reads", "S1")
	v.awaitText("C1 has paid, and C2 still reads unpaid.")

	v = open(t, fragmentOf(t, "moments/two-votes-attempt"))
	v.playMoves("Time out S3")
	v.awaitText("Two servers lead one term")
}

func TestLinkedWinShowsItsMomentOnRealRaft(t *testing.T) {
	t.Parallel()
	v := open(t, bookmark(t, "format-9/address"))
	v.awaitText("Two servers lead one term.")
	v.await("the button for real Raft", func() bool { return v.Press("task/real") })
	for _, sentence := range []string{"S1 votes again.", "S1 refuses, because S1 has voted."} {
		v.await(sentence, func() bool { return strings.Contains(v.Mirror(1), sentence) })
	}
}

func TestFewestMovesStayHiddenUntilAWin(t *testing.T) {
	t.Parallel()
	showsFewestMoves := func(v *visualizer) bool {
		_, ok := v.find(func(n node) bool { return n.ID == "task/fewest" && strings.Contains(n.Label, "6") })
		return ok
	}
	text := readSample(t, "format-9/hidden.txt")
	step, solution := lastTask(t, text)

	v := open(t, link.Start{Scenario: strings.Replace(text, "# fewest moves: hidden\n", "", 1), Step: step}.Encode())
	expect.Equal(t, "without the comment, the fewest moves are shown", showsFewestMoves(v), true)

	v = open(t, link.Start{Scenario: text, Step: step}.Encode())
	expect.Equal(t, "before the win, the fewest moves are shown", showsFewestMoves(v), false)
	v.playMoves(solution...)
	v.await("the fewest moves", func() bool { return showsFewestMoves(v) })
}

func TestEmbedWaitsAtItsStopOnlyWithPlay0(t *testing.T) {
	t.Parallel()
	fragment := fragmentOf(t, "format-9/paused")
	v := open(t, withoutKeys(fragment, "play"))
	v.awaitText("It is committed.")
	expect.Equal(t, "the time of the next stop, without play=0", v.State().Time, 0.8)

	v = open(t, fragment)
	expect.Equal(t, "the embed plays", v.State().Playing, false)
	expect.Equal(t, "the time at which it waits", v.State().Time, 0.6)
	v.press("stops/next")
	v.awaitText("It is committed.")
	expect.Equal(t, "the time of the next stop", v.State().Time, 0.8)
}

func TestTeachersCasePlaysAsACase(t *testing.T) {
	t.Parallel()
	text := readSample(t, "lessons/own-case.txt")
	v := open(t, link.Start{Scenario: text}.Encode())
	expect.Equal(t, "it opens at its report", v.says("Our team has two captains."), true)
	expect.Equal(t, "the verdict is shown", v.has("verdict"), false)

	v = open(t, link.Start{Scenario: text, Step: 5}.Encode())
	v.press("choice/1")
	expect.Equal(t, "a wrong choice gets its reply", v.says("That was its first vote."), true)
	v.press("choice/3") // in a lesson, the question would be closed by now
	v.awaitText("Which rule does the code lack?")

	v = open(t, link.Start{Scenario: text, Step: 8}.Encode())
	expect.Equal(t, "it ends with what it teaches", v.says("A server has one vote in each term."), true)
}

// Only the manual reads the comment "# view: rows, …", so even an unknown word in it doesn't matter here.
func TestLessonsWithRowsOpenAsUsual(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"2-misspelled", "4-disk"} {
		v := open(t, link.Start{Open: name, Step: 1}.Encode(), course(t, "courses/rows-course/"+name+".txt")...)
		expect.Equal(t, name+" shows a dialog", v.hasDialog(), false)
		expect.Equal(t, "the time of the first stop of "+name, v.State().Time, 0.25)
	}
}
