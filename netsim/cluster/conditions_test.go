package cluster_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// staged is the header of a run in which only its steps cause elections and operations.
const staged = "servers 3\nlatency 2ms\nelection 10s..20s\nworkload none\nfor 4s\n"

func openText(t *testing.T, lines string) *cluster.Session {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(lines), "test")
	if err != nil {
		t.Fatalf("parsing the scenario: %v in\n%s", err, lines)
	}
	return open(t, sc.Config, cluster.Options{Narrate: true}, sc.Steps...)
}

func toEnd(s *cluster.Session) *cluster.Session {
	for !s.AdvanceTo(netsim.Time(s.Config().For)) {
	}
	return s
}

// playAndCheck plays a scenario, whose steps must all be performed, and whose expectations must all hold.
func playAndCheck(t *testing.T, lines string) *cluster.Session {
	t.Helper()
	s := toEnd(openText(t, lines))
	wantNoSkippedSteps(t, s)
	for _, e := range s.Expectations() {
		if !e.OK {
			t.Errorf("the scenario's line `at %v expect %v` failed: %s", e.At, e.Fact, e.Actual)
		}
	}
	if got, want := len(s.Expectations()), strings.Count(lines, " expect "); got != want {
		t.Errorf("%d of %d expectations were checked, want all", got, want)
	}
	return s
}

func TestFactsReportLeadersLogsCommitsAndValues(t *testing.T) {
	s := playAndCheck(t, staged+`
at 0s expect leaders 0
at 0s expect s1 log empty
at 0s expect value x ""
at 0s timeout s1
at 100ms expect leaders 1
at 100ms expect s1 leads
at 100ms expect not s2 leads
at 100ms append c1 x a
at 100ms expect c1 waits
at 103ms expect s1 log 1 1
at 103ms expect not s2 log 1 1
at 103ms expect not s1 commits 2
at 103ms expect not value x a
at 200ms expect not c1 waits
at 200ms expect s1 commits 1
at 200ms expect s1 commits 2
at 200ms expect not s1 commits 0
at 200ms expect not s1 log 1
at 200ms expect not s1 log 1 2
at 200ms crash all
at 200ms expect leaders 0
at 200ms expect s3 log 1 1
at 200ms expect value x a
at 300ms restart all
at 300ms expect s1 commits 0
at 300ms expect value x a
at 300ms expect not violation "log matching"`)
	if got := text(s, 0); strings.Contains(got, "xpect") {
		t.Errorf("the narration mentions an expectation, want no note for those that hold:\n%s", got)
	}
}

func TestLogFactIncludesCompactedEntries(t *testing.T) {
	s := playAndCheck(t, staged+"snapshot 100\nat 0s timeout s1\nat 1s fire 5\nat 2s fire 5\nat 3s expect s2 log"+strings.Repeat(" 1", 11))
	if _, compacted := s.OnDisk(2, 1); !compacted {
		t.Error("S2 hasn't compacted entry 1, want it in a snapshot")
	}
}

func TestValueFactReportsTheServicesValueEvenIfWrong(t *testing.T) {
	playAndCheck(t, staged+`without session-table
at 0s timeout s1
at 1s cut s1 -> c1
at 1s append c1 x b
at 1.1s heal
at 2s expect value x bb
at 2s expect violation "exactly once"
at 2s get c2 x
at 3s expect violation linearizability`)
}

func TestExpectViolationParsesEveryProperty(t *testing.T) {
	for _, p := range check.Properties() {
		a, err := script.ParseAction(fmt.Sprintf("expect violation %q", p))
		if err != nil || a.(script.Expect).Fact.Property != string(p) {
			t.Errorf("parsing `expect violation %q`: got %v and the error %v, want that property", p, a, err)
		}
	}
}

func TestTriggeredActionsAreTheNextEvents(t *testing.T) {
	const lines = staged + `
at 0s when s1 leads when leaders 0 note gone
at 0s when s1 leads crash s1
at 0s when s1 leads crash s1
at 0s when s2 leads note secret
at 0s timeout s1
at 1s when leaders 0 append c1 x a
at 1s expect c1 waits
at 1s ask "Who?" "S1" "secret" | right "No server" "secret"`
	s := openText(t, lines)
	for !s.Triggering() && s.Step() {
	}
	if !s.Triggering() {
		t.Fatal("the run ended without a trigger, want `when s1 leads` to fire")
	}
	won, at, copied := s.Events(), s.Now(), s.Checkpoint()
	whole := playAndCheck(t, lines)
	saved := whole.Scenario()
	for name, run := range map[string]*cluster.Session{"steps": s, "checkpoint": copied, "journal": open(t, saved.Config, cluster.Options{}, saved.Steps...)} {
		expect.Equal(t, fmt.Sprintf("continuing from the %s: digest, compared with an uninterrupted run", name), toEnd(run).Digest(), whole.Digest())
		expect.DeepEqual(t, fmt.Sprintf("continuing from the %s: stops", name), run.Stops(), whole.Stops())
	}
	if len(whole.Triggers()) < 4 {
		t.Fatalf("got the triggers %+v, want at least the 4 that S1's election fires", whole.Triggers())
	}
	for i, tr := range whole.Triggers()[:4] {
		expect.Equal(t, fmt.Sprintf("trigger %d: time, compared with S1's election", i), tr.At, at)
		expect.Equal(t, fmt.Sprintf("trigger %d: event number (S1 won in event %d)", i, won), tr.Event, won+netsim.EventID(i+1))
		if (tr.Err != nil) != (i == 2) {
			t.Errorf("trigger %d: got the error %v, want one only for trigger 2, the second crash", i, tr.Err)
		}
	}
	stops := whole.Stops()
	if len(stops) != 2 {
		t.Fatalf("got %d stops, want 2: %+v", len(stops), stops)
	}
	expect.Equal(t, "the first stop", stops[0], cluster.Stop{Event: won + 4, At: at, Text: "gone", Triggered: true})
	if stops[1].Ask == nil {
		t.Error("the second stop has no question, want one")
	}
	expect.Equal(t, "the second stop is triggered", stops[1].Triggered, false)
	expect.Equal(t, "waiting triggers", fmt.Sprint(whole.Waiting()), "[when s2 leads note secret]")
	got := text(whole, 0)
	if strings.Contains(got, "secret") {
		t.Errorf("the narration contains \"secret\", want a waiting note and a question's explanations hidden:\n%s", got)
	}
	expect.Contains(t, "narration", got, "`crash s1` is skipped")
}

func TestViaSendsOneRequest(t *testing.T) {
	s := playAndCheck(t, staged+`
at 0s timeout s2
at 100ms append c1 x a via s2
at 120ms expect not c1 waits
at 200ms append c1 x refused via s3
at 220ms expect not c1 waits
at 300ms isolate s2
at 300ms append c1 x b via s2
at 400ms expect c1 waits
at 600ms expect not c1 waits
at 600ms expect value x a
at 600ms heal
at 1s expect value x ab
at 1s expect s1 log 1 1 1`)
	var view cluster.View
	s.View(&view)
	expect.Equal(t, "C1 gave up its Append via the isolated S2", view.Clients[0].GaveUp, true)
	expect.Equal(t, "the idle C2 gave up", view.Clients[1].GaveUp, false)
	st, v := s.Stats(), s.Final()
	expect.Equal(t, "retries", st.Retries, 0)
	expect.Equal(t, "finished Appends", st.Appends, 1)
	wantNoViolation(t, v)
	expect.Equal(t, "requests in the narration", strings.Count(text(s, 0), "C1 asks"), 3)
}

// A late request of an abandoned operation may reach the log after later operations.
func TestViaNeverMakesACorrectClusterLookWrong(t *testing.T) {
	for seed := range slow.Count(12, 80) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(uint64(seed), 3))
			s := openText(t, fmt.Sprintf("seed %d\nservers 3\nclients 2\nworkload none\nfor 8s\nfaults crash,partition\nduplicate 10%%\nsnapshot 500\nwindow %d\nsessions %s\nreads %s\nat 0s reorder 25%% 100ms..400ms",
				seed, 1+seed%2*2, []string{"implicit", "1", "4"}[seed%3], []string{"log", "index"}[seed/6%2]))
			for i := range 80 {
				line := []string{"get c%d x", "append c%d x " + fmt.Sprint(i)}[r.IntN(2)] + []string{"", " via s1", " via s2", " via s3"}[r.IntN(4)]
				do(t, s, fmt.Sprintf(line, 1+r.IntN(2)))
				s.Advance(time.Duration(r.IntN(120)) * time.Millisecond)
			}
			do(t, s, "reorder 0%")
			s.AdvanceTo(ms(16000))
			if list := s.Judge().Violations(); len(list) > 0 {
				t.Fatalf("got the violations %+v, want none", list)
			}
			expect.Equal(t, "linearizable", s.Judge().Quick().Linearizable, check.Yes)
			expect.Equal(t, "C1 is still busy at 16 s", s.Busy(1), false)
			expect.Equal(t, "C2 is still busy at 16 s", s.Busy(2), false)
		})
	}
}

func TestViaDoesNotCallARefusalATimeout(t *testing.T) {
	s := playAndCheck(t, staged+`sessions 4
without give-up-expired
at 0s timeout s1
at 100ms put c1 x a
at 200ms expire c1
at 300ms put c1 x b via s1
at 350ms expect not c1 waits`)
	wantNotes(t, s, "S1 has refused the request, and C1 does not retry: put x b has no result")
}
