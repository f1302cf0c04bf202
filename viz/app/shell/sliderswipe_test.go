package shell

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/panel/more"
	"raftarium/viz/ui"
)

// touchPath puts a finger on the first point, moves it through the others and lifts it.
func (r *rig) touchPath(points ...draw.Point) {
	for i, p := range points {
		r.do(Tick{Devices: ui.Devices{Fingers: []ui.Finger{{ID: 1, At: p, End: i == len(points)-1}}}})
	}
	r.tick(2)
}

// endOfSlider scrolls a slider into view, and returns a point near the right end of its track.
func (r *rig) endOfSlider(id string) draw.Point {
	track := r.node(r.more("slider/" + id)).Rect
	return draw.Point{X: track.X + track.W - 8, Y: track.Center().Y}
}

func TestASwipeFromASliderScrollsAndSetsNothing(t *testing.T) {
	swipes := map[string][]draw.Point{
		"straight":               {{Y: -3}, {Y: -20}, {Y: -40}},
		"slanted":                {{X: -5, Y: -5}, {X: -40, Y: -40}},
		"after a sideways roll":  {{X: -9}, {X: -10, Y: -20}, {X: -10, Y: -40}},
		"with a sideways finish": {{Y: -40}, {X: -100, Y: -40}},
	}
	r := open(t, handset).lead()
	run := r.travel
	for _, slider := range more.Sliders {
		for name, offsets := range swipes {
			what := fmt.Sprintf("after a swipe %s from %s, ", name, slider.ID)
			path := []draw.Point{r.endOfSlider(slider.ID)}
			direction := float32(1)
			if r.morePanel.ScrollY > 0 { // there may be nothing below
				direction = -1
			}
			for _, by := range offsets {
				path = append(path, draw.Point{X: path[0].X + by.X, Y: path[0].Y + direction*by.Y})
			}
			value := slider.Value(r.sliderRun())
			scroll := r.morePanel.ScrollY

			r.touchPath(path...)
			expect.Equal(t, what+"its value", slider.Value(r.sliderRun()), value)
			expect.Equal(t, what+"the run is the same", r.travel == run, true)
			expect.Equal(t, what+"the panel has scrolled", r.morePanel.ScrollY != scroll, true)
		}
	}
	r.wantActions()
}

func TestAFingerSetsASliderByATapOrASidewaysDrag(t *testing.T) {
	r := open(t, handset).lead()
	end := r.endOfSlider("clients")
	r.tap(end)
	r.wantActions("clients 9")

	r.touchPath(end, draw.Point{X: end.X - 20, Y: end.Y + 4}, draw.Point{X: 0, Y: end.Y + 60})
	r.wantActions("clients 9", "clients 0")
	expect.Equal(t, "the scroll position after the drag", r.morePanel.ScrollY, 0)
}

func TestASwipeFromAChartsTimeAxisKeepsThePlayhead(t *testing.T) {
	r := open(t, handset).lead()
	r.Apply(showTab{onscreen.TabSpaceTime})
	r.tick(2)
	end := r.view.Now
	taps := 0
	for y := r.areas.Stage.Y; y < r.areas.Stage.Y+120; y += 10 {
		at := draw.Point{X: r.size.X / 2, Y: y}
		if r.tree.At(at) != nil && r.tree.At(at).Role == ui.RoleButton {
			continue
		}
		r.touchPath(at, draw.Point{X: at.X, Y: y + 60})
		r.settle()
		expect.Equal(t, fmt.Sprint("the playhead after a swipe from y = ", y), r.view.Now, end)

		r.tap(at)
		r.settle()
		if r.view.Now != end {
			taps++
			r.goTo(end)
		}
	}
	if taps == 0 {
		t.Error("no tap moved the playhead, want some of the swipes to start on the time axis")
	}
}

func TestASettingThatStartsANewRunSaysWhereTheOldOneIs(t *testing.T) {
	for _, id := range []string{"servers", "election", "spread", "snapshot", "sessions", "window", "uncommitted"} {
		stops := more.FindSlider(id).Stops()
		r := open(t, handset).lead()
		r.slide(id, stops[2])
		expect.Contains(t, id+": the message if the user has only watched", r.screen.Toast().Text, "Undo brings the old run back.")

		r = open(t, handset).lead()
		r.perform("add s6")
		r.slide(id, stops[1])
		expect.Contains(t, id+": the message after an action", r.screen.Toast().Text, "Your old run is under Lessons.")
		expect.Contains(t, id+": the message after adding a server", r.screen.Toast().Text, fmt.Sprintf("with %d servers", len(r.view.Servers)))
		expect.Contains(t, id+": the runs under Lessons", strings.Join(r.shelf.Labels(), "\n"), "add s6")
	}
}

func TestANewSettingLeavesOutTheScenariosNotes(t *testing.T) {
	for _, name := range []string{"election-restriction", "lesson-3"} {
		file, _ := scenarios.Find(name)
		r := open(t, laptop)
		r.Apply(openFromLibrary{Scenario: &file})
		r.settle()
		r.Apply(newSeed{r.view.Seed})
		expect.Equal(t, name+" has stops with its own seed", r.guide.Active(), true)

		r.Apply(newSeed{r.view.Seed + 1})
		r.settle()
		expect.Equal(t, name+" has stops with another seed", r.guide.Active(), false)
		expect.Contains(t, name+": the message", r.screen.Toast().Text, "The notes don't apply")
	}
}
