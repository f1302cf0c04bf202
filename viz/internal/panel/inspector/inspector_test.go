package inspector

import (
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/story"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/widget"
	"raftarium/viz/internal/widget/widgettest"
	"raftarium/viz/scene"
)

func TestTheInspectorLinksToTheExplanationAndTheQuestion(t *testing.T) {
	run, v := widgettest.Run(t, builtin.Code(), widgettest.LeaderScenario, 500*time.Millisecond)
	in := In{Trace: run.Session(), Question: widget.Item{Label: "Why?", Intent: widget.Say{Text: "Because."}}}
	s := widgettest.New(t, v, func(s *widgettest.Screen) {
		s.Frame.Options.Selected = scene.ThingCell(3, 2)
		new(Panel).Draw(s.Surface, s.Frame, s.Area, in)
	})
	if got, want := s.Press("inspector/story"), (widget.ShowExplanation{About: story.Subject{Index: 2, Term: 1}}); got != want {
		t.Errorf("pressing the explanation button of S3's entry 2:\n got %+v\nwant %+v", got, want)
	}
	expect.Equal(t, "the result of pressing the question 'Why?'", s.Press("inspector/outlook"), in.Question.Intent)
}

func TestTheCacheOfEventsFindsTheSameAsANewSearch(t *testing.T) {
	for _, thing := range []scene.Thing{scene.ThingServer(2), scene.ThingClient(1), scene.ThingCell(3, 2)} {
		t.Run(thing.ID(), func(t *testing.T) {
			run, v := widgettest.Run(t, builtin.Code(), widgettest.LeaderScenario, 0)
			var cache lastEvent
			for range 200 {
				run.Step()
				run.Session().View(v)
				got, want := cache.find(run.Session(), v, thing), new(lastEvent).find(run.Session(), v, thing)
				if got.ID != want.ID {
					t.Fatalf("after event %d, the cached last event is %d, want %d, as a new search finds", v.Events, got.ID, want.ID)
				}
			}
			if cache.found.ID == 0 {
				t.Errorf("%s has no event, want one within 200 steps", thing.ID())
			}
		})
	}
}
