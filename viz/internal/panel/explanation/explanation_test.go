package explanation_test

import (
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/story"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/panel/explanation"
	"raftarium/viz/internal/widget"
	"raftarium/viz/internal/widget/widgettest"
)

func TestAnExplanationsLineLinksToItsEvent(t *testing.T) {
	run, v := widgettest.Run(t, builtin.Code(), widgettest.LeaderScenario, 500*time.Millisecond)
	var p explanation.Panel
	p.Show(story.Subject{Index: 2})
	s := widgettest.New(t, v, func(s *widgettest.Screen) { p.Draw(s.Surface, s.Frame, s.Area, explanation.In{}) })
	if got := s.Node("story/none").Label; !strings.HasPrefix(got, "Searching") {
		t.Errorf("before the first call of Work, the panel says %q, want it to begin with 'Searching'", got)
	}
	if !p.Work(run, 100_000) {
		t.Fatal("Work on a new explanation = false, want true, because its lines have changed")
	}
	if lines := p.Job().Lines; len(lines) < 2 {
		t.Fatalf("the explanation of entry 2 has the lines %+v, want at least 2", lines)
	}
	s.Layout()
	if got, want := s.Press("story/1"), (widget.Visit{Event: p.Job().Lines[1].Event}); got != want {
		t.Errorf("pressing the second line gives %+v, want a visit to its event, %+v", got, want)
	}
	p.Show(s.Press("story/close").(widget.ShowExplanation).About)
	expect.Equal(t, "IsOpen() after pressing Close", p.IsOpen(), false)
}

func TestANewExplanationStartsWithASmallShareOfTheBudget(t *testing.T) {
	run, _ := widgettest.Run(t, builtin.Code(), widgettest.LeaderScenario, 10*time.Second)
	events := int(run.End().Events)
	var p explanation.Panel
	ticksWith := func(budget int) (ticks int) {
		p.Show(story.Subject{Client: 1, Seq: 1_000_000}) // it never starts, so the job replays every event
		defer p.Close()
		for ; p.Job().Pending(run); ticks++ {
			p.Work(run, budget)
		}
		return ticks
	}

	const smallBudget, maxDelay = 16, 9
	if got, want := ticksWith(smallBudget), events/smallBudget+maxDelay; got > want {
		t.Errorf("replaying %d events takes %d ticks with a budget of %d, want at most %d", events, got, smallBudget, want)
	}
	if got := ticksWith(events); got < 5 {
		t.Errorf("an explanation that fits in one tick's budget takes %d ticks, want it spread over at least 5", got)
	}
}
