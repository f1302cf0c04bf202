package failure

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// lastViolation returns the last violation of a scenario.
func lastViolation(t *testing.T, text string) Subject {
	return lastViolationWith(t, builtin.Code(), text)
}

func lastViolationWith(t *testing.T, code cluster.Code, text string) Subject {
	sc, err := script.Parse(strings.NewReader(text), "")
	if err != nil {
		t.Fatalf("parsing the scenario %q: %v", text, err)
	}
	s, err := cluster.Open(code, sc, cluster.Options{})
	if err != nil {
		t.Fatalf("opening the scenario %q: %v", text, err)
	}
	for !s.AdvanceTo(netsim.Time(sc.Config.For)) {
	}
	list := s.Final().Violations
	if len(list) == 0 {
		t.Fatalf("got no violation, want one from:\n%v", text)
	}
	return Subject{Code: code, Scenario: sc, Violation: list[len(list)-1]}
}

const twoLeaders = "servers 7\nclients 0\nlatency 5ms\nfor 18ms\nwithout one-vote-per-term pre-vote\nat 1ms timeout s6 s7\n"

func TestBothLeadersOfATermAreShownAndMarked(t *testing.T) {
	figure := Style{}.render(Examine(t.Context(), lastViolation(t, twoLeaders)).Figure)
	expect.Contains(t, "the figure", figure, "(5 of 7 servers)")
	if got := strings.Count(figure, "leader, term 1  <- two leaders"); got != 2 {
		t.Errorf("got %v rows marked \"<- two leaders\", want 2 in:\n%v", got, figure)
	}
}

func TestTheFigureShowsEveryServerThatTheViolationNames(t *testing.T) {
	serverName := regexp.MustCompile(`S\d`)
	for first := 2; first <= 7; first++ {
		for second := 2; second <= 7; second++ {
			if first == second {
				continue
			}
			const settings = "servers 7\nclients 0\nlatency 5ms\nfor 8ms\nwithout one-vote-per-term pre-vote\n"
			subject := lastViolation(t, fmt.Sprintf("%sat 1ms timeout s%d s%d\n", settings, first, second))

			figure := Style{}.render(Examine(t.Context(), subject).Figure)

			text := subject.Violation.Text
			expect.Contains(t, fmt.Sprintf("the figure for %q", text), figure, serverName.FindAllString(text, -1)...)
		}
	}
}

func TestNoEvidenceWithoutAFaithfulAndShortReplay(t *testing.T) {
	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	long, other := lastViolation(t, twoLeaders), lastViolation(t, twoLeaders)
	long.Violation.Event = maxReplay + 1
	other.Violation.At--
	for name, e := range map[string]Evidence{
		"an interrupted replay":        Examine(canceled, lastViolation(t, twoLeaders)),
		"a violation beyond maxReplay": Examine(t.Context(), long),
		"a violation from another run": Examine(t.Context(), other),
	} {
		expect.Len(t, name+": the figure's lines", e.Figure, 0)
		expect.Len(t, name+": the events", e.Events, 0)
	}
}

func TestAServerThatPanickedHasNoInventedState(t *testing.T) {
	s := cluster.ServerView{ID: 1, Failed: "panic: index out of range"}
	g := grid{view: new(cluster.View), from: 5}
	expect.Equal(t, "the server's status", g.status(&s), "stopped")
	if facts := g.facts(&s); len(facts) > 0 {
		t.Errorf("got the facts %q about a server that panicked, want none", facts)
	}
}

// fragile panics after a restart, at the first message after it has learned of a commit.
type fragile struct {
	raft.Machine
	hadLog bool
}

func (m *fragile) Step(ev raft.Event, out *raft.Effects) {
	if start, ok := ev.(*raft.Start); ok {
		m.hadLog = len(start.Log) > 0
	}
	var st raft.Status
	m.Inspect(&st)
	if _, ok := ev.(*raft.Deliver); ok && m.hadLog && st.Commit > 0 {
		panic("ouch")
	}
	m.Machine.Step(ev, out)
}

func TestReportOfAPanicHasItsActionsAndTheLastLog(t *testing.T) {
	const start = "servers 3\nclients 0\nfor 1s\nat 0s timeout s1\nat 100ms add s4\n"
	const restart = "at 300ms crash s2\nat 310ms restart s2\n"
	code := builtin.Code()
	correct := code.Raft.New
	code.Raft.New = func() raft.Machine { return &fragile{Machine: correct()} }
	for name, text := range map[string]string{
		"few faults":  start + restart,
		"many faults": start + "at 200ms isolate s3\nat 210ms heal\n" + restart,
	} {
		t.Run(name, func(t *testing.T) {
			e := Examine(t.Context(), lastViolationWith(t, code, text))
			shown := e.Events[:min(len(e.Events), maxEvents)]
			if !slices.ContainsFunc(shown, func(e Event) bool { return strings.Contains(e.Text, "adds S4") }) {
				t.Errorf("got the events %+v, want one that says \"adds S4\"", shown)
			}
			const want = "S2  [1] [1]   stopped; before that: follower, term 1"
			expect.Contains(t, "the figure after S2's panic", Style{}.render(e.Figure), want)
		})
	}
}
