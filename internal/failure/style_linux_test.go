package failure

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/ttytest"
)

func TestATerminalGetsColorsUnlessTheUserRefuses(t *testing.T) {
	_, terminal := ttytest.Open(t)
	for _, c := range []struct {
		term, noColor string
		color         bool
	}{{"xterm", "", true}, {"xterm", "1", false}, {"dumb", "", false}} {
		t.Setenv("TERM", c.term)
		t.Setenv("NO_COLOR", c.noColor)
		expect.Equal(t, fmt.Sprintf("the style with TERM=%v NO_COLOR=%q", c.term, c.noColor), StyleOf(terminal), Style{Terminal: true, Color: c.color})
	}
}
