package shell

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/navigation"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/player/playback"
)

var projector = draw.Point{X: 1280, Y: 720}

func TestEveryScenarioPlaysToItsEndWithEachChoice(t *testing.T) {
	slow.Test(t, "plays the whole library")
	for _, sc := range scenarios.Library() {
		t.Run(sc.Name, func(t *testing.T) {
			r := open(t, wide)
			r.Apply(setSpeed{playback.Fastest})
			r.OpenAddress("open="+sc.Name, true)
			for i, stop := range r.guide.Stops() {
				r.restsAt(i)
				if stop.Task {
					r.find("task/title", stop.Text)
					r.solveInTurns()
				} else {
					r.find("caption/text", stop.Text)
				}
				if stop.Ask == nil {
					r.click("stops/next")
					continue
				}
				for k, choice := range stop.Ask.Choices {
					if k > 0 {
						r.click("stops/back")
						r.restsAt(i)
					}
					r.click("choice/" + strconv.Itoa(k+1))
					r.restsAt(i + 1)
					if !sc.Lesson() || !choice.Right { // a lesson's note explains the right choice
						r.find("caption/more/1", choice.Reply)
					}
					if lead := r.node("caption/lead").Label; strings.HasPrefix(lead, "Correct") != choice.Right {
						t.Errorf("stop %d: the choice %q (right: %t) gets the feedback %q, want \"Correct\" for exactly the right choices", i+1, choice.Text, choice.Right, lead)
					}
				}
			}
			expect.Equal(t, "the scenario counts as done (only lessons and puzzles do)", r.progress.Lessons[sc.Name].Done, sc.Lesson() || sc.Topic() == scenarios.Puzzles)
		})
	}
}

// solveInTurns clicks the moves of the open task's solution.
func (r *rig) solveInTurns() {
	r.t.Helper()
	r.endGlide()
	r.playMoves(r.guide.Turns.Attempt().Task.Solution...)
	r.wantTaskTitle("the fewest possible")
}

// solve completes a task without moves with each of its solutions.
func (r *rig) solve(task int) {
	r.t.Helper()
	text := readTestdata(r.t, r.origin.file.Name+".solution")
	for solution := range strings.SplitSeq(strings.TrimSpace(text), "\n\n") {
		r.Apply(navigation.GoToStop(task))
		r.restsAt(task)
		for line := range strings.Lines(solution) {
			if strings.HasPrefix(line, "#") {
				continue
			}
			wait, action, _ := strings.Cut(strings.TrimSpace(line), " ")
			d, err := time.ParseDuration(wait)
			r.must(err)
			for to := r.view.Now.Add(d); r.view.Now < to; {
				r.must(r.Pass(to.Sub(r.view.Now)))
			}
			r.mustDo(action)
		}
		praise, _ := r.guide.Task()
		r.player.Playing = praise == ""
		r.playOn()
		r.tick(addressInterval)
		r.find("caption/lead", "Done")
	}
}

func TestEveryStopIsLegibleInALectureHall(t *testing.T) {
	slow.Test(t, "draws each stop of each lesson")
	for _, sc := range append(timedLessons(t), scenarios.Library()...) {
		t.Run(sc.Name, func(t *testing.T) {
			r := open(t, projector)
			r.Apply(setPresenting{true})
			r.Apply(openFromLibrary{Scenario: &sc})
			for i, stop := range r.guide.Stops() {
				r.Apply(navigation.GoToStop(i))
				if r.restsAt(i); r.player.AtQuestion() {
					r.Apply(navigation.Next{}) // it lists the choices
					r.restsAt(i)
				}
				sentence := ""
				for _, c := range r.List().Cmds {
					least := float32(36)
					if len(c.Text) == len("S1") && c.Text[0] == 'S' { // a chip has a smaller type within its rim
						least = 30
					}
					if c.Op == draw.OpText && c.Size >= least && r.areas.Headline.Contains(c.Center) {
						sentence += c.Text + " "
					}
					if c.Op == draw.OpText && c.Size < 20 && c.Text != r.node("clock").Label {
						t.Errorf("stop %d: %q has the font size %v, want at least 20", i+1, c.Text, c.Size)
					}
				}
				if !strings.HasPrefix(strings.ReplaceAll(sentence, " ", ""), strings.ReplaceAll(stop.Text, " ", "")) {
					t.Errorf("stop %d: the caption's text in large type is %q, want it to start with %q", i+1, sentence, stop.Text)
				}
			}
		})
	}
}

// scrollToTile turns the wheel in the library until the middle of a tile is visible, and returns its ID.
func (r *rig) scrollToTile(id string) string {
	r.t.Helper()
	wheel := mouse(r.areas.Whole.Center(), false, false, false)
	wheel.Wheel.Y = 200
	for range 50 {
		if n := r.Tree().Find(id); n != nil && !n.Rect.Empty() && r.areas.Whole.Inset(20).Contains(n.Rect.Center()) {
			return id
		}
		r.do(wheel)
		r.tick(1)
	}
	r.t.Fatalf("%s: want the tile %q in the library, but scrolling never reveals it", r.where(), id)
	return ""
}

func TestTheLibraryPausesTheRunAndSearchesItsScenarios(t *testing.T) {
	r := open(t, wide)
	r.player.Playing = true
	r.key(">")
	at := r.view.Now
	r.tick(10)

	if r.view.Now != at {
		t.Errorf("behind the library, the run plays on to %v, want it paused at %v", r.view.Now, at)
	}
	r.typeText("torn")
	if r.tree.Find("scenario/figure-8") != nil {
		t.Error("the search for \"torn\" lists Figure 8, want it filtered out")
	}
	r.key("Enter")
	expect.Equal(t, "after Enter: the open file", r.origin.file.Name, "torn-write")
	expect.Equal(t, "after Enter: the open dialog", nameOf(r.screen.Dialog()), nameOf(onscreen.NoDialog))
}

func TestEachSideOfAPartitionCountsItsMajorityByItsOwnConfiguration(t *testing.T) {
	r := open(t, wide)
	r.OpenAddress("open=lesson-10&step=4", true)
	r.playOn()
	r.find("stage/side/2", "Majority: 2 of 3")
	r.find("stage/side/1", "Majority: 3 of 5")
}

func TestTheTimelineHasBothPanelsOfFigure8(t *testing.T) {
	r := open(t, wide)
	r.OpenAddress("open=figure-8", true)
	r.settle()
	if all := r.travel.Futures(); len(all) < 2 {
		t.Errorf("got %d futures, want one each for panels (d) and (e)", len(all))
	} else if all[1].End().At != all[0].End().At {
		t.Errorf("panel (d) ends at %v, and panel (e) at %v, want the same time", all[0].End().At, all[1].End().At)
	}
}
