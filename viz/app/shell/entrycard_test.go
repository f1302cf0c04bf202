package shell

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/web/link"
)

// places returns the rectangles of the servers, the clients, the cells and the caption.
func (r *rig) places() map[string]draw.Rect {
	places := map[string]draw.Rect{"headline": r.areas.Headline}
	for _, n := range r.tree.Nodes {
		if kind, _, _ := strings.Cut(n.ID, "/"); kind == "server" || kind == "client" || kind == "cell" {
			places[n.ID] = n.Rect
		}
	}
	return places
}

// checkEntryCard checks the open card of a cell. before has the places before the click.
func (r *rig) checkEntryCard(id string, before map[string]draw.Rect) {
	r.t.Helper()
	card, text := r.node(cards.ID).Rect, r.node(cards.TextID).Label
	if after := r.places(); !maps.Equal(after, before) {
		r.t.Errorf("a click on %s moves things from %v to %v", id, before, after)
	}
	if seen := card.Intersect(r.areas.Whole); seen.W < card.W-1 || seen.H < card.H-1 {
		r.t.Errorf("the card of %s at %v leaves the window", id, card)
	}
	for _, n := range r.tree.Nodes {
		inLogs := strings.HasPrefix(n.ID, "cell/") || strings.HasPrefix(n.ID, scene.LogsIndexID)
		if inLogs && !n.Rect.Intersect(card).Empty() {
			r.t.Errorf("the card of %s at %v covers %s at %v", id, card, n.ID, n.Rect)
		}
	}
	checkLayout(r.t.(*testing.T), r)

	if r.player.AtQuestion() && !strings.HasPrefix(text, "Answer the question first.") {
		r.t.Errorf("at a question, the card of %s says %q", id, text)
	}
	if r.guide.Conceals() || r.guide.TaskOpen() {
		for _, word := range []string{"lost", "will be", "is committed", "not committed", "majority", "come back"} {
			if strings.Contains(text, word) {
				r.t.Errorf("before an answer, the card of %s says %q", id, text)
			}
		}
	}
}

// afterPartition returns the first visit after its partition, in which the old leader has F at index 7.
func afterPartition(t *testing.T, size draw.Point) (r *rig, cellOfF string) {
	r = open(t, size).lead()
	cellOfF = fmt.Sprintf("cell/%d/7", r.leader())
	r.pressNodes("button/fire")
	r.perform("500ms")
	r.pressNodes("button/partition", "button/fire")
	r.perform("60ms")
	r.endGlide()
	return r, cellOfF
}

func (r *rig) wantCard(start string) {
	r.t.Helper()
	r.settle()
	if got := r.node(cards.TextID).Label; !strings.HasPrefix(got, start) {
		r.t.Errorf("at %v, the card says %q, want %q at its start", r.view.Now, got, start)
	}
}

func TestTheCardOfAnEntryFollowsItThroughTime(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		r, cell := afterPartition(t, size)
		r.click(cell)
		r.wantCard("This entry is not committed, and it can still be lost. C1 sent the write F to ")
		r.must(r.Advance("1s"))
		r.wantCard("This entry will be overwritten.")

		r.must(r.Do("heal"))
		r.must(r.Advance("1s"))
		r.wantCard("This entry was overwritten, and it cannot come back.")
		r.must(r.Seek("1.56s"))
		r.wantCard("This entry is not committed")
		r.must(r.Seek("1.2s"))
		if r.settle(); r.card != nil || r.selected.Kind != scene.Nothing {
			t.Errorf("before the entry exists, its card is %v and the selection %v", r.card, r.selected)
		}
	}
}

func TestAClickOnAnOverwrittenEntryAsksAboutThatEntry(t *testing.T) {
	r, cell := afterPartition(t, wide)
	r.perform("1s", "heal", "100ms")
	r.endGlide()
	r.click(strings.Replace(cell, "cell", "overwritten", 1))
	r.wantCard("This entry was overwritten")
	r.click(cards.ExplanationID)
	if about := r.explanation.About(); about.Index != 7 || about.Term != 1 || r.tree.Find("steps/outlook") != nil {
		t.Errorf("got the explanation of %+v, want that of entry 7 of term 1 without the question about its successor", about)
	}

	r.key("Escape")
	r.click(cell)
	r.wantCard("This entry is committed")
}

func TestDetailsAndLinksOpenTheExplanationAtOnce(t *testing.T) {
	r, cell := afterPartition(t, laptop)
	r.details().click(cell)
	if r.card != nil || !r.explanation.IsOpen() {
		t.Errorf("beside Details, a click opens the card %v and the explanation %+v", r.card, r.explanation.About())
	}
	if r.click("story/close"); r.shownDrawer() != onscreen.DrawerDetails || r.inspects() {
		t.Error("closing the explanation does not return to Details as they were")
	}

	r = open(t, laptop)
	r.OpenAddress(link.Start{Scenario: "servers 3\n", At: 1e9, About: "entry:1"}.Encode(), false)
	r.settle()
	r.node("story/0")
}

func TestTheCrashButtonForgetsAServerWithItsCard(t *testing.T) {
	ways := map[string]func(*rig){
		"its cross":           func(r *rig) { r.click(cards.CloseID) },
		"Escape":              func(r *rig) { r.key("Escape") },
		"its own button":      func(r *rig) { r.click("card/isolate") },
		"Fire":                func(r *rig) { r.click("button/fire") },
		"Partition":           func(r *rig) { r.click("button/partition") },
		"Crash":               func(r *rig) { r.click("button/crash") },
		"Lose a reply":        func(r *rig) { r.click("button/lose") },
		"the key of Fire":     func(r *rig) { r.key("A") },
		"the key of Heal":     func(r *rig) { r.key("H") },
		"a key, then a click": func(r *rig) { r.key("C"); r.click("restart/1") },
		"a key, then Fire":    func(r *rig) { r.key("Z"); r.key("A") },
		"a tool":              func(r *rig) { r.key("P"); r.key("Escape") },
		"a dialog":            func(r *rig) { r.key("?"); r.Apply(widget.CloseDialog{}) },
		"an entry":            func(r *rig) { r.click("cell/2/1") },
		"other actions":       func(r *rig) { r.click("card/other"); r.key("Escape") },
	}
	for name, closeCard := range ways {
		r := open(t, laptop).lead()
		r.click("server/1")
		r.find("button/crash", "Crash S1")
		closeCard(r)
		r.tick(2)
		if got := r.node("button/crash").Label; got != "Crash leader" {
			t.Errorf("after %s, the button says %q, want Crash leader", name, got)
		}
	}
}
