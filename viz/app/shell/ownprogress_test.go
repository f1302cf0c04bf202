package shell

import (
	"fmt"
	"slices"
	"testing"

	"raftarium/internal/format/link"
	"raftarium/internal/teach/cases"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/dialog/library"
)

// savedBookmark returns the stored bookmark of a built-in scenario, after the shell has had time to save.
func (r *rig) savedBookmark(name string) library.Bookmark {
	r.tick(addressInterval)
	return r.library.LoadProgress(r.host).Lessons[name]
}

// moveToStep goes to a 1-based stop of the open lesson, as its list of stops does.
func (r *rig) moveToStep(step int) {
	r.settle()
	r.guide.JumpTo(step - 1)
	r.settle()
}

// solveCase answers the open case's last question, and goes to its end.
func (r *rig) solveCase() *rig {
	r.moveToStep(caseRuleQuestion + 1)
	r.answer(slices.IndexFunc(r.guide.Stops()[caseRuleQuestion].Ask.Choices, func(c script.Choice) bool { return c.Right }))
	r.moveToStep(caseEnd + 1)
	return r
}

func TestOpeningALinkIsNoProgress(t *testing.T) {
	names := []string{"case-3", "intro", "lesson-3"}
	for _, file := range slow.OneIn(10, cases.All()) {
		names = append(names, file.Name)
	}
	for _, name := range names {
		r := lessonStop(t, laptop, name, 1)
		for step := len(r.guide.Stops()); step > 1; step-- {
			r.OpenAddress(fmt.Sprintf("open=%s&step=%d", name, step), false)
			r.settle()
			if got := r.savedBookmark(name); got.Done || got.Step > 1 {
				t.Errorf("after a link to step %d of %s, the bookmark is %+v, want it unfinished at the start", step, name, got)
			}
		}
	}
}

func TestACaseIsSolvedByItsAnswersEvenAcrossAReload(t *testing.T) {
	r := lessonStop(t, laptop, "case-3", 1)
	for i, stop := range r.guide.Stops() {
		if stop.Ask == nil {
			continue
		}
		r.guide.JumpTo(i)
		r.settle()
		r = r.afterReload()
		expect.Equal(t, fmt.Sprint("solved before the answer at stop ", i), r.savedBookmark("case-3").Done, false)
		for index, choice := range stop.Ask.Choices {
			if choice.Right {
				r.answer(index)
				r.settle()
			}
		}
	}
	expect.Equal(t, "solved after the last answer", r.savedBookmark("case-3").Done, true)
}

func TestSomebodyElsesSolutionSolvesNoPuzzle(t *testing.T) {
	solver := open(t, laptop).inNewTab(link.Start{Open: "puzzle-1", Step: 99})
	solver.playMoves("Lose the next reply", "C1 pays")
	expect.Equal(t, "solved for the player", solver.savedBookmark("puzzle-1").Done, true)

	shared, err := solver.addressRun().Complete(solver.currentLink())
	solver.must(err)
	for name, l := range map[string]link.Start{"the shared link": shared, "the address bar": solver.addressBar()} {
		friend := open(t, laptop).inNewTab(l)
		_, showsWin := friend.guide.Solved()
		expect.Equal(t, name+" shows the win", showsWin, true)
		expect.Equal(t, "solved for a friend who opens "+name, friend.savedBookmark("puzzle-1").Done, false)
	}
}
