package cli

import (
	"bufio"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli/tty/ttytest"
)

func TestHistoryWrapsBetweenWordsOnlyOnATerminal(t *testing.T) {
	const staleRead = "c1 1 2 put x 1\nc1 3 4 put x 2\nc2 5 6 get x -> 1\n"
	screen, terminal := ttytest.Open(t)
	ttytest.Resize(t, screen, 80)
	Main(t.Context(), program(), []string{"history", "-"}, Streams{In: strings.NewReader(staleRead), Out: terminal, Err: io.Discard})
	fmt.Fprint(terminal, "|")
	shown, err := bufio.NewReader(screen).ReadString('|')
	if err != nil {
		t.Fatal(err)
	}
	shown = strings.TrimSuffix(shown, "|")
	_, captured, _ := command(t.Context(), program(), staleRead, false, "history", "-")

	hasLongLine := func(text string) bool {
		return slices.ContainsFunc(strings.Split(text, "\n"), func(line string) bool { return len(strings.TrimRight(line, "\r")) > 80 })
	}
	if hasLongLine(shown) || !hasLongLine(captured) || !slices.Equal(strings.Fields(shown), strings.Fields(captured)) {
		t.Errorf("the terminal shows\n%s\nwant lines of 80 columns with the words of the unwrapped\n%s", shown, captured)
	}
}
