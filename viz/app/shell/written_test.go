package shell

import (
	"os"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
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
	got := r.node("written/operation/3").Value
	expect.Equal(t, "after pasting a stale read: the view", nameOf(r.screen.Tab()), nameOf(onscreen.TabHistories))
	expect.Equal(t, "after pasting a stale read: the run is kept", r.travel == run, true)
	expect.Contains(t, "after pasting a stale read: the Get's description", got, "part of the contradiction")
	if r.tree.Find("verdict") != nil {
		t.Error("the verdict of the run is shown above the history, want it hidden")
	}
	r.click("written/link")
	_, fragment, _ := strings.Cut(r.host.copied, "#")
	sample, err := os.ReadFile("../../../internal/format/link/testdata/history-address.txt")
	if err != nil {
		t.Fatalf("reading the sample address: %v", err)
	}
	for _, address := range []string{fragment, strings.TrimSpace(string(sample))} {
		other := open(t, draw.Point{X: 1280, Y: 720})
		other.OpenAddress(address, true)
		other.tick(1)
		expect.Contains(t, "the answer at #"+address, other.node("written/line/1").Label, "can return only 2, not 1")
	}
	r.click("written/close")
	expect.Equal(t, "after Close: the history is shown", r.showsWrittenHistory(), false)
	expect.Equal(t, "after Close: the history in the link", r.currentLink().History, "")
}

func TestADroppedHistoryOpens(t *testing.T) {
	r := open(t, draw.Point{X: 1280, Y: 720})
	r.openUserFile(File{Name: "h.txt", Text: "c1 0 4 put x 1\r\nc2 3 6 get x -> ?\r\n"})
	r.dirty = true
	r.tick(1)
	expect.Contains(t, "the answer for a Get that overlaps a Put of 1", r.node("written/line/1").Label, `can be "" or 1`)
	r.openUserFile(File{Name: "s.txt", Text: "servers 3\n# C1: |-Wx1-|\n"})
	expect.Equal(t, "after opening a scenario: the history is shown", r.showsWrittenHistory(), false)
	expect.Equal(t, "after opening a scenario: the number of servers", len(r.view.Servers), 3)
}

func TestPracticeAsksAHistoryAfterThreeQuestions(t *testing.T) {
	slow.Test(t, "generates several questions")
	r := open(t, draw.Point{X: 390, Y: 664})
	r.host.Store(practiceKey, "2")
	r.key(">")
	r.click("library/practice")
	r.click("practice/no")
	r.click("practice/next")
	if h := r.practiceQuiz.History; h == nil {
		t.Fatal("no history follows question 3, want one")
	} else if h.Proof == nil && h.Order == nil {
		t.Fatalf("the history has neither a Proof nor an Order, want one to justify its answer: %+v", h)
	}
	for _, n := range r.tree.Nodes {
		if strings.Contains(n.Value, "contradiction") || strings.HasPrefix(n.ID, "practice/reason") {
			t.Errorf("before the user answers, %s says %q %q, want no hint of the answer", n.ID, n.Label, n.Value)
		}
	}
	r.click("practice/" + string(r.practiceQuiz.History.Linearizable))
	got := r.node("practice/verdict").Label
	if !strings.HasPrefix(got, "Correct") {
		t.Errorf("the verdict on the right answer: got %q, want \"Correct\" at its start", got)
	}
	expect.Equal(t, "the stored number of histories", r.host.Load(historyKey), "1")
	r.click("practice/next")
	expect.Equal(t, "after Next: a history is asked", r.practiceQuiz.History != nil, false)
	expect.Equal(t, "after Next: the question's number", r.practiceQuiz.Logs.Number, 4)
}

func TestAPastedHistoryShowsNothingOfTheRun(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		r := open(t, size).lead()
		r.click("button/details")
		r.Apply(Paste{staleRead})
		r.tick(1)
		expect.Equal(t, "the title above a pasted history", r.node("button/library").Label, "Your history")
		for _, id := range []string{"button/fire", "button/play", "tab/histories", "note/0", rulesID} {
			if r.tree.Find(id) != nil {
				t.Errorf("size %v: the run's %s is shown with a pasted history, want it hidden", size, id)
			}
		}
		checkLayout(t, r)

		r.focus = ""
		r.key("C")
		expect.Equal(t, "changes to the hidden run after pressing C", r.userChanges, 0)
		r.click("written/close")
		r.node("button/fire")
	}
}
