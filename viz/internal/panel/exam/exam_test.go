package exam_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/tests/builtin"
	"raftarium/viz/draw"
	"raftarium/viz/internal/panel/exam"
	"raftarium/viz/internal/widget/widgettest"
	"raftarium/viz/scene"
)

func TestThePracticeCountsAnswersAndContinuesOnALaterVisit(t *testing.T) {
	store := widgettest.Store{}
	q := exam.NewPractice(store)
	var titles []string
	const logsPerHistory = 3
	for n := 1; n <= logsPerHistory+1; n++ {
		if err := q.Next(builtin.Code()); err != nil {
			t.Fatalf("generating practice question %d: %v", n, err)
		}
		titles = append(titles, q.Title())
		s := widgettest.New(t, new(cluster.View), func(s *widgettest.Screen) { q.Draw(s.Surface, s.Dialog, false) })
		if s.Has("practice/verdict") {
			t.Fatalf("%s opens with the verdict %q, want none before the user answers", q.Title(), s.Node("practice/verdict").Label)
		}
		s.Press("practice/" + string(q.Solution()))
		if got, want := s.Node("practice/verdict").Label, fmt.Sprintf("Correct. Your score: %d of %[1]d.", n); got != want {
			t.Errorf("%s: the verdict on the right answer is %q, want %q", q.Title(), got, want)
		}
	}
	later := exam.NewPractice(store)
	if err := later.Next(builtin.Code()); err != nil {
		t.Fatalf("generating the first question of a later visit: %v", err)
	}
	got := strings.ReplaceAll(strings.Join(append(titles, later.Title()), ", "), "Practice ", "")
	if want := "question 1, question 2, question 3, history 1, question 4"; got != want {
		t.Errorf("the titles of four questions and the first of a later visit:\n got %q\nwant %q", got, want)
	}
}

func TestTheAnswerAboutAnEntryLeadsToItsSecondQuestion(t *testing.T) {
	run, v := widgettest.Run(t, builtin.Code(), widgettest.LeaderScenario, 500*time.Millisecond)
	questions := exam.Questions(v, scene.ThingCell(1, 2))
	if len(questions) < 2 {
		t.Fatalf("S1's entry 2 has the questions %+v, want at least 2", questions)
	}
	o := exam.AnswerPanel{Asked: questions[0].Intent.(exam.Ask)}
	var err error
	if o.Answer, err = run.Session().Answer(o.Asked.About); err != nil {
		t.Fatalf("answering the first question about S1's entry 2: %v", err)
	}
	s := widgettest.New(t, v, func(s *widgettest.Screen) {
		o.Draw(s.Surface, s.Area, exam.In{View: v, Window: draw.Point{X: s.Area.W, Y: s.Area.H}, Scale: 1})
	})
	if n := s.Surface.Tree.Find("outlook/premises"); n == nil || !strings.Contains(n.Label, "acts as the leader of term") {
		t.Errorf("the answer's premises are %+v, want them to name the leader", n)
	}
	if got := s.Press("outlook/commit"); !reflect.DeepEqual(got, questions[1].Intent) {
		t.Errorf("pressing the answer's follow-up button gives %+v, want the second question %+v", got, questions[1].Intent)
	}
	if missing := exam.Questions(v, scene.ThingCell(1, 99)); missing != nil {
		t.Errorf("S1's entry 99, which doesn't exist, has the questions %+v, want none", missing)
	}
}
