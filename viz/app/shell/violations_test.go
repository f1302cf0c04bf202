package shell

import (
	"strings"
	"testing"
	"time"

	"raftarium/internal/failure"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/testdata/stale"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/exercises/lab"
)

// explainedViolation waits for the open explanation, and returns the text of the violation that it ends with.
func (r *rig) explainedViolation() string {
	r.t.Helper()
	r.tick(2 * TicksPerSecond)
	lines := r.explanation.Job().Lines
	if len(lines) == 0 {
		r.t.Fatalf("%s has no explanation, want one", r.explanation.About())
	}
	return lines[len(lines)-1].Detail
}

func TestALinkExplainsTheViolationWithItsNumberInTheReport(t *testing.T) {
	stale.EachOvertaken(t, code, func(t *testing.T, run stale.Run) {
		for i, v := range run.All[:min(len(run.All), 3)] {
			start, err := failure.Before(t.Context(), code, run.Scenario, i+1, v)
			if err != nil {
				t.Fatalf("making the link to violation %d: %v", i+1, err)
			}
			r := follow(t, laptop, start.Encode())
			expect.Equal(t, "the explanation of "+start.About, r.explainedViolation(), v.Text)
			expect.Equal(t, "the event after the playhead", r.view.Events+1, v.Event)
			next := r.player.NextViolation(r.explanation.About())
			if next == nil || next.Text != v.Text {
				t.Errorf("%s: the next violation is %+v, want %q", start.About, next, v.Text)
			}
		}
	})
}

// firstRepeat returns the scenario stale.ThenRepeat and its first repeated write, which is its second violation.
func firstRepeat(t *testing.T) (*script.Scenario, check.Violation) {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(stale.ThenRepeat), "")
	if err != nil {
		t.Fatal(err)
	}
	s, err := failure.After(t.Context(), code, sc, 282)
	if err != nil {
		t.Fatal(err)
	}
	return sc, s.Judge().Violations()[0]
}

func TestALinkFromBeforeTimeOrderExplainsTheViolationAtItsMoment(t *testing.T) {
	sc, repeat := firstRepeat(t)
	start, err := failure.Before(t.Context(), code, sc, 1, repeat)
	if err != nil {
		t.Fatal(err)
	}
	r := follow(t, laptop, start.Encode())
	expect.Equal(t, "the explanation", r.explainedViolation(), repeat.Text)
	expect.Equal(t, "its subject", r.explanation.About().String(), "violation:2@282")
}

func TestAFailedTestExplainsItsOwnViolationAfterAnEarlierOne(t *testing.T) {
	steps := func(r *lab.T) {
		for _, action := range []string{"timeout s1", "isolate s3", "put c1 x A", "get c2 x via s3", "lose reply c1", "append c1 y B"} {
			r.Do("%s", action)
			r.Wait(200 * time.Millisecond)
		}
		r.Wait(5 * time.Second)
	}
	config := lab.Settings("servers 3", "clients 2", "without reads-through-log session-table")
	e := lab.Exercise{Number: 9, Judged: check.Properties(), Tests: []lab.Test{{Name: "example", Points: 1, Config: config, Play: lab.Steps(steps)}}}
	res := e.Run(code, lab.Options{Whole: true}, nil, nil)[0] // a reduced run would lack the stale read
	expect.Equal(t, "the repeated write's number, after the stale read", res.Violation, 2)
	expect.Contains(t, "the saved run, whose number earlier releases wrote too", res.Scenario, " violation=1")

	r := follow(t, laptop, res.Link)
	r.click("failure/why")
	expect.Contains(t, "the explanation", r.explainedViolation(), `append "y" "B" again`)
}
