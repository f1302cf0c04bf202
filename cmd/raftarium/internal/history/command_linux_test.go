package history

import (
	"bufio"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/ttytest"
)

func TestHistoryWrapsBetweenWordsOnlyOnATerminal(t *testing.T) {
	const staleRead = "c1 1 2 put x 1\nc1 3 4 put x 2\nc2 5 6 get x -> 1\n"
	screen, terminal := ttytest.Open(t)
	ttytest.Resize(t, screen, 80)
	clitest.Main(t.Context(), clitest.Program(), []string{"history", "-"}, cli.Streams{In: strings.NewReader(staleRead), Out: terminal, Err: io.Discard})
	fmt.Fprint(terminal, "|")
	shown, err := bufio.NewReader(screen).ReadString('|')
	if err != nil {
		t.Fatalf("reading the terminal's screen: %v", err)
	}
	shown = strings.TrimSuffix(shown, "|")
	_, captured, _ := clitest.Execute(t.Context(), clitest.Program(), staleRead, false, "history", "-")

	hasLongLine := func(text string) bool {
		return slices.ContainsFunc(strings.Split(text, "\n"), func(line string) bool { return len(strings.TrimRight(line, "\r")) > 80 })
	}
	if hasLongLine(shown) {
		t.Errorf("want at most 80 columns on the terminal, got:\n%s", shown)
	}
	if !hasLongLine(captured) {
		t.Errorf("want an unwrapped line of over 80 columns in captured output, got:\n%s", captured)
	}
	expect.DeepEqual(t, "the words on the terminal, which must equal those of captured output", strings.Fields(shown), strings.Fields(captured))
}
