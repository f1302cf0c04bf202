package postmortem

import (
	"testing"

	"raftarium/cmd/raftarium/internal/cli/tty/ttytest"
)

func TestATerminalGetsColorsUnlessTheUserRefuses(t *testing.T) {
	_, terminal := ttytest.Open(t)
	for _, c := range []struct {
		term, noColor string
		color         bool
	}{{"xterm", "", true}, {"xterm", "1", false}, {"dumb", "", false}} {
		t.Setenv("TERM", c.term)
		t.Setenv("NO_COLOR", c.noColor)
		if got := StyleOf(terminal); got != (Style{Terminal: true, Color: c.color}) {
			t.Errorf("%+v: %+v", c, got)
		}
	}
}
