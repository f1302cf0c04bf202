package shell

import (
	"strings"
	"testing"

	"raftarium/viz/draw"
	"raftarium/viz/internal/exam"
	"raftarium/viz/internal/guide"
)

// toLastStop presses Next until the last stop, and returns its caption.
func (r *rig) toLastStop() string {
	for first := true; first || r.guide.Following() != guide.NoStop; first = false {
		if r.settle(); !r.guide.OnTheWay() {
			r.click("stops/next")
		}
		for i := 0; r.guide.OnTheWay() && i < 10*TicksPerSecond; i++ {
			r.tick(1)
		}
		r.settle()
	}
	return r.node("caption/text").Label
}

func TestShowMePlaysAFutureAndReturnsToTheScenario(t *testing.T) {
	r := open(t, draw.Point{X: 1366, Y: 657})
	r.Apply(Open{"c.txt", "workload none\nlog s1 1 2 4\nlog s2 1 2\nlog s3 1 2\nlog s4 1\nlog s5 1 3\nat 1ms note Mine\nat 5ms crash s5\n"})
	r.goTo(2_000_000)
	r.tick(1)
	first, asked := r.travel.Current(), r.travel.Now()
	r.click("cell/2/2")
	r.click("steps/outlook")
	if vote := r.node("outlook/vote/1").Label; vote != "S1 votes no: its log ends in a later term (4 > 3)" {
		t.Errorf("the vote is %q", vote)
	}
	if r.click("outlook/show"); !r.player.Playing {
		t.Error("Show me does not play")
	}
	if text := r.toLastStop(); !strings.Contains(text, "No server has entry 2 of term 2") || r.player.World.Digest() != r.outlook.Answer.Demo.Digest {
		t.Errorf("the demonstration ends with %q", text)
	}
	r.click("stops/next")
	r.settle()
	if r.travel.Current() != first || r.travel.Now() != asked || len(r.travel.Futures()) != 2 || r.guide.Caption().Text != "Mine" {
		t.Errorf("Return leads to %v, with %q", r.travel.Now(), r.guide.Caption().Text)
	}
}

func TestAnOpenQuestionHidesTheOutlook(t *testing.T) {
	r := open(t, draw.Point{X: 1366, Y: 657})
	r.Apply(Open{"q.txt", `at 1ms ask "Can S2 win?" right "Yes" "a" | "No" "b"`})
	if items := r.questions(server2()); items != nil {
		t.Errorf("the menu offers %v", items)
	}
}

func TestPracticeExplainsShowsAndContinues(t *testing.T) {
	r := open(t, draw.Point{X: 390, Y: 664})
	r.key(">")
	r.click("library/practice")
	r.click("practice/no")
	if got := r.node("practice/verdict").Label; got != "Not correct. Your score: 0 of 1." {
		t.Errorf("the verdict is %q", got)
	}
	r.click("practice/show")
	r.settle()
	if text := r.toLastStop(); !strings.Contains(text, "has won the election") {
		t.Errorf("the demonstration ends with %q", text)
	}
	r.quiz = exam.NewPractice(r.host) // as on a later visit
	if r.click("stops/next"); r.dialog != dialogPractice || r.quiz.Logs.Number != 2 {
		t.Errorf("dialog %d, want question 2", r.dialog)
	}
}
