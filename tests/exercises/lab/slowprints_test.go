package lab

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
)

func TestOnlyPrintsInAStepAreBlamedForATimeLimit(t *testing.T) {
	frame := func(function string) string { return function + "(0x1)\n\t/src/node.go:7 +0x1\n" }
	step := frame("main.(*node).Step") + frame("raftarium/tests/exercises/lab.(*Exercise).play")
	printing := frame("fmt.Sprintf") + frame("main.(*node).describe") + step
	for _, c := range []struct {
		name    string
		samples []string
		want    bool
	}{
		{"mostly printing", []string{step, printing, frame("log/slog.Info") + step}, true},
		{"seldom printing", []string{step, printing, step}, false},
		{"formatting in AppendState", []string{frame("fmt.Appendf") + frame("main.(*node).AppendState")}, false},
		{"printing in another goroutine", []string{frame("fmt.Println") + "\n" + step}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := tooSlow(time.Second, c.samples)
			expect.Equal(t, fmt.Sprintf("tooSlow sets Printing for the stack samples %q", c.samples), got.Printing, c.want)
			expect.Equal(t, fmt.Sprintf("the message %q mentions printing", got.Dies), strings.Contains(got.Dies, "printing"), c.want)
		})
	}
}

func TestAnExitQuotesTheLastPrintedLine(t *testing.T) {
	got := describeExit(errors.New("exit status 1"), "won 2\nassertion: term 2\n")
	if want := `after it printed "assertion: term 2"`; !strings.HasSuffix(got, want) {
		t.Errorf("the exit is described as %q, want the ending %q", got, want)
	}
}
