package shell

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/failure"
	"raftarium/internal/failedtest"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/testdata/stale"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/web/link"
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

// untilRepeat returns the run stale.ThenRepeat at its first repeated write, which is its second violation.
func untilRepeat(t *testing.T) (*script.Scenario, *cluster.Session, check.Violation) {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(stale.ThenRepeat), "")
	if err != nil {
		t.Fatal(err)
	}
	s, err := failure.After(t.Context(), code, sc, 282)
	if err != nil {
		t.Fatal(err)
	}
	return sc, s, s.Judge().Violations()[0]
}

func TestALinkFromBeforeTimeOrderExplainsTheViolationAtItsMoment(t *testing.T) {
	sc, _, repeat := untilRepeat(t)
	start, err := failure.Before(t.Context(), code, sc, 1, repeat)
	if err != nil {
		t.Fatal(err)
	}
	r := follow(t, laptop, start.Encode())
	expect.Equal(t, "the explanation", r.explainedViolation(), repeat.Text)
	expect.Equal(t, "its subject", r.explanation.About().String(), "violation:2@282")
}

func TestAFailedTestExplainsItsOwnViolationAfterAnEarlierOne(t *testing.T) {
	_, s, repeat := untilRepeat(t)
	var view cluster.View
	s.View(&view)
	f := failedtest.Failure{Test: "example", Message: "a repeat", At: s.Now(), Events: s.Events(), State: failedtest.StateOf(&view), Violation: 1}
	r := follow(t, laptop, link.Start{Scenario: f.Annotate(stale.ThenRepeat)}.Encode())
	r.click("failure/why")
	expect.Equal(t, fmt.Sprint("the explanation of ", r.explanation.About()), r.explainedViolation(), repeat.Text)
}
