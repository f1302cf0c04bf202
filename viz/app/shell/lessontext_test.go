package shell

import (
	"fmt"
	"slices"
	"testing"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/slow"
	"raftarium/viz/draw"
	"raftarium/viz/internal/dialog/library"
	"raftarium/viz/internal/frame/navigation"
	"raftarium/viz/internal/frame/onscreen"
)

// eachLessonText opens the built-in lessons and puzzles, and calls check at each stop and after each answer.
func eachLessonText(t *testing.T, size draw.Point, check func(r *rig, when string, isFeedback bool)) {
	for _, file := range slow.OneIn(5, scenarios.Library()) {
		if !file.Lesson() && file.Topic() != scenarios.Puzzles {
			continue
		}
		r := open(t, size)
		r.Apply(setPresenting{size == projector})
		r.Apply(openFromLibrary{Scenario: &file})
		for i, stop := range r.guide.Stops() {
			when := fmt.Sprintf("%s, stop %d", file.Name, i+1)
			r.showStop(i)
			check(r, when, false)
			if stop.Ask == nil {
				continue
			}
			for k, choice := range stop.Ask.Choices {
				r.showStop(i)
				r.Apply(navigation.Predict(k))
				r.Apply(navigation.Next{}) // skips to the result
				r.restsAt(i + 1)
				r.endGlide()
				check(r, fmt.Sprintf("%s, after %q", when, choice.Text), true)
			}
		}
	}
}

// showStop goes to a stop, and reveals the choices if it's a question in a presentation.
func (r *rig) showStop(stop int) {
	r.Apply(navigation.GoToStop(stop))
	r.restsAt(stop)
	if r.presenting && r.player.AtQuestion() {
		r.Apply(navigation.Next{})
		r.restsAt(stop)
	}
	r.endGlide()
}

func TestNoLessonsTextIsClipped(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset, projector} {
		eachLessonText(t, size, func(r *rig, when string, _ bool) {
			// A log cell may shorten a long value, which isn't part of the lesson's text.
			isInLogs := func(c draw.Cmd) bool { return c.Op == draw.OpText && r.areas.Logs.Contains(c.Center) }
			r.settle()
			outsideLogs := &draw.List{Cmds: slices.DeleteFunc(slices.Clone(r.list.Cmds), isInLogs)}
			for _, fault := range textFaults(outsideLogs, r.areas.Whole) {
				t.Errorf("size %v, %s: illegible text: %s", size, when, fault)
			}
		})
	}
}

func TestOnAPhoneTheFeedbackLeavesRoomForThePicture(t *testing.T) {
	mostHeight := handset.Y / 4
	eachLessonText(t, handset, func(r *rig, when string, isFeedback bool) {
		if !isFeedback {
			return
		}
		room, note := r.areas.Headline, r.node("caption/text").Rect
		if height := max(room.H, note.Y+note.H-room.Y); height > mostHeight {
			t.Errorf("%s: the feedback takes %v points from the picture, want at most %v", when, height, mostHeight)
		}
	})
}

func TestOnlyTheIntroductionDrawsAllTermsInOneColor(t *testing.T) {
	r := introAt(t, laptop, 16)
	wantOneColor := func(when string, want bool) {
		t.Helper()
		r.settle()
		if got := r.Theme().Term(1) == r.Theme().Term(2); got != want {
			t.Errorf("%s, terms 1 and 2 have the same colour: got %v, want %v", when, got, want)
		}
	}
	wantOneColor("in the introduction", true)

	r.Apply(showDialog{onscreen.DialogLibrary})
	wantOneColor("in the library", false)
	r.key("Escape")
	wantOneColor("back in the introduction", true)

	r.mustDo("crash s2")
	wantOneColor("in an experiment", false)

	r.Apply(Open{"own.txt", "workload none\nat 0s hide terms\nat 1s note One\nat 1.2s note Two\n"})
	r.showStop(0)
	wantOneColor("in another file that hides the terms", false)
}

func TestAFinishedIntroductionOfThirteenStopsStaysFinished(t *testing.T) {
	host := new(memory)
	host.Store("course", `{"lessons":{"intro":{"step":13,"steps":13,"text":1,"done":true}}}`)
	r := openWith(t, laptop, Options{Host: host})
	r.OpenAddress("open=intro&step=2", false)
	r.restsAt(1)
	r.Apply(library.FreePlay{})

	r = openWith(t, laptop, Options{Host: host})
	r.key("J")
	if r.origin.file.Name != "lesson-1" {
		t.Errorf("after revisiting a finished introduction, the key J opens %q, want the course to continue with lesson-1", r.origin.file.Name)
	}
}
