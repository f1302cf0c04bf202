package failure

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/ttytest"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
)

func TestATerminalGetsTextsAtItsWidthAndCommandsOnOneLine(t *testing.T) {
	t.Setenv("NO_COLOR", "1")
	screen, terminal := ttytest.Open(t)
	long := strings.Repeat("word ", 60)
	command := "go run " + strings.Repeat("folder/ ", 30) + "end"
	report := TestReport{Title: "FAIL a", Text: long, Hint: long, Open: command}
	report.Examine(builtin.Code(), &script.Scenario{Config: script.DefaultConfig()}, check.Violation{At: netsim.Time(time.Second)})
	facts := TestReport{Text: long, Facts: []Field{{Label: "found", Text: long}}, Conclusion: long}

	for _, width := range []int{50, 80, 130} {
		ttytest.Resize(t, screen, width)
		for name, text := range map[string]string{"report": report.Format(terminal), "list of facts": facts.Format(terminal), "paragraph": Paragraph(terminal, "FAIL  ", long)} {
			widest := 0
			for line := range strings.Lines(text) {
				if !strings.Contains(line, command) {
					widest = max(widest, len(line)-len("\n"))
				}
			}
			if widest > width || widest < width-len("word ") {
				t.Errorf("the widest row of the %s has %d columns, want from %d to the terminal's %d:\n%s", name, widest, width-len("word "), width, text)
			}
		}
		expect.Contains(t, fmt.Sprintf("the report at %d columns, which must not wrap its command", width), report.Format(terminal), command)
	}
	if got := Paragraph(nil, "FAIL  ", long); got != "FAIL  "+long+"\n" {
		t.Errorf("without a terminal, the paragraph is %q, want its prefix and text unchanged on one line", got)
	}
}
