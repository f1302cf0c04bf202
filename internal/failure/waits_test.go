package failure

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/failure/stall"
	"raftarium/internal/testutil/expect"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// stuckClient has a leader that refuses all requests, because its transfer never ends.
const stuckClient = "servers 3\nclients 1\nworkload none\nlatency 1ms\nfor 3s\nwithout give-up-transfer\nat 0s timeout s1\n" +
	"at 100ms transfer s3\nat 100ms crash s3\nat 110ms put c1 x a\n"

func reportOf(t *testing.T, scenario string, style Style) string {
	subject := lastViolation(t, scenario)
	r := NewReport(&subject.Violation)
	r.Evidence = Examine(t.Context(), subject)
	return r.Format(style)
}

func TestReportOfAStallHasAllActionsOfASmallScenario(t *testing.T) {
	for _, extra := range []int{0, 3, maxActions - 4} {
		t.Run(fmt.Sprint(extra, " extra actions"), func(t *testing.T) {
			scenario := stuckClient
			for i := range extra {
				scenario += fmt.Sprintf("at %dms disk s3 %dms\n", 120+i, i+1)
			}
			report := strings.Join(strings.Fields(reportOf(t, scenario, Style{Terminal: true})), " ")
			for line := range strings.Lines(scenario) {
				words := strings.Fields(line)
				if action := strings.Join(words[min(2, len(words)):], " "); words[0] == "at" && !strings.Contains(report, action) {
					t.Errorf("want the action %q in the report, got:\n%s", action, report)
				}
			}
		})
	}
}

func TestReportOfAStallEndsBeforeTheEventThatRevealsIt(t *testing.T) {
	// The crash is the first event after the bound has expired.
	const scenario = "servers 2\nclients 1\nworkload none\nlatency 1ms\nfor 3s\nwithout retry-election pre-vote\n" +
		"at 0s timeout s1 s2\nat 0s put c1 x a\nat 2000001us crash s1\n"
	report := reportOf(t, scenario, Style{})
	expect.Contains(t, "the report", report, "No leader since 0.000s")
	for _, word := range []string{"down", "crash"} {
		if strings.Contains(report, word) {
			t.Errorf("want no %q in the report, because S1 crashes only after the stall; got:%v", word, report)
		}
	}
}

func TestReplayOfAStallEndsWithTheEventOfItsViolation(t *testing.T) {
	const laggingFollower = "servers 3\nclients 1\nfor 4s\nsnapshot 200\nwithout send-snapshot\nat 0s isolate s3\nat 1s heal\n"
	for name, scenario := range map[string]string{"stuck client": stuckClient, "lagging follower": laggingFollower} {
		t.Run(name, func(t *testing.T) {
			r := replay{Subject: lastViolation(t, scenario)}
			if expect.Equal(t, "the replay reaches the violation", r.run(t.Context()), true) {
				expect.Equal(t, "the number of the replay's last event", r.session.Events(), r.Violation.Event)
				expect.Equal(t, "the replay's end time", r.session.Now(), r.Violation.At)
			}
		})
	}
}

// passive starts no election after the first term.
type passive struct{ raft.Machine }

func (m passive) Step(ev raft.Event, out *raft.Effects) {
	if fired, ok := ev.(*raft.TimerFired); ok && fired.Key == raft.TimerElection {
		var st raft.Status
		if m.Inspect(&st); st.Term > 0 {
			return
		}
	}
	m.Machine.Step(ev, out)
}

func TestReportOfAStallBlamesNoLeaderThatHasSteppedDown(t *testing.T) {
	const scenario = "servers 3\nclients 0\nfor 4s\nat 0s timeout s1\nat 100ms isolate s1\nat 100ms add s4\nat 1s heal\n"
	code := builtin.Code()
	correct := code.Raft.New
	code.Raft.New = func() raft.Machine { return passive{correct()} }
	subject := lastViolationWith(t, code, scenario)
	expect.Contains(t, "the violation after the isolated S1 stepped down", subject.Violation.Text, "no leader committed")
}

func TestASafetyViolationGetsNoStallDescription(t *testing.T) {
	if waits := Examine(t.Context(), lastViolation(t, twoLeaders)).Waits; len(waits) > 0 {
		t.Errorf("got the stall description %v for two leaders, want none", waits)
	}
}

func TestOnlyASmallTerminalOmitsAStallsSecondarySections(t *testing.T) {
	r := Report{Title: "failure", Text: "text"}
	r.Waits = []stall.Section{{Heading: "first"}, {Heading: "second", Secondary: true}}
	for range standardRows {
		r.Waits[1].Rows = append(r.Waits[1].Rows, stall.Row{Text: "row"})
	}
	for style, want := range map[Style]bool{{}: true, {Terminal: true}: false, {Terminal: true, Rows: 50}: true} {
		text := r.Format(style)
		expect.Contains(t, fmt.Sprintf("the report in style %+v", style), text, "first")
		expect.Equal(t, fmt.Sprintf("style %+v shows a secondary section of %d rows", style, standardRows), strings.Contains(text, "second"), want)
	}
}
