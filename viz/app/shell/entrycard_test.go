package shell

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/text"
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
	card, said := r.node(cards.ID).Rect, r.node(cards.TextID).Label
	if after := r.places(); !maps.Equal(after, before) {
		r.t.Errorf("a click on %s moves things from %v to %v", id, before, after)
	}
	if card.Intersect(r.areas.Headline) != card {
		r.t.Errorf("the card of %s at %v leaves the place of the caption, %v", id, card, r.areas.Headline)
	}
	r.checkCardTextFits()
	checkLayout(r.t.(*testing.T), r)

	if r.player.AtQuestion() && !strings.HasPrefix(said, "Answer the question first.") {
		r.t.Errorf("at a question, the card of %s says %q", id, said)
	}
	if !r.guide.Conceals() && strings.Contains(said, "question") {
		r.t.Errorf("without a question, the card of %s says %q", id, said)
	}
}

// checkCardTextFits checks that the card draws its whole text inside itself, and clear of the labels of its buttons.
func (r *rig) checkCardTextFits() {
	r.t.Helper()
	card, want := r.node(cards.ID).Rect, r.node(cards.TextID).Label
	var runs []string
	var taken []draw.Rect
	for _, c := range r.list.Cmds {
		box := draw.Rect{X: c.Center.X, Y: c.Center.Y - c.Size/2, W: text.Width(c.Font, c.Size, c.Text), H: c.Size}
		if c.Op != draw.OpText || !card.Contains(c.Center) {
			continue
		}
		overlaps := func(other draw.Rect) bool { return !box.Intersect(other).Empty() }
		if box.Y+box.H > card.Y+card.H || slices.ContainsFunc(taken, overlaps) {
			r.t.Errorf("%q at %v leaves the card at %v, or covers another text", c.Text, box, card)
		}
		taken = append(taken, box)
		runs = append(runs, c.Text)
	}
	if got := strings.Join(runs, " "); !strings.HasPrefix(got, want) {
		r.t.Errorf("the card draws %q, want %q", got, want)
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
	r.checkCardTextFits()
}

func TestTheCardOfAnEntryFollowsItThroughTime(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		r, cell := afterPartition(t, size)
		r.click(cell)
		r.wantCard("F can still be lost. ")
		r.must(r.Advance("1s"))
		r.wantCard("F will be overwritten.")

		r.must(r.Do("heal"))
		r.must(r.Advance("1s"))
		r.wantCard("Old entry 7 of S4 was never committed, and was overwritten.")
		r.must(r.Seek("1.56s"))
		r.wantCard("F can still be lost.")
		r.must(r.Seek("1.2s"))
		if r.settle(); r.card != nil || r.selected.Kind != scene.Nothing {
			t.Errorf("before the entry exists, its card is %v and the selection %v", r.card, r.selected)
		}
	}
}

// ringedServers returns the servers that have a ring in the accent colour.
func (r *rig) ringedServers(color draw.Color) (ringed []raft.ID) {
	for _, s := range r.view.Servers {
		place := r.node(scene.ThingServer(s.ID).ID()).Rect
		isRing := func(c draw.Cmd) bool {
			return c.Op == draw.OpCircle && c.Stroke == color && place.Contains(c.Center)
		}
		if slices.ContainsFunc(r.list.Cmds, isRing) {
			ringed = append(ringed, s.ID)
		}
	}
	return ringed
}

func TestThePictureMarksTheServersOfTheReason(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		r, cell := afterPartition(t, size)
		r.click(cell)
		r.wantCard("F can still be lost. S1, S2 and S3 lack it, and they could elect a leader without S4 and S5.")
		if got, want := r.ringedServers(r.ctx.Theme.Warning), []raft.ID{1, 2, 3}; !slices.Equal(got, want) {
			t.Errorf("%v: got the rings of a missing entry around %v, want %v", size, got, want)
		}
		if got := r.ringedServers(r.ctx.Theme.Accent); got != nil {
			t.Errorf("%v: got the rings of a stored entry around %v, want none", size, got)
		}

		r.click("cell/1/2")
		r.wantCard("D is safe. Every server has it")
		if got, want := r.ringedServers(r.ctx.Theme.Accent), []raft.ID{1, 2, 3, 4, 5}; !slices.Equal(got, want) {
			t.Errorf("%v: got the rings of a stored entry around %v, want %v", size, got, want)
		}
	}
}

func TestTheLongestVerdictFitsEveryWindow(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset, {X: 360, Y: 640}, {X: 664, Y: 340}, {X: 800, Y: 600}, wide} {
		r, cell := afterPartition(t, size)
		r.perform("1s", "wipe s5")
		r.pressNodes(cell)
		r.wantCard("F conflicts with a commit. Even a committed entry may be lost")
		checkLayout(t, r)
	}
}

func TestNoEntryIsSafeInLogsThatRaftCannotProduce(t *testing.T) {
	r := open(t, laptop)
	r.Apply(Open{"i.txt", "servers 3\nlog s1 1 2\nlog s2 1 4\nlog s3 1 3 5\n"})
	r.settle()
	r.pressNodes("cell/1/1")
	r.wantCard("Entry 1 of S1 is not known to be committed. Even a committed entry may be lost")
}

func TestALessonWithholdsAVerdictOnlyForItsQuestion(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		r := lessonStop(t, size, "lesson-6", 3)
		note := r.node("caption/text").Label
		r.click("cell/2/1")
		r.wantCard("Entry 1 of S2 is safe.")
		r.click("cell/2/2")
		r.wantCard("S2 has not marked this entry as committed. The next question is about this index")
		r.click(cards.CloseID)
		if r.settle(); r.node("caption/text").Label != note {
			t.Errorf("after the card, got the note %q, want %q", r.node("caption/text").Label, note)
		}

		r.click("cell/2/2")
		r.guide.JumpTo(3)
		if r.settle(); r.card != nil {
			t.Error("the card hides the next stop")
		}
		r.click("cell/2/2")
		r.wantCard("Answer the question first.")

		r.key("Escape")
		r.guide.SkipQuestionsBefore(4)
		r.click("cell/2/2")
		r.wantCard("Entry 2 of S2 can still be lost. S5 lacks it and could win an election")
	}
}

func TestAClickOnAnOverwrittenEntryAsksAboutThatEntry(t *testing.T) {
	r, cell := afterPartition(t, wide)
	r.perform("1s", "heal", "100ms")
	r.endGlide()
	r.click(strings.Replace(cell, "cell", "overwritten", 1))
	r.wantCard("Old entry 7 of S4 was never committed, and was overwritten.")
	r.click(cards.ExplanationID)
	if about := r.explanation.About(); about.Index != 7 || about.Term != 1 || r.tree.Find("steps/outlook") != nil {
		t.Errorf("got the explanation of %+v, want that of entry 7 of term 1 without the question about its successor", about)
	}

	r.key("Escape")
	r.click(cell)
	r.wantCard("Entry 7 of S4 is safe.")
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
