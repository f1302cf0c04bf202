package lab

import (
	"errors"
	"strings"
	"testing"
	"time"
)

func TestOnlyPrintsInAStepAreBlamedForATimeLimit(t *testing.T) {
	frame := func(function string) string { return function + "(0x1)\n\t/src/node.go:7 +0x1\n" }
	step := frame("main.(*node).Step") + frame("raftarium/tests/exercises/lab.(*Exercise).play")
	printing := frame("fmt.Sprintf") + frame("main.(*node).describe") + step
	for _, c := range []struct {
		samples []string
		want    bool
	}{
		{[]string{step, printing, frame("log/slog.Info") + step}, true},
		{[]string{step, printing, step}, false},
		{[]string{frame("fmt.Appendf") + frame("main.(*node).AppendState")}, false},
		{[]string{frame("fmt.Println") + "\n" + step}, false}, // another goroutine
	} {
		got := tooSlow(time.Second, c.samples)
		if got.Printing != c.want || strings.Contains(got.Dies, "printing") != c.want {
			t.Errorf("got %+v, want prints blamed: %t, for\n%s", got, c.want, c.samples)
		}
	}
}

func TestAnExitQuotesTheLastPrintedLine(t *testing.T) {
	got := describeExit(errors.New("exit status 1"), "won 2\nassertion: term 2\n")
	if want := `after it printed "assertion: term 2"`; !strings.HasSuffix(got, want) {
		t.Errorf("got %q, want the ending %q", got, want)
	}
}
