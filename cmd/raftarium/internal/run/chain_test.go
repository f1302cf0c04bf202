package run

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/internal/failure"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

func TestSharedPrefixOfCausesIsPrintedOnce(t *testing.T) {
	var b strings.Builder
	r := &report{textDetails: textDetails{explained: true}}
	for _, end := range []string{"d1", "d2"} {
		causes := []findings.ChainLine{{Text: " 1s  a"}, {Text: " 2s  b"}, {Text: " 3s  c", At: 3e9}, {Text: " 4s  " + end}}
		r.Verdict.Violations = append(r.Verdict.Violations, findings.ViolationJSON{Text: end, Causes: causes})
		r.checked.Violations = append(r.checked.Violations, check.Violation{})
	}
	if err := r.print(&b, failure.Style{}); err != nil {
		t.Fatalf("printing the report: %v", err)
	}
	if n := strings.Count(b.String(), "2s  b"); n != 1 {
		t.Errorf("the event \"2s  b\", a cause of both violations, appears %d times, want once:\n%s", n, &b)
	}
	expect.Contains(t, "the report", b.String(), "(the same events as above, up to 3.000000s)\n", "4s  d2")
}

// The event that a violation contradicts has its own chain. The common beginning of both chains
// appears once.
func TestContradictedEventIsNarrated(t *testing.T) {
	text, err := os.ReadFile("../../../../docs/scenarios/election-restriction.txt")
	if err != nil {
		t.Fatalf("reading the scenario: %v", err)
	}
	sc, err := script.Parse(bytes.NewReader(text), "")
	if err != nil {
		t.Fatalf("parsing election-restriction.txt: %v", err)
	}
	causes, against, err := findings.CausesOf(clitest.Program().Code, sc)
	if err != nil || against == nil {
		t.Fatalf("got %+v and the error %v from causesOf, want a contradicted event", against, err)
	}
	if len(causes) == 0 {
		t.Fatal("the violation in election-restriction.txt has no causes, want some")
	}
	if len(against.Causes) == 0 {
		t.Fatalf("the contradicted event %d has no causes, want a chain of its own", against.Event)
	}
	var b strings.Builder
	printAgainst(func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }, against, causes, nil)
	if want := fmt.Sprintf("this contradicts the event at %v (event %d): S", against.At, against.Event); !strings.HasPrefix(b.String(), want) {
		t.Errorf("the contradicted event's narration is\n%s\nwant it to begin with %q", &b, want)
	}
	expect.Contains(t, "the narration", b.String(), " was the first to apply the entry at index 2, of term 1\n")
}
