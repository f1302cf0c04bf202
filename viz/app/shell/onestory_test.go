package shell

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/words"
	"raftarium/viz/draw"
	"raftarium/viz/internal/caption/pointing"
	"raftarium/viz/internal/frame/navigation"
	"raftarium/viz/internal/player/guide"
)

// eachCourseStop calls a check at each stop of each lesson.
func eachCourseStop(t *testing.T, check func(r *rig, stop int)) {
	for _, file := range scenarios.Library() {
		if !file.Lesson() {
			continue
		}
		t.Run(file.Name, func(t *testing.T) {
			r := lessonStop(t, laptop, file.Name, 1)
			for stop := range r.guide.Stops() {
				r.Apply(navigation.GoToStop(stop))
				r.settle()
				check(r, stop)
			}
		})
	}
}

func TestAfterAQuestionALessonExplainsOnlyAWrongChoiceBeforeItsNote(t *testing.T) {
	eachCourseStop(t, func(r *rig, stop int) {
		stops := r.guide.Stops()
		if stops[stop].Ask == nil {
			return
		}
		verdicts := slices.DeleteFunc(r.guide.Variants(stop+1), func(v guide.Variant) bool { return !v.Replies })
		if want := len(stops[stop].Ask.Choices) + 1; len(verdicts) != want { // the user can also skip the question
			r.t.Fatalf("stop %d has %d verdicts, want %d: one per choice, and one for skipping the question", stop+2, len(verdicts), want)
		}
		for i, v := range verdicts { // the first is for the skipped question
			var want []string
			if choices := stops[stop].Ask.Choices; i > 0 && !choices[i-1].Right {
				want = []string{"You chose “" + choices[i-1].Text + "”. " + choices[i-1].Reply}
			}
			if !slices.Equal(v.More, want) {
				r.t.Errorf("stop %d, verdict %q: the explanation of the choice is %q, want %q", stop+2, v.Lead, v.More, want)
			}
			if v.Text != stops[stop+1].Text {
				r.t.Errorf("stop %d, verdict %q: the text is %q, want the stop's note %q", stop+2, v.Lead, v.Text, stops[stop+1].Text)
			}
		}
	})
}

func TestTheReasonForAWrongChoiceFitsAndMovesNothing(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		for _, lesson := range slow.OneIn(4, open(t, size).library.Lessons) {
			t.Run(fmt.Sprint(lesson.Name, " at size ", size), func(t *testing.T) {
				r := lessonStop(t, size, lesson.Name, 1)
				for i, stop := range r.guide.Stops() {
					if stop.Ask != nil {
						r.checkWrongChoices(i)
					}
				}
			})
		}
	}
}

func (r *rig) checkWrongChoices(question int) {
	for k, choice := range r.guide.Stops()[question].Ask.Choices {
		if choice.Right {
			continue
		}
		r.Apply(navigation.GoToStop(question))
		r.settle()
		room := r.areas.Headline
		r.Apply(navigation.Predict(k))
		r.Apply(navigation.Next{}) // skips to the result
		r.settle()

		reason := r.find("caption/more/1", choice.Reply).Rect
		note := r.node("caption/text").Rect
		if r.areas.Headline != room {
			r.t.Errorf("choosing %q changes the caption's area from %+v to %+v, want it unchanged", choice.Text, room, r.areas.Headline)
		}
		if reason.Y >= note.Y {
			r.t.Errorf("after choosing %q, the reason is at y=%v, want it above the note at y=%v", choice.Text, reason.Y, note.Y)
		}
		if note.Y+note.H > room.Y+room.H+1 {
			r.t.Errorf("after choosing %q, the note ends at y=%v, want it within the caption's area, which ends at y=%v", choice.Text, note.Y+note.H, room.Y+room.H)
		}
	}
}

// rowTopics has, for the words of a note beside a row, the words by which a caption has the same topic.
var rowTopics = map[string]*regexp.Regexp{
	"No vote":                regexp.MustCompile(`vote`),
	"Refused":                regexp.MustCompile(`refus`),
	"will be overwritten":    regexp.MustCompile(`overwr|conflict|commits`),
	"can never be committed": regexp.MustCompile(`overwr|conflict|commits`),
	"needs an entry of term": regexp.MustCompile(`earlier term|own term`),
	"skipped":                regexp.MustCompile(`skipped`),
}

func TestTheEvidenceAtAStopConcernsItsCaption(t *testing.T) {
	eachCourseStop(t, func(r *rig, stop int) {
		caption := r.guide.Caption()
		if caption.Kind != guide.Note {
			return
		}

		taught := r.guide.Picture.Taught()
		parties := []string{words.Name(taught.Leader)}
		if d := taught.Request; d != nil {
			parties = []string{words.Name(d.From), words.Name(d.Server)}
		}
		isNamed := func(server string) bool { return strings.Contains(caption.Text, server) }
		if c := r.lessonComparison(); c != nil && !slices.ContainsFunc(parties, isNamed) {
			r.t.Errorf("stop %d: the comparison %q is about %v, want the caption %q to name one of them", stop+1, c, parties, caption.Text)
		}

		for _, note := range r.textsIn(r.areas.Logs) {
			for phrase, topic := range rowTopics {
				if strings.Contains(note, phrase) && !topic.MatchString(caption.Text) {
					r.t.Errorf("stop %d: the logs say %q, but the caption %q has another topic: want it to match %q", stop+1, note, caption.Text, topic)
				}
			}
			waits := strings.Contains(note, " waits")
			if waits && !slices.Contains(pointing.Indexes(caption.Text), pointing.Indexes(note)[0]) {
				r.t.Errorf("stop %d: the logs say %q, want only entries that the caption %q names", stop+1, note, caption.Text)
			}
		}
	})
}
