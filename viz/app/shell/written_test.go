package shell

import (
	"os"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
)

const staleRead = "C1: |-Wx1-| |-Wx2-|\nC2:                 |-Rx1-|\n"

func TestAPastedHistoryOpensWithALink(t *testing.T) {
	r := open(t, draw.Point{X: 390, Y: 664})
	run := r.travel
	r.Apply(Paste{staleRead})
	r.tick(1)
	if got := r.node("written/operation/3").Value; r.screen.Tab() != onscreen.TabHistories || r.travel != run || !strings.Contains(got, "part of the contradiction") {
		t.Errorf("tab %d, and the Get is %q", r.screen.Tab(), got)
	}
	if r.tree.Find("verdict") != nil {
		t.Error("the verdict of the run is shown above the history")
	}
	r.click("written/link")
	_, fragment, _ := strings.Cut(r.host.copied, "#")
	sample, err := os.ReadFile("../../../web/link/testdata/history-address.txt")
	r.must(err)
	for _, address := range []string{fragment, strings.TrimSpace(string(sample))} {
		other := open(t, draw.Point{X: 1280, Y: 720})
		other.OpenAddress(address, true)
		other.tick(1)
		if got := other.node("written/line/1").Label; !strings.Contains(got, "can return only 2, not 1") {
			t.Errorf("%s opens with %q", address, got)
		}
	}
	if r.click("written/close"); r.showsWrittenHistory() || r.currentLink().History != "" {
		t.Error("the history stays")
	}
}

func TestADroppedHistoryOpensOrNamesItsMistake(t *testing.T) {
	r := open(t, draw.Point{X: 1280, Y: 720})
	if r.openUserFile(File{Name: "h.txt", Text: "c1 0 4 put x 1\nc2 6 5 get x -> 1\n"}); r.screen.Dialog() != onscreen.DialogMessage || !strings.Contains(r.message.Text, "line 2: the end 5") {
		t.Errorf("dialog %d: %s", r.screen.Dialog(), r.message.Text)
	}
	r.openUserFile(File{Name: "h.txt", Text: "c1 0 4 put x 1\r\nc2 3 6 get x -> ?\r\n"})
	r.dirty = true
	r.tick(1)
	if got := r.node("written/line/1").Label; !strings.Contains(got, `can be "" or 1`) {
		t.Errorf("the answer is %q", got)
	}
	if r.openUserFile(File{Name: "s.txt", Text: "servers 3\n# C1: |-Wx1-|\n"}); r.showsWrittenHistory() || len(r.view.Servers) != 3 {
		t.Error("the scenario did not replace the history")
	}
}

func TestPracticeAsksAHistoryAfterThreeQuestions(t *testing.T) {
	slow.Test(t, "generates several questions")
	r := open(t, draw.Point{X: 390, Y: 664})
	r.host.Store(practiceKey, "2")
	r.key(">")
	r.click("library/practice")
	r.click("practice/no")
	r.click("practice/next")
	if r.practiceQuiz.History == nil || r.practiceQuiz.History.Proof == nil && r.practiceQuiz.History.Order == nil {
		t.Fatal("no history follows question 3")
	}
	for _, n := range r.tree.Nodes {
		if strings.Contains(n.Value, "contradiction") || strings.HasPrefix(n.ID, "practice/reason") {
			t.Errorf("%s reveals the answer", n.ID)
		}
	}
	r.click("practice/" + string(r.practiceQuiz.History.Linearizable))
	if got := r.node("practice/verdict").Label; !strings.HasPrefix(got, "Correct") || r.host.Load(historyKey) != "1" {
		t.Errorf("the verdict is %q", got)
	}
	if r.click("practice/next"); r.practiceQuiz.History != nil || r.practiceQuiz.Logs.Number != 4 {
		t.Errorf("question %d follows", r.practiceQuiz.Logs.Number)
	}
}
