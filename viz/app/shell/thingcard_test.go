package shell

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// shortcut presses a letter with Ctrl.
func (r *rig) shortcut(letter string) {
	r.do(Tick{Devices: ui.Devices{Keys: []ui.Key{{Name: letter, Ctrl: true}}}})
	r.tick(1)
}

// fill opens the card of a client with the mouse, and types a key and a value.
func (r *rig) fill(client, key, value string) {
	r.t.Helper()
	r.click(client)
	for _, field := range [][2]string{{cards.KeyID, key}, {cards.ValueID, value}} {
		r.click(field[0])
		r.key("Backspace")
		r.typeText(field[1])
	}
}

func TestAClientsCardWritesAndReadsATypedKey(t *testing.T) {
	r := open(t, laptop).lead()
	r.fill("client/2", "city", "a | b")
	r.click("card/put")
	r.wantActions(`put c2 city "a | b"`)
	expect.Equal(t, "after Put: the card is on screen", r.tree.Find(cards.ID) != nil, false)
	expect.Equal(t, "after Put: the open drawer", nameOf(r.shownDrawer()), nameOf(onscreen.NoDrawer))
	r.lead().click("client/2")
	r.typeText("c!")
	r.key("Enter")
	r.lead().click("client/2")
	r.click("card/get")
	r.wantActions(`put c2 city "a | b"`, "append c2 city c!", "get c2 city")
	r.lead().click("client/2")
	r.find("card/result", `Get city → "a | bc!"`)
	r.find("log", "city is a | bc!")
}

func TestEachClientRemembersItsKey(t *testing.T) {
	r := open(t, laptop).lead()
	r.fill("client/1", "one", "1")
	r.click("card/put")
	r.fill("client/2", "two", "2")
	r.click("card/put")
	for client, want := range map[string]string{"client/1": "one", "client/2": "two", "client/3": "two"} {
		r.click(client)
		if got := r.node(cards.KeyID).Value; got != want {
			t.Errorf("the card of %s proposes the key %q, want %q", client, got, want)
		}
		r.key("Escape")
	}
}

func TestTheLogsShowTheUsersKeyUnderLoad(t *testing.T) {
	r := open(t, laptop).lead()
	r.mustDo("load append 3")
	r.fill("client/1", "mine", "42")
	r.click("card/put")
	r.lead().find("log", "mine is 42")
}

// The operation has exactly the typed text, and its line reads back as the same operation.
func TestAClientsCardAcceptsSpecialCharactersInKeysAndValues(t *testing.T) {
	pieces := []string{" ", `"`, "'", "|", "->", "#", `\`, "via s1", "é", "世界", "👩\u200d🔬", "\u00a0", "c", "“", ";"}
	random := rand.New(rand.NewPCG(1, 2))
	text := func(least int) (s string) {
		for range least + random.IntN(4) {
			s += pieces[random.IntN(len(pieces))]
		}
		return s
	}
	r := open(t, laptop).lead()
	for range slow.Count(10, 40) {
		want := script.Do{Client: 1, Op: kv.Op{Kind: kv.Put, Key: text(1), Value: text(0)}}
		r.fill("client/1", want.Op.Key, want.Op.Value)
		r.click("card/put")
		if got, err := script.ParseAction(r.lastActionLine()); err != nil || got != script.Action(want) {
			t.Fatalf("the card did %s (parse error: %v), want %s", r.lastActionLine(), err, want)
		}
	}
}

func TestAnInvalidFieldKeepsTheCardOpenWithTheReason(t *testing.T) {
	for _, c := range []struct{ key, value, want, focus string }{
		{"", "v", "The key is empty", cards.KeyID},
		{strings.Repeat("k", 65), "v", "The key is too long: the limit is 64 bytes", cards.KeyID},
		{"k", strings.Repeat("é", 129), "The value is too long: the limit is 256 bytes", cards.ValueID},
	} {
		t.Run(c.want, func(t *testing.T) {
			r := open(t, laptop).lead()
			r.fill("client/1", c.key, c.value)
			r.click("card/append")
			r.wantActions()
			message := r.find("card/result", c.want).Label
			expect.Equal(t, fmt.Sprintf("%q is drawn whole", message), r.drawn(message), true)
			expect.Equal(t, fmt.Sprintf("the focus after %q", message), r.focus, c.focus)
			r.shortcut("A")
			r.Apply(Paste{"ok\n"})
			r.click("card/append")
			expect.Contains(t, "the action after correcting the field", r.lastActionLine(), "ok")
		})
	}
}

func TestAPhonesKeyboardTypesIntoTheCard(t *testing.T) {
	r := open(t, handset).lead()
	r.tapOn("client/3")
	if _, open := r.Typing(); open {
		t.Error("a field is active as soon as the card opens, want none until a tap, because the keyboard covers the logs")
	}
	expect.Equal(t, "the kind of on-screen keyboard for the key field", r.TextAt(r.node(cards.KeyID).Rect.Center()), "text")
	r.tapOn(cards.KeyID)
	f, _ := r.Typing()
	expect.Equal(t, "after a tap on the key field: the field's label", f.Label, "key")
	expect.Equal(t, "after a tap on the key field: the selected text", f.Selection, "x")
	expect.Equal(t, "after a tap on the key field: the unselected text", f.Before+f.After, "")
	r.Type("na", "me")
	r.Enter()
	r.Type("Ada", "")
	r.Enter()
	r.wantActions("append c3 name Ada")
}

func TestTheCardOfAServerFitsItsState(t *testing.T) {
	r := open(t, laptop).lead()
	shows := func(server, want string) {
		t.Helper()
		r.click(server)
		got := r.node(cards.ID).Label + ":"
		for _, n := range r.tree.Nodes {
			isAction := n.Focusable && r.bindings[n.ID].Command != ""
			if cards.HasNode(n.ID) && (isAction || n.Role == ui.RoleText) {
				got += strings.TrimRight(" "+n.Label+" "+n.Value, " ")
			}
		}
		if got != want {
			t.Errorf("the card of %s:\n got %q\nwant %q", server, got, want)
		}
	}
	const state = " currentTerm 1 votedFor S4 commitIndex 1 lastApplied 1"
	shows("server/4", "S4, leader:"+state+" Crash Isolate Pause")
	r.key("Escape")
	shows("server/2", "S2, follower:"+state+" Crash Time out Isolate Pause")
	r.click("card/pause")
	shows("server/2", "S2, paused:"+state+" Crash Isolate Resume")
	r.click("card/crash")
	shows("server/2", "S2, crashed: currentTerm 1 votedFor S4 commitIndex lost lastApplied lost Restart")
	r.click("card/crash")
	r.wantActions("pause s2", "crash s2", "restart s2")
	r.find("button/crash", "leader")
}

func TestCardsMoveNothingAndCoverNeitherTheirSubjectNorTheLogs(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset, {X: 1920, Y: 1080}, {X: 844, Y: 390}} {
		for _, view := range []onscreen.Tab{onscreen.TabCluster, onscreen.TabService} {
			t.Run(fmt.Sprintf("size %v in %s", size, views[view].label), func(t *testing.T) {
				r := open(t, size).lead()
				r.Apply(showTab{view})
				r.tick(1)
				before := slices.Clone(r.tree.Nodes)
				for _, subject := range before {
					if !hasFloatingCard(r.scratch.Thing(subject.ID)) {
						continue
					}
					r.clickAt(subject.Rect.Center())
					card := r.node(cards.ID).Rect
					for _, was := range before {
						if now := r.tree.Find(was.ID); now == nil {
							t.Fatalf("the card of %s removes %s, want it to stay on screen", subject.ID, was.ID)
						} else if now.Rect != was.Rect {
							t.Fatalf("the card of %s moves %s from %+v to %+v, want it to stay in place", subject.ID, was.ID, was.Rect, now.Rect)
						}
						if (was.ID == subject.ID || was.ID == "logs") && !card.Intersect(was.Rect).Empty() {
							t.Errorf("the card of %s at %+v covers %s at %+v, want no overlap", subject.ID, card, was.ID, was.Rect)
						}
					}
					r.key("Escape")
				}
			})
		}
	}
}

func TestTheKeyboardOpensUsesAndLeavesACard(t *testing.T) {
	r := open(t, laptop).lead()
	r.focus = "server/2"
	r.key("Enter")
	r.key("Tab")
	r.key("Enter")
	r.wantActions("timeout s2")
	expect.Equal(t, "after the card's action: the focus", r.focus, "server/2")
	r.focus = "client/1"
	r.key("Enter")
	r.typeText("hi")
	for _, key := range []string{"Tab", "Tab", "Space"} {
		r.key(key)
	}
	r.wantActions("timeout s2", "put c1 x hi")
	r.key("Enter")
	r.key("Escape")
	expect.Equal(t, "after Escape: a card is open", r.card != nil, false)
	expect.Equal(t, "after Escape: the focus", r.focus, "client/1")
}

func TestKeysAndProgramsActOnTheServerOfTheCard(t *testing.T) {
	r := open(t, laptop).lead()
	r.click("server/2")
	r.key("C")
	expect.Equal(t, "after the key C: a card is open", r.card != nil, false)
	expect.Equal(t, "after the key C: the open drawer", nameOf(r.shownDrawer()), nameOf(onscreen.NoDrawer))
	r.key("C")
	r.pressNodes("server/3", "button/transfer", "button/timeout", "button/pause", "button/bridge", "button/isolate")
	r.pressNodes("client/2", "button/append", "button/put", "button/get")
	r.wantActions("crash s2", "restart s2", "transfer s3", "timeout s3", "pause s3", "bridge s3", "isolate s3", "append c2 x A", "put c2 x B", "get c2 x")
	r.unfold()
	for _, id := range []string{"transfer", "timeout", "pause", "bridge", "isolate", "append", "put", "get"} {
		if r.tree.Find("button/"+id) != nil {
			t.Errorf("More has button/%s, want that action only on the cards", id)
		}
	}
}

func TestACardClosesInAPresentationAndWithItsServer(t *testing.T) {
	r := open(t, laptop).lead()
	r.mustDo("add s6")
	r.lead().key("F2")
	r.settle()
	for _, key := range []string{"Escape", "PageDown", "Home"} {
		r.click("server/6")
		r.node("card/crash")
		r.key(key)
		if r.tree.Find(cards.ID) != nil {
			t.Errorf("S6's card is open after the key %s, want it closed", key)
		}
	}
}

func TestTheCardsOfARecordingHaveNoActions(t *testing.T) {
	r := open(t, laptop)
	r.Apply(Open{"a.rec.txt", recordedText()})
	r.must(r.Pass(1500 * time.Millisecond))
	r.tick(1)
	r.click("server/1")
	var got []string
	for _, n := range r.tree.Nodes {
		if cards.HasNode(n.ID) {
			got = append(got, n.Label)
		}
	}
	if want := []string{"Details", "Close", "currentTerm", "commitIndex"}; !slices.Equal(got, want) {
		t.Errorf("S1's card has the labels %q, want %q", got, want)
	}
}

func TestOnlyTheCardOfAClientResumesTimeAfterUndo(t *testing.T) {
	r := playingRun(t)
	r.shortcut("Z")
	r.settle()
	r.wantActions()
	r.click("server/2")
	r.click("card/crash")
	got := r.highlighted()
	expect.Equal(t, "after a crash: playing", r.player.Playing, false)
	expect.DeepEqual(t, "after a crash: the highlighted controls", got, []string{"button/play"})
	r.click("client/1")
	expect.DeepEqual(t, "the highlighted controls with a client's card", r.highlighted(), []string{"card/append"})
	r.click("card/get")
	if !r.player.Playing {
		t.Error("time stands still after a Get, want the run to play")
	}
}

func TestShortcutsInAFieldLeaveTheRunAlone(t *testing.T) {
	r := open(t, laptop).lead()
	r.key("C")
	r.key("/")
	r.typeText("wrong")
	r.shortcut("Z")
	r.shortcut("A")
	r.typeText("heal")
	r.key("Enter")
	r.wantActions("crash s4", "heal")
}

// Each stop of Tab is in a panel below the one before, or to its right.
func TestTabMovesInReadingOrder(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		for _, d := range []onscreen.Drawer{onscreen.NoDrawer, onscreen.DrawerDetails, onscreen.DrawerMore} {
			t.Run(fmt.Sprintf("size %v with %s", size, nameOf(d)), func(t *testing.T) {
				r := open(t, size).lead()
				r.Apply(toggleDrawer{d})
				r.key("C")
				var stops []string
				for r.key("Tab"); r.focus != ""; r.key("Tab") {
					stops = append(stops, r.focus)
				}
				if len(stops) == 0 {
					t.Fatal("Tab focuses nothing, want at least one control")
				}
				for i := 1; i < len(stops); i++ {
					from, to := r.node(stops[i-1]).Rect, r.node(stops[i]).Rect
					if to.Y <= from.Y && to.X <= from.X {
						t.Errorf("Tab leads back from %s at %+v to %s at %+v, want it to move down or right", stops[i-1], from, stops[i], to)
					}
				}
				r.TabInto(false)
				expect.Equal(t, "the control at which Tab enters", r.focus, stops[0])
				if first := r.node(r.focus).Rect; !r.areas.Top.Contains(first.Center()) {
					t.Errorf("Tab enters at %s at %+v, want a control in the top bar, %+v", r.focus, first, r.areas.Top)
				}
				r.TabInto(true)
				expect.Equal(t, "the control at which Shift+Tab enters", r.focus, "button/details")
			})
		}
	}
}

func TestASearchWithoutAMatchGivesAHint(t *testing.T) {
	r := open(t, handset)
	r.key(">")
	r.typeText("qqqq")
	r.find("library/none", "Try fewer words")
}

func TestACardProposesTheKeyOfItsClientOrElseOfTheLogs(t *testing.T) {
	r := open(t, laptop).lead()
	r.fill("client/1", "old", "1")
	r.click("card/put")
	r.lead().mustDo("put c1 v a")
	r.lead().mustDo("put c2 w b")
	r.lead()
	for client, want := range map[string]string{"client/1": "v", "client/2": "w", "client/3": "w"} {
		r.click(client)
		if got := r.node(cards.KeyID).Value; got != want {
			t.Errorf("the card of %s proposes the key %q, want %q", client, got, want)
		}
		r.key("Escape")
	}
}

func TestACardKeepsTheUsersKeyUnderLoad(t *testing.T) {
	r := open(t, laptop).lead()
	r.mustDo("load append 3")
	r.fill("client/1", "mine", "42")
	r.click("card/put")
	r.lead().click("client/1")
	r.find(cards.KeyID, "mine")
}

func TestNoServerOrClientCardTruncatesItsText(t *testing.T) {
	log := strings.Repeat(" 120", 100)
	r := open(t, laptop)
	r.Apply(Open{"c.txt", "servers 3\nworkload none\nlog s1" + log + "\nlog s2" + log + "\nlog s3" + log + "\ncommitted 100\n"})
	r.player.Playing = false
	r.mustDo("crash s3")
	for _, size := range []draw.Point{
		{X: 320, Y: 568}, handset, {X: 667, Y: 375}, {X: 844, Y: 390}, {X: 768, Y: 1024}, {X: 800, Y: 600},
		{X: 1024, Y: 768}, {X: 1280, Y: 720}, laptop, {X: 1920, Y: 1080},
	} {
		for _, presenting := range []bool{false, true} {
			for _, subject := range []scene.Thing{scene.ThingServer(1), scene.ThingServer(3), scene.ThingClient(1)} {
				r.size = size
				r.Apply(setPresenting{presenting})
				r.Apply(openCard{Of: subject})
				r.tick(2)
				card := r.node(cards.ID)
				// The card is drawn over the stage, and begins with its title.
				texts := r.textsIn(card.Rect)
				title := slices.Index(texts, card.Label)
				if title < 0 {
					t.Errorf("size %v, presenting=%v: the card shows %q, want its title %q", size, presenting, texts, card.Label)
				} else if strings.Contains(strings.Join(texts[title:], " "), "…") {
					t.Errorf("size %v, presenting=%v: the card shows %q, want no text shortened with …", size, presenting, texts[title:])
				}
			}
		}
	}
}

// The hit area of Restart is larger than its button, and the edge of the stage can push it aside.
func TestTheRestartButtonNeverCoversACrashedServersCenter(t *testing.T) {
	for _, size := range []draw.Point{handset, {X: 664, Y: 390}, {X: 320, Y: 568}, {X: 1366, Y: 657}} {
		for _, servers := range []int{9, 7, 5, 3}[:slow.Count(1, 4)] {
			for _, cut := range []string{"heal", "partition s1 s2", "partition s1 s2 c1 | s3 c2", "isolate s3"} {
				t.Run(fmt.Sprintf("size %v, %d servers, %s", size, servers, cut), func(t *testing.T) {
					r := open(t, size)
					r.Apply(SetServers{N: servers})
					r.tapOn("server/1") // the stage now has the hit areas for a finger
					r.key("Escape")
					r.perform(cut, "crash all")
					r.endGlide()
					r.tick(1)
					for _, s := range r.view.Servers {
						id := fmt.Sprintf("server/%d", s.ID)
						middle := r.node(id).Rect.Center()
						for _, at := range []draw.Point{middle, {X: middle.X, Y: middle.Y + 3}, {X: middle.X, Y: middle.Y - 3}} {
							if hit := r.Tree().At(at); strings.HasPrefix(hit.ID, "restart/") {
								t.Errorf("a tap at %+v, in the middle of %s, hits %s, want the server", at, id, hit.ID)
							}
						}
					}
				})
			}
		}
	}
}
