package shell

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/docs/scenarios"
	"raftarium/internal/words"
	"raftarium/viz/internal/caption/pointing"
	"raftarium/viz/internal/frame/headline"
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
				r.Apply(headline.GoToStop(stop))
				r.settle()
				check(r, stop)
			}
		})
	}
}

func TestAfterAQuestionALessonHasOneVerdictAndOneNote(t *testing.T) {
	eachCourseStop(t, func(r *rig, stop int) {
		stops := r.guide.Stops()
		if stops[stop].Ask == nil {
			return
		}
		verdicts := slices.DeleteFunc(r.guide.Variants(stop+1), func(v guide.Variant) bool { return !v.Replies })
		if want := len(stops[stop].Ask.Choices) + 1; len(verdicts) != want { // the user can also skip the question
			r.t.Errorf("stop %d has %d verdicts, want %d", stop+2, len(verdicts), want)
		}
		for _, v := range verdicts {
			if len(v.More) > 0 || v.Text != stops[stop+1].Text {
				r.t.Errorf("stop %d: got %q and %q below %q, want only the note", stop+2, v.More, v.Text, v.Lead)
			}
		}
	})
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
			r.t.Errorf("stop %d: %q is not about %q", stop+1, c, caption.Text)
		}

		for _, note := range r.textsIn(r.areas.Logs) {
			for phrase, topic := range rowTopics {
				if strings.Contains(note, phrase) && !topic.MatchString(caption.Text) {
					r.t.Errorf("stop %d: %q is not about %q", stop+1, note, caption.Text)
				}
			}
			waits := strings.Contains(note, " waits")
			if waits && !slices.Contains(pointing.Indexes(caption.Text), pointing.Indexes(note)[0]) {
				r.t.Errorf("stop %d: %q is about another entry than %q", stop+1, note, caption.Text)
			}
		}
	})
}
