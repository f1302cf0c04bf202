package shell

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"raftarium/internal/format/link"
	"raftarium/internal/teach/cases"
	"raftarium/internal/teach/rulelesson"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

// addressBar returns the page's own address.
func (r *rig) addressBar() link.Start {
	r.settle()
	r.updateAddress()
	return r.host.history[len(r.host.history)-1]
}

// inNewTab opens l in a new shell with the same stored values.
func (r *rig) inNewTab(l link.Start) *rig {
	again := openWith(r.t, r.size, Options{Host: &memory{values: maps.Clone(r.host.values)}, Lesson: rulelesson.For})
	again.OpenAddress(l.Encode(), true)
	again.settle()
	return again
}

// afterReload returns the shell that F5 leads to.
func (r *rig) afterReload() *rig { return r.inNewTab(r.addressBar()) }

// sameAfterReload checks that next has the same result whether or not the page is reloaded first.
func (r *rig) sameAfterReload(next func(*rig) string) {
	r.t.Helper()
	reloaded := r.afterReload()
	r.tick(addressInterval)
	reloaded.tick(addressInterval)
	if got, want := next(reloaded), next(r); got != want {
		r.t.Errorf("want the same result with and without a reload, got:\nafter a reload: %s\nwithout one:    %s", got, want)
	}
}

// freePlayWithACrash returns free play at 2s, in which the user has crashed S1 at 1s.
func freePlayWithACrash(t *testing.T) *rig {
	r := open(t, wide).lead()
	r.mustDo("crash s1")
	r.Pass(time.Second)
	return r
}

// lessonWithACrash returns a lesson in which the user has crashed S2 at the given step.
func lessonWithACrash(t *testing.T, name string, step int) *rig {
	r := open(t, wide)
	r.OpenAddress(fmt.Sprintf("open=%s&step=%d", name, step), true)
	r.settle()
	r.mustDo("crash s2")
	r.Pass(50 * time.Millisecond)
	return r
}

// actionsPlayed plays on, and lists the run's actions.
func (r *rig) actionsPlayed() string {
	r.Pass(3 * time.Second)
	return fmt.Sprintf("the actions are %q", r.lines())
}

func TestAfterAReloadStartAgainDropsMyActions(t *testing.T) {
	freePlayWithACrash(t).sameAfterReload(func(r *rig) string {
		r.key("Shift+Home")
		return r.actionsPlayed()
	})
}

func TestAfterAReloadNewSeedDropsMyActions(t *testing.T) {
	freePlayWithACrash(t).sameAfterReload(func(r *rig) string {
		r.key("N")
		return r.actionsPlayed()
	})
}

func TestAfterAReloadNewSeedKeepsTheSliders(t *testing.T) {
	freePlayWithACrash(t).sameAfterReload(func(r *rig) string {
		r.mustDo("loss 20%")
		r.key("N")
		return "the loss is " + r.view.Network.Loss.String()
	})
}

// docs/stage.md: "The new future leaves out your own later actions".
func TestAfterAReloadANewFutureOmitsMyLaterActions(t *testing.T) {
	freePlayWithACrash(t).sameAfterReload(func(r *rig) string {
		r.must(r.Seek("0.5s"))
		r.mustDo("crash s2")
		return r.actionsPlayed()
	})
}

func TestAfterAReloadALessonShelvesMyRun(t *testing.T) {
	freePlayWithACrash(t).sameAfterReload(func(r *rig) string {
		r.OpenAddress("open=lesson-1", false)
		return fmt.Sprintf("opening a lesson shelves %d runs", len(r.shelf))
	})
}

func TestAfterAReloadFreePlayStillMakesProposals(t *testing.T) {
	freePlayWithACrash(t).sameAfterReload(func(r *rig) string { return "the caption says: " + r.currentCaption().Text })
}

func TestAfterAReloadALessonKeepsItsStyle(t *testing.T) {
	lessonWithACrash(t, "lesson-5", 1).sameAfterReload(func(r *rig) string {
		r.guide.JumpTo(3)
		r.settle()
		compares := r.lessonComparison() != nil
		r.key("PageDown")
		return fmt.Sprintf("comparison drawn: %v, next caption: %q", compares, r.guide.Caption().Text)
	})
}

func TestAfterAReloadADemonstrationKeepsItsRuleAndStartsAgainWithoutMyAction(t *testing.T) {
	const action = "duplicate 7%"
	for _, name := range someDemonstrations() {
		t.Run(name, func(t *testing.T) {
			r := watch(t, laptop, name)
			scripted := r.stepsOfFutures()
			r.perform(action, "10us") // too short for a violation, whose card would replace the caption

			r = r.afterReload()
			expect.Contains(t, "the steps after the reload", r.stepsOfFutures(), action)
			expect.Contains(t, "the line that replaces the title", r.node("caption/lead").Label, "Your experiment")

			returned := r.afterReload()
			returned.click(returned.find("stops/", "Back to").ID)
			returned.settle()
			expect.Contains(t, "the title back at the note", returned.node("caption/title").Label, "The rule: ")

			r.key("Shift+Home")
			r.Dismiss() // the toast covers the title
			r.playOn()
			expect.Equal(t, "the steps after Start again", r.stepsOfFutures(), scripted)
			expect.Contains(t, "the title after Start again", r.node("caption/title").Label, "The rule: ")
		})
	}
}

func TestAfterAReloadUndoReturnsToTheLesson(t *testing.T) {
	lessonWithACrash(t, "lesson-1", 2).sameAfterReload(func(r *rig) string {
		r.key("Backspace")
		r.settle()
		return fmt.Sprintf("%d futures, in an experiment: %v", len(r.travel.Futures()), r.guide.InUnscriptedFuture())
	})
}

// If a reload lengthened the experiment to the scenario's end, the next action would be in the past.
func TestAfterAReloadAnActionContinuesTheExperiment(t *testing.T) {
	lessonWithACrash(t, "lesson-1", 2).sameAfterReload(func(r *rig) string {
		end := r.travel.Current().Until()
		r.mustDo("crash s3")
		return fmt.Sprintf("the experiment ended at %v, and there are now %d futures", end, len(r.travel.Futures()))
	})
}

func TestAfterAReloadALessonStaysLeft(t *testing.T) {
	r := open(t, wide)
	r.OpenAddress("open=lesson-3&step=1", true)
	r.settle()
	r.guide.Leave()
	r.Pass(10 * time.Millisecond)
	r.sameAfterReload(func(r *rig) string {
		r.Pass(2 * time.Second)
		return fmt.Sprintf("at %v, in the lesson: %v, held by a question: %v", r.view.Now, r.guide.Active(), r.player.AtQuestion())
	})
}

func TestAfterAReloadAPassedQuestionStaysClosed(t *testing.T) {
	r := lessonWithACrash(t, "lesson-5", 6)
	r.must(r.Seek("100ms"))
	r.sameAfterReload(func(r *rig) string { return fmt.Sprintf("the open question is %q", r.guide.Questions.OpenText()) })
}

func TestNewSeedIgnoresTheRecoveryAtTheEndOfARun(t *testing.T) {
	for action, want := range map[string]string{"crash s1": "20% 2ms", "loss 5%": "5% 2ms", "loss 0%": "0% 2ms", "disk 7ms": "20% 7ms"} {
		for _, played := range []time.Duration{time.Second, 5 * time.Second} {
			t.Run(fmt.Sprintf("%s, then %v", action, played), func(t *testing.T) {
				r := open(t, wide)
				r.do(Tick{Files: []File{{Name: "lossy.txt", Text: "loss 20%\ndisk 2ms\nfaults disk\nworkload none\nfor 5s\n"}}})
				r.mustDo(action)
				r.Pass(played)
				r.key("N")
				expect.Equal(t, "the message loss and disk latency after New seed", fmt.Sprint(r.view.Network.Loss, r.view.Network.Disk), want)
			})
		}
	}
}

func TestABookmarkOutlivesItsLibraryFile(t *testing.T) {
	// To a bookmark of lesson 1, lesson 5 is a file that has changed completely.
	for _, file := range []string{"lesson-5", "deleted"} {
		t.Run("the file becomes "+file, func(t *testing.T) {
			r := lessonWithACrash(t, "lesson-1", 2)
			bookmark := r.addressBar()
			bookmark.Open = file
			later := r.inNewTab(bookmark)
			expect.Equal(t, "the bookmarked run's digest, compared with the original's", later.view.Digest, r.view.Digest)
			expect.Equal(t, "the bookmarked run uses a built-in lesson's drawings", owner{later.model}.Setting().BuiltIn, false)

			r.key("Shift+Home")
			later.key("Shift+Home")
			expect.Equal(t, "the bookmarked run's steps after Start again", later.stepsOfFutures(), r.stepsOfFutures())
		})
	}
}

func TestAfterAReloadTheSendersActionsStayInTheScenario(t *testing.T) {
	sender := freePlayWithACrash(t)
	sender.copyLink()
	_, fragment, _ := strings.Cut(sender.host.copied, "#")
	shared, err := link.Parse(fragment)
	if err != nil {
		t.Fatalf("parsing the copied link: %v", err)
	}
	expect.Equal(t, "the reload state, which a shared link must omit", shared.Reload, link.Reload{})

	r := sender.inNewTab(shared)
	r.mustDo("crash s2")
	r = r.afterReload()
	r.pressNodes("button/more")
	r.settle()
	r.click("button/rewind")
	expect.Contains(t, "the toast after Start again", r.screen.Toast().Text, "with the actions saved in its link")
	expect.Equal(t, "the run after Start again", r.actionsPlayed(), `the actions are ["crash s1"]`)
}

func TestAnAddressWithAnUnusableBaseOpensLikeASharedLink(t *testing.T) {
	r := freePlayWithACrash(t)
	for _, base := range []string{"", "nonsense", "servers 1"} {
		l := r.addressBar()
		l.Reload.Base = base
		opened := r.inNewTab(l)
		expect.Equal(t, fmt.Sprintf("base %q: the opened run's digest, compared with the original's", base), opened.view.Digest, r.view.Digest)
		expect.Len(t, fmt.Sprintf("base %q: the scenario's steps, which should be the user's crash", base), opened.player.Base.Steps, 1)
	}
}

func TestABookmarkOfADifferentRunStaysInTheAddressBar(t *testing.T) {
	r := freePlayWithACrash(t)
	l := r.addressBar()
	l.Digest = "00000000"
	opened := r.inNewTab(l)
	before := opened.host.writes
	opened.tick(addressInterval + 1)
	expect.Equal(t, "changes of the address after opening a bookmark with a wrong digest", opened.host.writes-before, 0)
}

func TestAfterAReloadACaseKeepsItsQuestionAndGuesses(t *testing.T) {
	describe := func(r *rig) string {
		text := fmt.Sprintf("stop %d, choosing: %v, caption: %s %s, ruled out:", r.guide.Current(), r.guide.Case.Choosing(), r.guide.Caption().Lead, r.guide.Caption().Text)
		for choice := range 5 {
			text += fmt.Sprint(" ", r.guide.Case.RuledOut(choice))
		}
		return text
	}
	keys := strings.Fields("1 2 3 4 5 1 2 3 PageUp PageUp")
	for seed, file := range cases.All()[:slow.Count(3, len(cases.All()))] {
		random := rand.New(rand.NewPCG(uint64(seed), 0))
		r := openCaseAt(t, handset, file.Name, caseStepQuestion)
		var pressed []string
		for len(pressed) < 8 && r.guide.Case.Choosing() {
			pressed = append(pressed, keys[random.IntN(len(keys))])
			r.keysInCase(pressed[len(pressed)-1])
			if r.guide.Case.Choosing() {
				expect.Equal(t, fmt.Sprintf("%s after %q and a reload", file.Name, pressed), describe(r.afterReload()), describe(r))
			}
		}
	}
}

func TestDamagedGuessesLeaveACaseOpen(t *testing.T) {
	for _, guesses := range []string{"7", "7-1", "7-1-99", "99-1-0", "3-1-0", "-1-1", "x", "7-1-0-1-2-3-4"} {
		r := open(t, handset)
		r.OpenAddress("open="+cases.All()[0].Name+"&step=8&guesses="+guesses, true)
		r.settle()
		expect.Equal(t, "the choices are offered with guesses="+guesses, r.guide.Case.Choosing(), true)
	}
}

func TestALinkNeverMovesALessonsBookmarkBack(t *testing.T) {
	const saved = 5
	for step := 1; step <= saved+1; step++ {
		r := open(t, handset).inNewTab(link.Start{Open: "lesson-3"})
		r.moveToStep(saved)
		r = r.inNewTab(link.Start{Open: "lesson-3", Step: step})
		bookmark := func() int { return r.library.LoadProgress(r.host).Lessons["lesson-3"].Step }
		expect.Equal(t, fmt.Sprint("the bookmark after a link to step ", step), bookmark(), saved)

		r.guide.JumpTo(step)
		r.settle()
		expect.Equal(t, fmt.Sprint("the bookmark one stop after step ", step), bookmark(), max(saved, step+1))
	}
}

func TestAnEmbeddedPuzzlesAddressHasItsMoves(t *testing.T) {
	r := open(t, handset).inNewTab(link.Start{Open: "puzzle-2", Step: 99, Embed: true, Paused: true})
	r.playMoves("Cut off S1", "Time out S2")

	reloaded := r.afterReload()
	expect.Equal(t, "the reloaded puzzle is embedded", reloaded.embedded, true)
	expect.Len(t, "the moves after a reload", reloaded.guide.Turns.Attempt().Moves, 2)
}
