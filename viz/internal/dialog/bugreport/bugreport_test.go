package bugreport_test

import (
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/dialog/bugreport"
	"raftarium/viz/internal/widget/widgettest"
)

const missingRule = "majority-to-win"

func codeWithBugs() *cluster.Code {
	const twoLeaders = "servers 3\nseed 1\nbug perch\nworkload none\nfor 2s\nat 1s partition s1 | s2 s3\nat 1.1s timeout s1 s2\n"
	code := builtin.Code()
	code.Bugs = []cluster.Bug{{Name: "tench"}, {Name: "perch", Rule: missingRule, Noticed: "Two\nleaders.", Scenario: twoLeaders}}
	return &code
}

func TestTheListStartsWithTheBugOfTheRun(t *testing.T) {
	in := bugreport.ListIn{Bugs: codeWithBugs().Bugs, Current: "perch"}
	s := widgettest.New(t, nil, func(s *widgettest.Screen) { bugreport.DrawList(s.Surface, s.Dialog, in) })
	first := s.Node("noticed/perch")
	expect.Equal(t, "the bug perch's two-line description, joined for the list", first.Label, "Two leaders.")
	if tench := s.Node("name/tench"); first.Rect.Y > tench.Rect.Y {
		t.Errorf("the run's bug, perch, is at y = %v, want it above the bug tench at y = %v", first.Rect.Y, tench.Rect.Y)
	}
	expect.Equal[any](t, "the result of pressing the bug tench", s.Press("bug/tench"), bugreport.Open{Name: "tench"})
}

func TestOnlyGivingUpRevealsTheRule(t *testing.T) {
	var a bugreport.Answer
	code := codeWithBugs()
	perch, _ := code.Bug("perch")
	a.Begin(code, perch)
	s := widgettest.New(t, nil, func(s *widgettest.Screen) { a.Draw(s.Surface, s.Dialog, bugreport.AnswerIn{}) })
	for _, id := range []string{"part/2", "event/2", "check"} {
		s.Press("answer/" + id)
	}
	expect.Equal(t, "the entered event number after picking event 2", a.Entered().Event, 2)
	if strings.Contains(s.Text(), missingRule) {
		t.Errorf("after checking an answer, the dialog reveals the missing rule %q, want it hidden until the user gives up:\n%s", missingRule, s.Text())
	}
	s.Press("answer/solution")
	expect.Contains(t, "the dialog after giving up", s.Text(), missingRule)
}
