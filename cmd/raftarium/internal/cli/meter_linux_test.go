package cli

import (
	"cmp"
	"fmt"
	"os"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/ttytest"
)

func TestProgressFollowsTheWidthOfTheTerminal(t *testing.T) {
	screen, program := ttytest.Open(t)
	expect.Equal(t, "IsTerminal of a pseudo-terminal", IsTerminal(program), true)
	const line = "1m30s of 2h0m0s, 1234 events, 90 times real time"
	for _, c := range []struct {
		width int
		want  string
	}{{40, "1m30s of 2h0m0s, 1234 events"}, {120, line}, {20, "1m30s of 2h0m0s"}, {0, line}} {
		ttytest.Resize(t, screen, c.width)
		ShowProgress(program, line)
		ClearProgress(program)
		fmt.Fprint(program, "|")
		var got strings.Builder
		for b := make([]byte, 1); b[0] != '|'; got.Write(b) {
			if _, err := screen.Read(b); err != nil {
				t.Fatalf("reading the terminal's screen: %v", err)
			}
		}
		blanks := strings.Repeat(" ", cmp.Or(c.width, fallbackWidth)-1)
		if want := "\r" + blanks + "\r" + c.want + "\r" + blanks + "\r|"; got.String() != want {
			t.Errorf("the progress line, shown and cleared at %d columns (0 is unknown; | ends the output):\n got %q\nwant %q",
				c.width, countSpaces(got.String()), countSpaces(want))
		}
	}
}

func TestIsTerminalRejectsDevNullAndDumbTerminals(t *testing.T) {
	null, err := os.OpenFile(os.DevNull, os.O_WRONLY, 0)
	if err != nil {
		t.Fatalf("opening the null device: %v", err)
	}
	defer null.Close()
	expect.Equal(t, "IsTerminal of "+os.DevNull, IsTerminal(null), false)
	_, program := ttytest.Open(t)
	t.Setenv("TERM", "dumb")
	expect.Equal(t, "IsTerminal with TERM=dumb", IsTerminal(program), false)
}
