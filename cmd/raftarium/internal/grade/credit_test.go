package grade

import (
	"io"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
)

func TestOneSlipKeepsTheCreditOfOtherStepsInAllOutputs(t *testing.T) {
	slow.Test(t, "builds a program")
	const exercise = "03-persistence"
	const waits = "out.Sends[i].After = n.saves"
	slip := replace(t, "persistence.go", waits, "if out.Sends[i].Msg.Kind() != raft.KindRequestVoteReply {"+waits+"}")
	all := grade(t, Options{Exercises: []string{exercise}, Feedback: true, Dirs: []string{submit(t, "ann", map[string]int{exercise: 3}, slip)}})

	credit := all[0].Exercises[0].credit
	if credit.PassedSteps < 3 || all[0].Points != 2*32*credit.PassedSteps/18 {
		t.Fatalf("got %d points and %+v, want the minimum for at least three steps", all[0].Points, credit)
	}
	page := readable(pageOf(t, &all[0]))
	var text strings.Builder
	WriteText(&text, all)
	outputs := []string{page, text.String()}
	for _, write := range []func(io.Writer, []Submission) error{WriteGradescope, WriteHTML} {
		var out strings.Builder
		if err := write(&out, all); err != nil {
			t.Fatal(err)
		}
		outputs = append(outputs, out.String())
	}
	for _, output := range outputs {
		expectParts(t, output, []string{credit.String()}, nil)
	}

	sections := strings.Split(page, "<section")
	expectParts(t, sections[0], []string{"Fix <b>vote-waits</b> first"}, nil)
	expectParts(t, sections[1], []string{"In the test vote-waits, a server granted its vote before", "it did"}, nil)
	firstTest, _, _ := strings.Cut(sections[2], "<details>")
	if strings.Count(firstTest, "is violated") != 1 || !strings.Contains(firstTest, `class="report"`) {
		t.Errorf("got\n%s\nwant a report that states its violation once", firstTest)
	}
}
