package shell

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
)

// libraryFile returns the built-in scenario with the given name.
func libraryFile(t *testing.T, name string) scenarios.Scenario {
	t.Helper()
	file, ok := scenarios.Find(name)
	if !ok {
		t.Fatalf("the test needs the scenario %q, but the library lacks it", name)
	}
	return file
}

// coverHost records the calls of CoverRun.
type coverHost struct {
	Host
	calls []bool
}

func (h *coverHost) CoverRun(covered bool) { h.calls = append(h.calls, covered) }

func TestTheLibraryHasAnEntryInTheHistoryWhileItIsOpen(t *testing.T) {
	r := open(t, laptop)
	host := &coverHost{Host: r.host}
	r.model.host = host
	for _, id := range []string{"button/library", "library/search", "dialog/close", "button/library"} {
		r.click(id)
		r.tick(1)
	}
	r.ShowLibrary(false) // Back
	r.tick(1)
	want := []bool{true, false, true}
	expect.DeepEqual(t, "CoverRun's arguments after opening, searching, closing and reopening the library, then Back", host.calls, want)
	expect.Equal(t, "the open dialog after Back", nameOf(r.screen.Dialog()), nameOf(onscreen.NoDialog))
}

func TestEachNameOfTheLibraryIsAnAddress(t *testing.T) {
	r := open(t, laptop)
	for _, sc := range slow.OneIn(5, scenarios.Library()) {
		r.OpenAddress(sc.Name, false)
		got := r.origin.file.Name
		expect.Equal(t, "#"+sc.Name+": the open file", got, sc.Name)
		expect.Equal(t, "#"+sc.Name+": the open dialog", nameOf(r.screen.Dialog()), nameOf(onscreen.NoDialog))
	}
	r.OpenAddress("lesson-3&step=2", false)
	r.settle()
	expect.Equal(t, "#lesson-3&step=2: the open file", r.currentLink().Open, "lesson-3")
	expect.Equal(t, "#lesson-3&step=2: the step", r.currentLink().Step, 2)
	r.OpenAddress("leson-1", false)
	r.tick(1)
	r.find("", "Did you mean lesson-1")
}

func TestDoLeavesATurnBasedTaskOnlyIfItsActionSucceeds(t *testing.T) {
	r := open(t, laptop)
	for lesson := 1; lesson <= len(r.library.Lessons); lesson += slow.Count(4, 1) {
		r.OpenAddress(fmt.Sprintf("open=lesson-%d&step=99", lesson), false)
		r.settle()
		err := r.Do("isolate s24")
		if err == nil {
			t.Errorf("lesson %v accepts \"isolate s24\", want an error for the unknown server", lesson)
		}
		expect.Equal(t, fmt.Sprintf("lesson %v, isolating an unknown server: still in the task", lesson), r.inTurnBasedTask(), true)
		r.mustDo("isolate s2")
		r.must(r.Advance("100ms"))
		r.tick(1)
		expect.Equal(t, fmt.Sprintf("lesson %v, after isolate s2: still in the task", lesson), r.inTurnBasedTask(), false)
		expect.Equal(t, fmt.Sprintf("lesson %v, after isolate s2: S2 is isolated", lesson), r.player.World.Isolated(2), true)
	}
}

func TestContinueInTheLibraryOpensTheIntroductionOnAFirstVisit(t *testing.T) {
	r := open(t, laptop)
	r.click("top/lessons")
	r.click("library/continue")
	if r.origin.file.Name != scenarios.Intro {
		t.Errorf("Continue opens %q, want the introduction", r.origin.file.Name)
	}
}

func TestTheLibraryShowsTheSummaryOfEachPuzzleAndLesson(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		r := open(t, size)
		r.key(">")
		for _, sc := range slices.Concat(r.library.Puzzles, r.library.Lessons) {
			id := "scenario/" + sc.Name
			if sc.Lesson() {
				id = "course/" + sc.Name
			}
			r.rest(r.scrollToTile(id))
			if shown := strings.Join(texts(r.list.Cmds), " "); !strings.Contains(shown, sc.Summary()) {
				t.Errorf("size %v: with the pointer on %s, want its summary %q on screen, but it is missing", size, id, sc.Summary())
			}
		}
	}
}

func TestATeachersCourseLeadsToTheBuiltInPathAndBack(t *testing.T) {
	own := scenarios.New("lesson-1", quiz) // it hides the built-in name
	r := openWith(t, laptop, Options{Library: []scenarios.Scenario{own}, Course: "mine"})
	r.click("library/other")
	r.click("course/lesson-1")
	r.tick(addressInterval)
	r.find("caption", "Lesson 1 of 14")
	l := r.host.history[len(r.host.history)-1]
	expect.Equal(t, "the address's name for the built-in lesson-1, whose name the teacher's file has taken", l.Open, "")
	if l.Scenario == "" {
		t.Error("the address lacks the built-in lesson's text, want it there because its name would open the teacher's file")
	}
	if r.host.values[progressKey] == "" {
		t.Error("the built-in course's progress is empty, want lesson 1 in it")
	}
	expect.Equal(t, "the progress in the teacher's course", r.host.values[progressKey+":mine"], "")

	r.key(">")
	r.click("library/other")
	r.tick(addressInterval)
	r.click("dialog/close")
	r.tick(1)
	r.find("caption", "Lesson 1 of 14")
	if mine := r.host.values[progressKey+":mine"]; mine != "" {
		t.Errorf("a look at the teacher's course stores the progress %s, want none", mine)
	}

	r.OpenAddress("lesson-1", false)
	r.settle()
	r.find("caption", "Lesson 1 of 1:")
	r.OpenAddress("puzzle-2", false)
	if got := r.puzzleNumber(); got != 2 {
		t.Errorf("the address of a built-in puzzle opens the puzzle %d, want 2", got)
	}
}

// manualHost is a host whose site has the manual.
type manualHost struct{ browsingHost }

func (*manualHost) Manual() string { return "manual/" }

func TestTheLibraryAndFinishedLessonsLinkToTheBook(t *testing.T) {
	for _, size := range slow.OneIn(2, []draw.Point{laptop, handset}) {
		r := open(t, size)
		host := &manualHost{browsingHost{Host: r.host}}
		r.model.host = host
		follow := func(id, want string) {
			t.Helper()
			host.pages = nil
			r.click(id)
			if !slices.Equal(host.pages, []string{want}) {
				t.Errorf("size %v: a click on %s in %q opens the pages %q, want only %q", size, id, r.name, host.pages, want)
			}
		}
		r.key(">")
		follow("library/book", "manual/book.html")
		follow("library/exercises", "manual/exercises.html")
		r.OpenAddress("intro&step=99", false)
		r.settle()
		follow("stops/chapter", "manual/intro.html")

		for name, chapter := range map[string]string{"lesson-3": "lesson-3", "lesson-10": "lesson-10", "puzzle-1": "lesson-8", "puzzle-12": "lesson-6"} {
			r.OpenAddress(name+"&step=99", false)
			r.settle()
			if r.tree.Find("task/chapter") != nil {
				t.Errorf("size %v: %s offers its chapter before the end, want it only afterwards", size, name)
			}
			r.Apply(r.guide.TurnPlayer.PlaySolution)
			for !r.guide.Turns.Attempt().Over() {
				r.Apply(r.guide.TurnPlayer.FinishTurn)
				r.tick(1)
			}
			r.settle()
			follow("task/chapter", "manual/"+chapter+".html")
		}
	}
}

func TestAnEmptySearchInACourseOfLessonsOpensNothing(t *testing.T) {
	lesson := libraryFile(t, "lesson-1")
	for _, query := range []string{"", "  "} {
		r := openWith(t, laptop, Options{Library: []scenarios.Scenario{scenarios.New("mine", lesson.Text)}})
		if problem := searchForm.submit(r.model, query); problem == "" {
			t.Errorf("the blank search query %q is accepted, want an error in the field", query)
		}
	}
}
