package shell

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/format/link"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/text"
	"raftarium/viz/ui"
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

// checkEntryCard checks the open card of a cell or a message. before has the places before the click.
func (r *rig) checkEntryCard(id string, before map[string]draw.Rect) {
	r.t.Helper()
	card, said := r.node(cards.ID).Rect, r.node(cards.TextID).Label
	if after := r.places(); !maps.Equal(after, before) {
		before = maps.Clone(before)
		for node, rect := range before {
			if now, found := after[node]; found && now == rect {
				delete(before, node)
				delete(after, node)
			}
		}
		r.t.Errorf("%s: a click on %s moves %+v to %+v, want nothing to move", r.where(), id, before, after)
	}
	place := r.areas.Headline
	if r.areas.Narrow {
		place.Y = 0
		place.H += r.areas.Top.H
	}
	if card.Intersect(place) != card {
		r.t.Errorf("%s: the card of %s at %+v sticks out, want it within the caption's area %+v", r.where(), id, card, place)
	}
	r.checkCardTextFits(cards.ID)
	checkLayout(r.t.(*testing.T), r)

	if r.player.AtQuestion() && !strings.HasPrefix(said, "Answer the question first.") {
		r.t.Errorf("%s: at a question, the card of %s says %q, want \"Answer the question first.\"", r.where(), id, said)
	}
	if !r.guide.Questions.HasOpen() && strings.Contains(said, "question") {
		r.t.Errorf("%s: without a question, the card of %s says %q, want no mention of one", r.where(), id, said)
	}
}

// checkCardTextFits checks that the card draws its whole text inside itself, and clear of the labels of its buttons.
func (r *rig) checkCardTextFits(id string) {
	r.t.Helper()
	if got, want := r.drawnCardText(id), r.node(id+"/text").Label; !strings.Contains(got, want) {
		r.t.Errorf("%s: the card draws %q, want %q", r.where(), got, want)
	}
}

// drawnCardText returns the words that a card draws, including its buttons. It checks that none overlap or stick out.
func (r *rig) drawnCardText(id string) string {
	r.t.Helper()
	card := r.node(id).Rect
	isCard := func(c draw.Cmd) bool { return c.Op == draw.OpRect && c.Rect == card }
	first := slices.IndexFunc(r.list.Cmds, isCard)
	if first < 0 {
		r.t.Fatalf("%s: %s isn't drawn, want its background at %+v", r.where(), id, card)
	}
	var runs []string
	var taken []draw.Rect
	for _, c := range r.list.Cmds[first:] {
		box := draw.Rect{X: c.Center.X, Y: c.Center.Y - c.Size/2, W: text.Width(c.Font, c.Size, c.Text), H: c.Size}
		if c.Op != draw.OpText || !card.Contains(c.Center) {
			continue
		}
		if c.Align == draw.Center {
			box.X -= box.W / 2
		}
		overlaps := func(other draw.Rect) bool { return !box.Intersect(other).Empty() }
		if box.Y+box.H > card.Y+card.H {
			r.t.Errorf("%s: %q ends at y=%v, want it above the card's bottom at y=%v", r.where(), c.Text, box.Y+box.H, card.Y+card.H)
		}
		if i := slices.IndexFunc(taken, overlaps); i >= 0 {
			r.t.Errorf("%s: %q at %+v overlaps %q at %+v, want them apart", r.where(), c.Text, box, runs[i], taken[i])
		}
		taken = append(taken, box)
		runs = append(runs, c.Text)
	}
	return strings.Join(runs, " ")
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

// explainCell opens the explanation of an entry by way of its card.
func (r *rig) explainCell(server raft.ID, index raft.Index) {
	r.Apply(pressCell{cell: scene.ThingCell(server, index)})
	r.Apply(cards.OpenDetails{})
}

func (r *rig) wantCard(start string) {
	r.t.Helper()
	r.settle()
	if got := r.node(cards.TextID).Label; !strings.HasPrefix(got, start) {
		r.t.Errorf("%s: the card says %q, want %q at its start", r.where(), got, start)
	}
	r.checkCardTextFits(cards.ID)
}

func TestTheCardOfAnEntryFollowsItThroughTime(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		t.Run(fmt.Sprintf("%vx%v", size.X, size.Y), func(t *testing.T) {
			r, cell := afterPartition(t, size)
			r.click(cell)
			r.wantCard("F can still be lost. ")
			r.must(r.Advance("1s"))
			r.wantCard("F will be overwritten.")

			r.mustDo("heal")
			r.must(r.Advance("1s"))
			r.wantCard("F was overwritten at index 7, retried, and applied once at index 12. The no-op of term 3 is committed at index 7.")
			r.must(r.Seek("1.56s"))
			r.wantCard("F can still be lost.")
			r.must(r.Seek("1.2s"))
			r.settle()
			expect.Equal(t, "before the entry exists: a card is open", r.card != nil, false)
			expect.Equal(t, "before the entry exists: the kind of selection", nameOf(r.selected.Kind), nameOf(scene.Nothing))
		})
	}
}

// isFramed reports whether a node has a frame or a ring in the accent colour.
func (r *rig) isFramed(id string) bool {
	place := r.node(id).Rect
	return slices.ContainsFunc(r.list.Cmds, func(c draw.Cmd) bool {
		surrounds := c.Op == draw.OpRect && c.Rect.Contains(place.Center()) && c.Rect.W < 2*place.W
		encircles := c.Op == draw.OpCircle && place.Contains(c.Center)
		return c.Stroke == r.ctx.Theme.Accent && (surrounds || encircles)
	})
}

func TestThePictureFramesTheCopiesAndTheClientOfACard(t *testing.T) {
	r := afterOverwrite(t, laptop, 1)
	r.click("overwritten/4/7")
	r.move(draw.Point{})
	for id, want := range map[string]bool{
		"overwritten/4/7": true, "cell/4/7": false, "cell/5/7": false, "cell/1/12": true, "client/1": true,
		"cell/1/7": false, "cell/1/11": false, "client/2": false, "server/4": false,
	} {
		if got := r.isFramed(id); got != want {
			t.Errorf("with the card of S4's overwritten entry 7 open, %s has a frame: got %v, want %v", id, got, want)
		}
	}
}

// messageNodes returns the nodes of all messages.
func (r *rig) messageNodes() (nodes []ui.Node) {
	for _, n := range r.tree.Nodes {
		if r.scratch.Thing(n.ID).Kind == scene.Message {
			nodes = append(nodes, n)
		}
	}
	return nodes
}

func TestAClickOnAMessageOpensItsCardAndMovesNothing(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		for _, details := range []bool{false, true} {
			t.Run(fmt.Sprintf("%vx%v/details=%t", size.X, size.Y, details), func(t *testing.T) {
				r := open(t, size).lead().withoutOffer()
				if details {
					r.details()
				}
				r.perform("fire 5 x")
				for range slow.Count(3, 12) {
					r.perform("7ms")
					for _, n := range r.messageNodes() {
						places, drawer := r.places(), r.shownDrawer()
						r.pressNodes(n.ID)
						r.tick(1)
						r.checkEntryCard(n.ID, places)
						expect.Equal(t, "the open drawer after a click on "+n.ID, nameOf(r.shownDrawer()), nameOf(drawer))
						expect.Equal(t, "the run is playing after a click on "+n.ID, r.player.Playing, false)
						r.key("Escape")
					}
				}
			})
		}
	}
}

func TestEachLetterOfAMessageRespondsToAClick(t *testing.T) {
	clicks := 0
	r := open(t, laptop).lead()
	follower := serverWord(r.follower(0))
	r.perform("crash "+follower, "fire 5 x from A", "500ms", "restart "+follower)
	r.endGlide()
	for range 60 {
		r.perform("2ms")
		geometry := r.stage.Geometry()
		for _, c := range slices.Clone(r.list.Cmds) {
			isLetter := c.Op == draw.OpText && len(c.Text) == 1 && c.Text >= "A" && c.Text <= "E"
			onClient := func(n ui.Node) bool { return strings.HasPrefix(n.ID, "client/") && n.Rect.Contains(c.Center) }
			if !isLetter || !geometry.Area.Contains(c.Center) || slices.ContainsFunc(r.tree.Nodes, onClient) {
				continue
			}
			if r.tree.At(c.Center) == nil { // the node of a message has only its head
				clicks++
			}
			r.clickAt(c.Center)
			if r.selected.Kind != scene.Message {
				t.Fatalf("at %v, a click on the letter %s selects %v, want a message", r.view.Now, c.Text, nameOf(r.selected.Kind))
			}
			if r.card == nil {
				t.Fatalf("at %v, a click on the letter %s opens no card, want its message's card", r.view.Now, c.Text)
			}
			r.key("Escape")
		}
	}
	if clicks == 0 {
		t.Error("no message had a second letter, want at least one to click on")
	}
}

func TestTheCardOfAMessageDropsIt(t *testing.T) {
	r := openService(t, laptop, "")
	r.Apply(showTab{onscreen.TabCluster})
	r.perform("append c2 x D", "15ms")
	r.find("message/", "term 1, prevLogIndex 2, prevLogTerm 1, entries at index 3, leaderCommit 2")
	r.click(r.find("message/", "AppendEntries from S1 to S2").ID)
	r.wantCard("S1 sends D to S2 in an AppendEntries. In Raft, a follower needs the leader's previous entry.")
	message := r.selected

	r.click(cards.OtherID)
	r.find("menu/0", "Cut S1 → S2")
	r.key("Escape")
	r.click(message.ID())
	r.click(cards.DropID)
	expect.Equal(t, "after Drop: the message is lost", r.view.Message(message.Message).Lost, true)
	expect.Equal(t, "after Drop: a card is open", r.card != nil, false)
}

func TestTheLongestVerdictFitsEveryWindow(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset, {X: 360, Y: 640}, {X: 664, Y: 340}, {X: 800, Y: 600}, wide} {
		t.Run(fmt.Sprintf("%vx%v", size.X, size.Y), func(t *testing.T) {
			r, cell := afterPartition(t, size)
			r.perform("1s", "wipe s5")
			r.pressNodes(cell)
			r.wantCard("F conflicts with a commit. Even a committed entry may be lost")
			checkLayout(t, r)
		})
	}
}

func TestNoEntryIsFinalInLogsThatRaftCannotProduce(t *testing.T) {
	r := open(t, laptop)
	r.Apply(Open{"i.txt", "servers 3\nlog s1 1 2\nlog s2 1 4\nlog s3 1 3 5\n"})
	r.settle()
	r.pressNodes("cell/1/1")
	r.wantCard("Entry 1 of term 1 is not known to be committed. Even a committed entry may be lost")
}

func TestALessonWithholdsAVerdictOnlyForItsQuestion(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		t.Run(fmt.Sprintf("%vx%v", size.X, size.Y), func(t *testing.T) {
			r := lessonStop(t, size, "lesson-6", 3)
			note := r.node("caption/text").Label
			r.click("cell/2/1")
			r.wantCard("v=0 is committed at index 1.")
			r.click("cell/2/2")
			r.wantCard("S2 has not marked this entry as committed. A later question may be about this entry")
			r.click(cards.CloseID)
			if r.settle(); r.node("caption/text").Label != note {
				t.Errorf("after the card, got the note %q, want %q", r.node("caption/text").Label, note)
			}

			r.click("cell/2/2")
			r.guide.JumpTo(3)
			if r.settle(); r.card != nil {
				t.Error("the entry's card is still open at the next stop, want it closed")
			}
			r.click("cell/2/2")
			r.wantCard("Answer the question first.")

			r.key("Escape")
			r.guide.Questions.SkipBefore(4)
			r.click("cell/2/2")
			r.wantCard("v=a can still be lost, although 3 of 5 servers have it. S5 lacks it and could win an election")
		})
	}
}

func TestAClickOnAnOverwrittenEntryAsksAboutThatEntry(t *testing.T) {
	r, cell := afterPartition(t, wide)
	r.perform("1s", "heal", "100ms")
	r.endGlide()
	r.click(strings.Replace(cell, "cell", "overwritten", 1))
	r.wantCard("F was overwritten at index 7")
	r.click(cards.ExplanationID)
	about := r.explanation.About()
	expect.Equal(t, "the explained index", about.Index, 7)
	expect.Equal(t, "the explained term", about.Term, 1)
	expect.Equal(t, "the overwritten entry's explanation offers an exam question", r.tree.Find("steps/outlook") != nil, false)

	r.key("Escape")
	r.click(cell)
	r.wantCard("The no-op of term 3 is committed at index 7.")
}

func TestDetailsAndLinksShowTheExplanationAtOnce(t *testing.T) {
	r, cell := afterPartition(t, laptop)
	r.details().click(cell)
	expect.Equal(t, "after a click beside Details: a card is open", r.card != nil, true)
	expect.Equal(t, "after a click beside Details: the explanation is open", r.explanation.IsOpen(), true)
	r.click("story/close")
	expect.Equal(t, "after closing the explanation: the open drawer", nameOf(r.shownDrawer()), nameOf(onscreen.DrawerDetails))
	expect.Equal(t, "after closing the explanation: Details has a subject", r.hasDetailsSubject(), false)

	r = open(t, laptop)
	r.OpenAddress(link.Start{Scenario: "servers 3\n", At: 1e9, About: "entry:1"}.Encode(), false)
	r.settle()
	r.node("story/0")
}

func TestTheCrashButtonTargetsTheLeaderAgainAfterAServersCardCloses(t *testing.T) {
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
		t.Run(name, func(t *testing.T) {
			r := open(t, laptop).lead()
			r.click("server/1")
			r.find("button/crash", "Crash S1")
			closeCard(r)
			r.tick(2)
			expect.Equal(t, "the Crash button after S1's card closes", r.node("button/crash").Label, "Crash leader")
		})
	}
}
