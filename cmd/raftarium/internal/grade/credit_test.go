package grade

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

func TestOneSlipKeepsTheCreditOfOtherStepsInAllOutputs(t *testing.T) {
	slow.Test(t, "builds a program")
	const exercise = "03-persistence"
	const waits = "out.Sends[i].After = n.saves"
	slip := replace(t, "persistence.go", waits, "if out.Sends[i].Msg.Kind() != raft.KindRequestVoteReply {"+waits+"}")
	all := grade(t, Options{Exercises: []string{exercise}, Feedback: true, Dirs: []string{submit(t, "ann", map[string]int{exercise: 3}, slip)}})

	credit := all[0].Exercises[0].credit
	if credit.PassedSteps < 3 {
		t.Fatalf("a Raft that only grants votes before saving them passes %d steps, want at least 3", credit.PassedSteps)
	}
	expect.Equal(t, fmt.Sprintf("points for %d passed steps", credit.PassedSteps), all[0].Points, 2*32*credit.PassedSteps/18)
	page := readable(pageOf(t, &all[0]))
	var text strings.Builder
	WriteText(&text, all)
	outputs := []string{page, text.String()}
	for i, write := range []func(io.Writer, []Submission) error{WriteGradescope, new(commandOptions).writeHTML} {
		var out strings.Builder
		if err := write(&out, all); err != nil {
			t.Fatalf("writing the %s report: %v", []string{"Gradescope", "HTML"}[i], err)
		}
		outputs = append(outputs, out.String())
	}
	for i, name := range []string{"the feedback page", "the text report", "Gradescope's results", "the HTML report"} {
		expect.Contains(t, name, outputs[i], credit.String())
	}

	sections := strings.Split(page, "<section")
	if len(sections) < 3 {
		t.Fatalf("the feedback page has %d sections, want at least 2:\n%s", len(sections)-1, page)
	}
	expect.Contains(t, "the page's opening", sections[0], "Fix <b>vote-waits</b> first")
	expect.Contains(t, "the page's first section", sections[1], "In the test “vote-waits”, a server granted its vote before", "it did")
	firstTest, _, _ := strings.Cut(sections[2], "<details>")
	expect.Contains(t, "the first failed test", firstTest, `class="report"`)
	expect.Equal(t, `occurrences of "is violated" in `+firstTest, strings.Count(firstTest, "is violated"), 1)
}
