package library

import (
	"fmt"
	"testing"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget/widgettest"
	"raftarium/viz/ui"
)

var (
	laptop = draw.Rect{W: 1366, H: 657}
	phone  = draw.Rect{W: 390, H: 664}
)

func showIn(t *testing.T, l *Library, window draw.Rect, marks map[string]Bookmark) *widgettest.Screen {
	return widgettest.New(t, nil, func(s *widgettest.Screen) {
		s.Dialog.Window = window
		s.Surface.Touch = window == phone
		l.Draw(s.Surface, s.Dialog, In{Progress: &Progress{Lessons: marks}, Narrow: window == phone, HasBugs: true})
	})
}

func wantOnScreen(t *testing.T, s *widgettest.Screen, ids ...string) {
	t.Helper()
	for _, id := range ids {
		r, window := s.Node(id).Rect, s.Dialog.Window
		if r.H < s.Surface.ControlHeight() {
			t.Errorf("in a %vx%v window, the control %q is %v points high, want at least %v", window.W, window.H, id, r.H, s.Surface.ControlHeight())
		}
		if r.Y+r.H > window.H || r.X+r.W > window.W {
			t.Errorf("the control %q is at %+v, want all of it inside the %vx%v window", id, r, window.W, window.H)
		}
	}
}

func TestTheLibrarysFirstScreenShowsTheWholeLearningPath(t *testing.T) {
	l := New(nil, "")
	buttons := []string{continueID, "library/puzzle", "library/course", "library/manual", "library/free", "library/bugs", "library/practice", "library/book", "library/exercises"}
	wantOnScreen(t, showIn(t, &l, phone, nil), buttons...)

	s := showIn(t, &l, laptop, nil)
	wantOnScreen(t, s, append(buttons, "course/intro")...)
	for _, sc := range l.Puzzles {
		wantOnScreen(t, s, "scenario/"+sc.Name)
	}
	for _, sc := range l.Lessons {
		wantOnScreen(t, s, "course/"+sc.Name)
	}
}

func TestThePathHighlightsOneNextStep(t *testing.T) {
	l := New(nil, "")
	done := Bookmark{Step: 1, Steps: 1, Done: true}
	allPuzzles := map[string]Bookmark{}
	for _, sc := range l.Puzzles {
		allPuzzles[sc.Name] = done
	}
	for want, marks := range map[string]map[string]Bookmark{
		"Start the introduction":      nil,
		"Start puzzle 1":              {"intro": done},
		"Continue with puzzle 2":      {"puzzle-1": done, "puzzle-3": done},
		"Start lesson 1":              allPuzzles,
		"Continue lesson 1 at step 3": {"puzzle-1": done, "lesson-1": {Step: 3, Steps: 11}},
	} {
		t.Run(want, func(t *testing.T) {
			s := showIn(t, &l, laptop, marks)
			p := planner{progress: &Progress{Lessons: marks}, c: s.Surface, library: &l}
			var got []string
			for _, part := range p.path() {
				if part.next.Kind == ui.Primary {
					got = append(got, part.next.Label)
				}
			}
			expect.DeepEqual(t, fmt.Sprintf("the highlighted buttons with the bookmarks %+v", marks), got, []string{want})
		})
	}
}

func TestATeachersCourseListsItsLessonsWithoutPuzzles(t *testing.T) {
	for _, lessons := range []int{1, 7, 60} {
		files := []scenarios.Scenario{scenarios.New("extra", "# Extra")}
		for i := range lessons {
			files = append(files, scenarios.New(fmt.Sprint("week-", i+1), "# Votes\n# topic: course"))
		}
		l := New(files, "mine")
		for _, window := range []draw.Rect{laptop, phone} {
			t.Run(fmt.Sprintf("%d lessons in a %vx%v window", lessons, window.W, window.H), func(t *testing.T) {
				s := showIn(t, &l, window, map[string]Bookmark{"week-1": {Step: 2, Steps: 5}})
				wantOnScreen(t, s, continueID, "course/week-1")
				expect.Equal(t, "the first lesson's label", s.Node("course/week-1").Label, "1. Votes")
				expect.Equal(t, "the first lesson's status", s.Node("course/week-1").Value, "step 2 of 5")
				expect.Equal(t, "puzzles are offered", s.Has("library/puzzle"), false)
			})
		}
	}
}
