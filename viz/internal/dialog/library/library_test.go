package library

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/internal/teach/lecture"
	"raftarium/internal/testutil/expect"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/widget"
	"raftarium/viz/internal/widget/widgettest"
)

func TestTheLibraryFindsScenariosByKeywords(t *testing.T) {
	l := withDemonstrations()
	for query, want := range map[string]string{"dedup": "lesson-8", "duplicate": "lesson-8", "idempotent": "lesson-8", "split brain": "lesson-3", "InstallSnapshot": "lesson-12"} {
		found := l.Search(query)[0].Scenarios
		if len(found) == 0 {
			t.Fatalf("a search for %q has no results, want %s", query, want)
		}
		expect.Equal(t, fmt.Sprintf("the first result of a search for %q", query), found[0].Name, want)
	}
	for _, sc := range l.All {
		if !strings.Contains(sc.Text, "\n# keywords: ") {
			t.Errorf("the scenario %s has no keywords, want a '# keywords:' line", sc.Name)
		}
	}
}

func TestThePageContinuesAtTheSavedStep(t *testing.T) {
	l, store := New(nil, ""), widgettest.Store{}
	stops := make([]lecture.Stop, 3)
	first, second := l.LoadProgress(store), l.LoadProgress(store) // two windows
	l.SaveProgress(store, &first, l.Lessons[0].Name, stops, 2, false, 0)
	l.SaveProgress(store, &second, l.Lessons[1].Name, stops, 2, true, 0)
	s := show(t, &l, store)
	expect.Equal(t, "the Continue button after a second window stopped in lesson 2", s.Node("library/continue").Label, "Continue lesson 2 at step 3")
	expect.Equal(t, "the status of lesson 1, which the first window finished", s.Node("course/"+l.Lessons[0].Name).Value, "done")
}

func show(t testing.TB, l *Library, store widget.Store) *widgettest.Screen {
	progress := l.LoadProgress(store)
	return widgettest.New(t, nil, func(s *widgettest.Screen) { l.Draw(s.Surface, s.Dialog, In{Progress: &progress}) })
}

// frameTime is the real time of a tick.
const frameTime = time.Second / 60

func TestThePicturesAreReadyWithin90Ticks(t *testing.T) {
	l, code := New(nil, ""), builtin.Code()
	s := show(t, &l, widgettest.Store{})
	for range 90 {
		if l.ComputeThumbnails(code) {
			s.Layout()
		}
	}
	for _, sc := range l.All {
		if sc.Lesson() || l.PuzzleNumber(sc.Name) != 0 {
			continue
		}
		if v := l.thumbnails.views[sc.Name]; v == nil {
			t.Errorf("the scenario %s has no thumbnail after 90 ticks, want one", sc.Name)
		} else if v.Now == 0 {
			t.Errorf("the thumbnail of %s shows time 0 after 90 ticks, want its played run", sc.Name)
		}
	}
}

// BenchmarkLibrary reports the frames from the opening of the library to its last picture.
func BenchmarkLibrary(b *testing.B) {
	var first, all, longest time.Duration
	code := builtin.Code()
	for b.Loop() {
		l := New(nil, "")
		s := show(b, &l, widgettest.Store{})
		first, all = 0, 0
		for p := &l.thumbnails; len(p.queue) > 0 || p.session != nil; {
			begun := time.Now()
			if l.ComputeThumbnails(code) {
				s.Layout()
			}
			took := time.Since(begun)
			all += max(took, frameTime)
			longest = max(longest, took)
			if first == 0 && len(p.views) > 4 {
				first = all
			}
		}
	}
	b.ReportMetric(first.Seconds()*1e3, "ms/first-row")
	b.ReportMetric(all.Seconds()*1e3, "ms/all")
	b.ReportMetric(longest.Seconds()*1e3, "ms/longest-frame")
}

func TestAPuzzleOrTheIntroductionKeepsAnotherTabsPlaceInTheCourse(t *testing.T) {
	l := New(nil, "")
	stops := make([]lecture.Stop, 3)
	for _, name := range []string{"puzzle-1", l.intro.Name} {
		store := widgettest.Store{}
		first, second := l.LoadProgress(store), l.LoadProgress(store)
		l.SaveProgress(store, &first, "lesson-1", stops, 1, false, 0)
		l.SaveProgress(store, &second, "lesson-5", stops, 1, false, 0)
		l.SaveProgress(store, &first, name, stops, 1, false, 0)
		if got := l.LoadProgress(store).Last; got != "lesson-5" {
			t.Errorf("after one tab saved %s, the course continues at %q, want lesson-5, which the other tab saved", name, got)
		}
	}
}
