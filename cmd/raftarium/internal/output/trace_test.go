package output

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
)

// A user finds the number of a message in the trace and drops that message.
func TestDropTakesTheNumberInTheTrace(t *testing.T) {
	const scenario = "servers 3\nclients 1\nworkload none\nfor 1s\nat 50ms timeout s1\n"
	trace := func(scenario string) (lines []traceLine) {
		name := filepath.Join(t.TempDir(), "events.jsonl")
		if status, _, stderr := clitest.Execute(t.Context(), clitest.Program(), scenario, false, "run", "-", "--trace", name); status != cli.StatusOK {
			t.Fatalf("run --trace: got status %d, want 0: %s", status, stderr)
		}
		data, err := os.ReadFile(name)
		if err != nil {
			t.Fatalf("reading the trace: %v", err)
		}
		for text := range strings.Lines(string(data)) {
			var l traceLine
			if err := json.Unmarshal([]byte(text), &l); err != nil {
				t.Fatalf("decoding the trace line %q: %v", text, err)
			}
			lines = append(lines, l)
		}
		return lines
	}
	for _, l := range trace(scenario) {
		if l.Kind != "delivery" || l.Sent == 0 || l.Message == l.ID {
			continue
		}
		// The message is in flight between the two times.
		middle := l.Sent + (l.At-l.Sent)/2
		for _, again := range trace(fmt.Sprintf("%sat %dns drop %d\n", scenario, middle, l.Message)) {
			if again.Message == l.Message {
				expect.Equal(t, fmt.Sprint("the trace's kind for the dropped message ", l.Message), again.Kind, "lost")
				if again.Text == l.Text {
					t.Errorf("the dropped message %d still has its delivery's text %q, want another", l.Message, l.Text)
				}
				return
			}
		}
		t.Fatalf("the trace lacks message %d after its drop, want it listed as lost", l.Message)
	}
	t.Fatal("setup: the trace has no delivered message to drop")
}
