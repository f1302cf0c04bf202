package run

import (
	"encoding/json"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

const lectureHeader = "\"needs raftarium format 3\"\nservers 3\nworkload none\nfor 1s\n"

func TestRunReportsExpectations(t *testing.T) {
	slow.Test(t, "plays many scenarios")
	const (
		start  = "at 0s timeout s1\n"
		broken = "at 0.1s without majority-to-commit\nat 0.1s put c1 x 1\n"
		fork   = "future 1\n" + start + "at 50ms expect leaders 1\nfuture 2 from 1 at 0.1s\n"
	)
	for name, c := range map[string]struct {
		lines, flags string
		status       int
		want         string // appears exactly once
	}{
		"holds":                    {start + "at 1s expect s1 leads", "", 0, "✓ at 1s expect s1 leads\n"},
		"negation fails":           {start + "at 1s expect s1 leads\nat 1s expect not s1 leads", "", 7, "✗ at 1s expect not s1 leads (line 7): S1 leads term 1"},
		"fails in JSON":            {start + "at 1s expect s2 log 2", "--json", 7, `"S2 has the log 1"`},
		"after the end":            {start + "at 2s expect s1 leads", "", 7, "not checked: the run ends at 1s"},
		"after --at":               {start + "at 0.1s expect s1 leads\nat 1s expect s2 leads", "--at 0.5s", 0, "expect"},
		"fails before --at":        {start + "at 0.1s expect s2 leads", "--at 0.5s --json", 7, "S2 is a follower in term 1"},
		"never triggered":          {start + "at 0s when s2 leads heal", "", 0, "never triggered: at 0s when s2 leads heal"},
		"action refused":           {start + "at 0s when s1 leads restart s1", "", 0, "not done: at 0s when s1 leads restart s1: "},
		"expected violation":       {start + broken + "at 1s expect violation acknowledged-means-durable", "", 0, "✓"},
		"other violation":          {start + broken + "at 1s expect violation progress", "", 3, "✗"},
		"fails in a future":        {fork + "at 1s expect s2 leads", "", 7, "✗ future 2: at 1s expect s2 leads"},
		"shared by futures":        {fork + "at 1s expect s1 leads", "", 0, "expect leaders 1"},
		"waiting task":             {start + "at 1s when s2 leads note Good\n# hint: Crash\nat 1s note Elect", "", 0, "\n\nthe task at 1s waits for the student: Elect\n1 stop, 0 questions, 1 task, 1 hint\n"},
		"task in JSON":             {start + "at 1s when s2 leads note Good\nat 1s note Elect", "--json", 0, `"triggered"`},
		"task already won":         {start + "at 1s when s1 leads note Good\nat 1s note Elect", "", 0, "`when s1 leads` at 1s holds at once"},
		"task wins by itself":      {start + "at 0s when s1 leads note Good\nat 0s note Elect", "", 0, "before the student does anything"},
		"stops of all futures":     {"future 1\nat 0s note A\nfuture 2 from 1 at 0.1s\nat 1s ask \"B?\" right \"Yes\" \"Good\" | \"No\" \"Bad\"", "", 0, "2 stops, 1 question, 0 tasks, 0 hints"},
		"same note in two futures": {"future 1\nat 0s note A\nat 0s crash s1\nat 0.1s crash s2\nat 0.1s note B\nfuture 2 from 1 at 50ms\nat 0.1s crash s3\nat 0.1s note B\nat 1s expect leaders 0", "", 0, "3 stops"},
		"violation in a future":    {fork + broken, "", 3, "future 2: violation of"},
		"futures without expect":   {"future 1\n" + start + "future 2 from 1 at 0.1s\n" + broken, "", 0, "digest"},
	} {
		t.Run(name, func(t *testing.T) {
			r := clitest.Invoke(t, lectureHeader+c.lines, strings.Fields("run - "+c.flags)...)
			r.WantStatus(c.status)
			if n := strings.Count(r.Stdout, c.want); n != 1 {
				t.Errorf("stdout has %q %d times, want once\n%v", c.want, n, r)
			}
			if got, want := json.Valid([]byte(r.Stdout)), strings.Contains(c.flags, "json"); got != want {
				t.Errorf("stdout is JSON: got %t, want %t\n%v", got, want, r)
			}
		})
	}
}

func TestFailedExpectationNamesTheExtensionsThatAreOn(t *testing.T) {
	const (
		fails = "at 1s expect leaders 2\n"
		all   = "pre-vote, leader-stickiness, check-quorum"
		two   = "leader-stickiness, check-quorum"
	)
	for _, c := range []struct {
		name, lines, flags, extensions string
		suggestsExplain                bool
	}{
		{"defaults", fails, "", all, true},
		{"explained", fails, "--explain", all, false},
		{"breakpoint", fails, "--at 1s", all, false},
		{"passed", "at 1s expect leaders 1", "", "", false},
		{"not checked", "at 2s expect leaders 1", "", "", false},
		{"all off", fails, "--without pre-vote,leader-stickiness,check-quorum", "", true},
		{"off by a step", "at 0s without pre-vote\n" + fails, "", two, true},
		{"off by a when", "at 0s when leaders 1 without pre-vote\n" + fails, "", two, true},
		{"off in the failed future", "future 1\nat 0s timeout s1\nfuture 2 from 1 at 0.1s\nat 0.1s without pre-vote\n" + fails, "", two, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, out, stderr := clitest.Execute(t.Context(), clitest.Program(), lectureHeader+c.lines, false, strings.Fields("run - "+c.flags)...)
			if out == "" {
				t.Fatalf("got only the error %q, want a report", stderr)
			}
			_, rest, _ := strings.Cut(out, "extensions that are on: ")
			named, _, _ := strings.Cut(rest, "\n")
			if named != c.extensions {
				t.Errorf("the report names the extensions %q as on, want %q:\n%s", named, c.extensions, out)
			}
			if got := strings.Contains(out, "add --explain"); got != c.suggestsExplain {
				t.Errorf("the report says \"add --explain\": got %t, want %t\n%s", got, c.suggestsExplain, out)
			}
		})
	}
}

func TestExplainPrintsTenThousandSimultaneousNotes(t *testing.T) {
	slow.Test(t, "needs a large run")
	_, out, _ := clitest.Execute(t.Context(), clitest.Program(), lectureHeader+strings.Repeat("at 1s note שלום\n", 10_000), false, "run", "-", "--explain")
	expect.Equal(t, "notes in the output", strings.Count(out, "שלום"), 10_000)
}

func TestRunAcceptsAScenarioNameAndSuggestsOneForATypo(t *testing.T) {
	for arg, want := range map[string]string{"election": "state at", "#open=election": "state at", "electoin": `did you mean "election"`, "#open=electoin": `did you mean "election"`} {
		clitest.Invoke(t, "", "run", arg, "--at", "1ms").WantInOutput(want)
	}
}
