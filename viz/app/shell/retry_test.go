package shell

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/caption/voice"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget"
)

// awaitTip lets ticks pass until a tip has a text in its bold sentence, for at most 15 s of the user's time.
func (r *rig) awaitTip(title string) string {
	r.t.Helper()
	for i := 0; i < 15*TicksPerSecond && !strings.Contains(r.currentTip().Verdict, title); i++ {
		r.Update(Tick{Size: r.size})
	}
	r.Layout()
	r.find("tip", title)
	return r.node("tip/text").Label
}

// showsTip reports whether the screen has the card of a tip.
func (r *rig) showsTip() bool {
	r.Layout()
	return r.tree.Find("tip") != nil
}

// x returns the leader's value of the first key.
func (r *rig) x() string { return string(r.view.Leader().KV.Keys[0].Value) }

func TestALostReplysRetryAppliesOnceWithTheSessionTableAndTwiceWithout(t *testing.T) {
	for _, size := range slow.OneIn(2, []draw.Point{laptop, handset}) {
		for seed := range uint64(slow.Count(1, 4)) {
			t.Run(fmt.Sprintf("size %v seed %d", size, seed), func(t *testing.T) {
				r := open(t, size)
				r.Apply(newSeed{seed})
				r.lead()
				if seed%2 == 0 { // otherwise the tip offers the Appends
					r.click("button/fire")
				}
				if size == handset {
					r.more("button/lose")
				}
				r.click("button/lose")
				if seed%2 == 0 {
					r.click("button/play")
				} else {
					r.click("tip/next")
				}
				r.awaitTip("is lost")
				token := r.player.World.LostReply().Op.Value
				expect.Contains(t, "with the table: the tip", r.awaitTip("only once"), " retried, but "+token+" was applied only once.")
				if len(r.x()) != 5 {
					t.Fatalf("with the table: x is %q, want one letter for each of the five Appends", r.x())
				}
				checkLayout(t, r)
				once := r.x()
				r.click("tip/next")
				text := r.awaitTip("applied again")
				if r.x() != once+token {
					t.Fatalf("without the table: x is %q, want %q, with %q applied twice", r.x(), once+token, token)
				}
				expect.Contains(t, "without the table: the tip", text, " "+token+" ")
				if r.player.Playing {
					t.Fatal("without the table: the run plays on, want it paused at the violation")
				}
				checkLayout(t, r)
				r.click("tip/next")
				expect.Equal(t, "after the tip's last button: the view", nameOf(r.screen.Tab()), nameOf(onscreen.TabFutures))
				expect.Equal(t, "after the tip's last button: a tip is shown", r.showsTip(), false)
				r.key("ArrowUp")
				r.settle()
				expect.Equal(t, "the first future: x", r.x(), once)
				expect.Equal(t, "the first future: its name", r.travel.Name(r.travel.Current()), "with the session table")
			})
		}
	}
}

func TestTheLastTipOfALostReplyLeadsToTheDueLesson(t *testing.T) {
	slow.Test(t, "plays the first visit frame by frame")
	for _, size := range []draw.Point{laptop, {X: 1000, Y: 700}, handset, {X: 388, Y: 664}, {X: 360, Y: 640}, {X: 320, Y: 568}} {
		t.Run(fmt.Sprint("size ", size), func(t *testing.T) {
			r := open(t, size).lead()
			r.perform("lose reply")
			r.click("tip/next")
			for _, phase := range []string{"only once", "applied again"} {
				r.awaitTip(phase)
				checkLayout(t, r)
				r.checkCardTextFits("tip")
				if phase == "only once" {
					r.click("tip/next")
				}
			}
			if size.X < 360 { // there is room for one button only
				return
			}
			r.click("tip/other")
			title := r.stopsTitle()
			expect.Equal(t, "the lesson that the tip opens", title, "Introduction")
			expect.Equal(t, "in the lesson: the tip is still shown", r.showsTip(), false)
		})
	}
}

func TestAPendingLostReplyDoesNotHideTheCaptionOfACrash(t *testing.T) {
	r := open(t, laptop).lead()
	r.click("button/lose")
	r.find("tip/next", "Fire 5 Appends")
	r.click("button/crash")
	if r.showsTip() {
		t.Fatalf("the tip %q hides the crash, want no tip", r.currentTip().Verdict)
	}
	r.perform("1s", "append c1 x A")
	r.player.Playing = true
	expect.Contains(t, "the tip", r.awaitTip("is lost"), "C1 cannot know whether A was applied")
}

func TestAnActionAfterALostReplyReplacesTheTipWithTheCaption(t *testing.T) {
	r := open(t, laptop).lead()
	r.perform("lose reply", "append c2 x A")
	r.player.Playing = true
	r.awaitTip("is lost")
	r.click("button/crash")
	if r.showsTip() {
		t.Fatalf("the tip %q hides the crash, want no tip", r.currentTip().Verdict)
	}
	r.perform("2s")
	r.awaitTip("only once")
	r.click("tip/next")
	r.awaitTip("no server recognizes it")
}

func TestADroppedReplyIsExplainedToo(t *testing.T) {
	r := open(t, wide).lead().details()
	r.key("L")
	for r.view.Stats.Committed < 2 {
		r.key("ArrowRight")
	}
	for _, m := range r.view.InFlight {
		if m.To.Client == 1 {
			r.mustDo("drop " + number(int64(m.ID)))
			break
		}
	}
	r.key("Space")
	r.awaitTip("is lost")
	r.find("note/", "reply to C1 is lost")
	r.awaitTip("only once")
	r.find("note/", "from its session table")
	if r.key("L"); r.showsTip() {
		t.Errorf("the tip %q stays after the next action, want it closed", r.currentTip().Verdict)
	}
}

func TestTheTipFollowsARetryIntoTheLogOfANewLeader(t *testing.T) {
	r := open(t, wide)
	r.Apply(Open{"a.txt", "servers 3\nlatency 5ms\nworkload none\nelection 1h..2h\nwithout leader-noop leader-stickiness\nat 0s timeout s1"})
	r.lead()
	for _, line := range []string{"lose reply", "append c1 x A", "when value x A crash s1", "when value x A timeout s2"} {
		r.mustDo(line)
	}
	r.player.Playing, r.settings.Speed = true, playback.InitialSpeed
	expect.Contains(t, "the tip", r.awaitTip("only once"), "skipped the copy at index 2")
	r.click("tip/next")
	r.awaitTip("applied again")
	expect.Equal(t, "x without the session table", r.x(), "AA")
}

func TestButtonsWriteUnusedLettersEvenAfterReopeningARun(t *testing.T) {
	r := open(t, wide).lead()
	for _, key := range []string{"A", "L", "A"} {
		r.key(key)
		r.Pass(time.Second)
	}
	r.mustDo("append c1 x L")
	r.key("S")
	again := open(t, wide)
	again.Apply(Open{"saved.txt", r.host.saved})
	again.goTo(5e9)
	again.key("U")
	again.wantActions("fire 5 x from A", "append c1 x F", "fire 5 x from G", "append c1 x L", "put c1 x M")
	expect.Contains(t, "the saved file", r.host.saved, "format 4")
}

func TestTheTipOfARetriedSwapStatesItsResult(t *testing.T) {
	for line, want := range map[string]string{"cas c1 x other new": "failed", "cas c1 x old new": "succeeded"} {
		t.Run(line, func(t *testing.T) {
			r := open(t, wide).lead()
			r.perform("put c1 x old", "500ms", "lose reply c1", line)
			r.player.Playing = true
			text := r.awaitTip("only once")
			expect.Contains(t, "the tip", text, "The comparison "+want)
			if strings.Contains(text, "took effect") {
				t.Errorf("the tip is %q, want no \"took effect\" in it", text)
			}
		})
	}
}

func TestAPendingLostReplyDoesNotHideTheRemedyForABlockedCluster(t *testing.T) {
	for _, fault := range []string{"crash s1 s2 s3", "pause all", "partition s1 s2 | s3 s4 | s5", "loss 100%"} {
		t.Run(fault, func(t *testing.T) {
			r := open(t, laptop).lead()
			r.perform(fault, "lose reply", "2s")
			expect.Equal(t, "the tip, which would cover the caption", r.currentTip().Verdict, "")
			if r.currentCaption().Next == voice.NoStep || r.currentCaption().Next == voice.Fire {
				t.Errorf("the caption %q proposes %s, want a remedy for the fault", r.currentCaption().Text, nameOf(r.currentCaption().Next))
			}
			for _, remedy := range []string{"restart all", "resume all", "heal", "loss 0%"} {
				r.perform(remedy)
			}
			r.perform("2s", "append c1 x A")
			r.player.Playing = true
			r.awaitTip("is lost")
		})
	}
}

func TestTheReplayWithoutTheTablePlaysTheRetry(t *testing.T) {
	for seed := range uint64(slow.Count(2, 8)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := open(t, laptop)
			r.Apply(newSeed{seed})
			r.lead().perform("lose reply")
			r.click("tip/next")
			r.awaitTip("only once")
			lost := r.player.World.LostReply()
			r.click("tip/next")

			ticks := map[string]int{} // for which the user sees each step
			for i := 0; i < 30*TicksPerSecond && !r.currentTip().Violated; i++ {
				r.Update(Tick{Size: r.size})
				if !r.client(lost.Client).TimedOut {
					ticks["the wait"]++
				}
				for _, m := range r.view.InFlight {
					if m.From.Client == lost.Client {
						ticks["the retry"]++
						break
					}
				}
				if leader := r.view.Leader(); leader.Raft.Last() > leader.Raft.Commit && r.client(lost.Client).TimedOut {
					ticks["the second entry"]++
				}
			}
			for _, step := range []string{"the wait", "the retry", "the second entry"} {
				if got, want := ticks[step], TicksPerSecond*2/3; got < want {
					t.Errorf("the replay shows %s for %d ticks, want at least %d", step, got, want)
				}
			}
			if !r.currentTip().Violated {
				t.Errorf("the replay ends with the tip %q, want one about the violation", r.currentTip().Verdict)
			}
		})
	}
}

// The network duplicates requests, so a session table may meet one although its client has not retried.
func TestTheCardOfALostReplyNamesARetryOnlyIfTheClientSentOne(t *testing.T) {
	seen := map[bool]int{}
	for seed := range uint64(6) {
		r := open(t, laptop)
		r.Apply(newSeed{seed})
		r.lead()
		leader := serverWord(r.leader())
		r.perform("append c1 x A", "500ms", "lose reply", "append c1 x B", "100ms")
		if seed%2 == 0 {
			r.perform("resend c1 -> " + leader)
		}
		for !strings.Contains(r.currentTip().Verdict, "only once") && r.view.Now < 3e9 {
			r.Apply((*model).stepEvent)
		}
		hasRetried := r.client(1).Try > 1
		seen[hasRetried]++
		got := r.currentTip().Verdict
		expect.Equal(t, fmt.Sprintf("seed %v: at C1's attempt %d, the card %q mentions a retry", seed, r.client(1).Try, got), strings.Contains(got, "retried"), hasRetried)
		expect.Contains(t, fmt.Sprintf("seed %v: the card", seed), got, "only once")
	}
	if seen[true] == 0 || seen[false] == 0 {
		t.Errorf("C1 retried in %d runs and didn't in %d, want at least one of each", seen[true], seen[false])
	}
}

func TestALostReplyMovesNothingAndHasOneCard(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		t.Run(fmt.Sprint("size ", size), func(t *testing.T) {
			r := open(t, size).lead().withoutOffer()
			r.perform("fire 5 x", "500ms")
			stage, logs := r.areas.Stage, r.areas.Logs
			r.perform("lose reply", "append c4 x N")
			r.player.Playing = true
			for _, phase := range []string{"The reply to C4 is lost.", "C4 retries N.", "C4 retried, but N was applied only once."} {
				r.awaitTip(phase)
				r.checkCardTextFits("tip")
				when := fmt.Sprintf("at %q", phase)
				expect.Equal(t, when+": the stage's area, compared with before the tip", r.areas.Stage, stage)
				expect.Equal(t, when+": the logs' area, compared with before the tip", r.areas.Logs, logs)
				expect.Equal(t, when+": the caption is shown as well as the tip", r.tree.Find("sentence/text") != nil, false)
				if got := r.textsIn(r.node("client/4").Rect); phase == "C4 retries N." && size == laptop && !slices.Contains(got, "retries") {
					t.Errorf("%s: C4's box says %q, want \"retries\"", when, got)
				}
			}

			r.Apply(widget.Visit{Event: r.player.World.LostReply().Recognized - 1})
			r.settle()
			r.find("tip/text", "C4 retries N.")
			r.find("tip/text", "An action here starts a second future.")
			r.checkCardTextFits("tip")
		})
	}
}

func TestTabReachesALostReplysCardAndABackgroundClickClosesIt(t *testing.T) {
	r := open(t, laptop).lead()
	r.perform("lose reply")
	for range 12 {
		if r.key("Tab"); strings.HasPrefix(r.focus, "tip/") {
			break
		}
	}
	if !strings.HasPrefix(r.focus, "tip/") {
		t.Errorf("after 12 presses of Tab, the focus is on %q, want a button of the lost reply's card", r.focus)
	}
	if r.clickAt(r.areas.Stage.Center()); r.showsTip() {
		t.Error("the card outlasts a click on the background, want it closed")
	}
}

func TestALostReplyEndsWithTheRowOfTheSessionTable(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		t.Run(fmt.Sprint("size ", size), func(t *testing.T) {
			r := open(t, size).lead()
			r.perform("append c2 x A", "1s", "lose reply", "append c2 x B", "1s")
			by := r.player.World.LostReply().By
			row := r.find("tip/session", fmt.Sprintf("S%d's session table client C2, request #2, saved reply ok", by))
			if got := r.textsIn(row.Rect); !slices.Contains(got, "#2") {
				t.Errorf("the row shows %q, want the request's number, #2", got)
			}
			got := r.node("tip/text").Label
			expect.Contains(t, "the tip", got, "request #2")
			expect.Equal(t, fmt.Sprintf("S%d answered and S%d leads: the tip %q says \"Followers have\"", by, r.leader(), got), strings.Contains(got, "Followers have"), by != r.leader())
			r.checkCardTextFits("tip")
		})
	}
}

// lostReply returns free play, paused just after the user has pressed Lose a reply and Fire.
func lostReply(t *testing.T, size draw.Point) *rig {
	r := open(t, size).lead()
	r.key("-")
	r.key("A")
	if r.player.Playing {
		r.key("Space")
	}
	return r
}

func TestTheLossOfAReplyIsANotableEvent(t *testing.T) {
	r := lostReply(t, laptop)
	for !strings.Contains(r.currentTip().Verdict, "is lost") && r.view.Now.Duration() < 10*time.Second {
		r.key("Shift+ArrowRight")
		r.settle()
	}
	isLoss := func(n cluster.Note) bool { return n.ID == r.view.Events && n.Says == cluster.SaysReplyLost }
	expect.Equal(t, "Shift+Right stops at the loss of the reply", slices.ContainsFunc(r.past(), isLoss), true)
}

func TestTheNextNotableEventAfterARetryIsItsRecognition(t *testing.T) {
	r := lostReply(t, laptop)
	for r.view.Service.Duplicate.Of == nil && r.view.Now.Duration() < 10*time.Second {
		r.key("Shift+ArrowRight")
		r.settle()
	}
	expect.Equal(t, "the playhead, which should be where a server recognizes the duplicate", r.view.Now, r.view.Service.Duplicate.At)
}

func TestALostReplysCrossIsDrawnOverTheClientsBars(t *testing.T) {
	for _, size := range laptopAndPhone {
		r := lostReply(t, size)
		r.perform("100ms")
		r.key("#")
		r.settle()

		strokes := 0
		for i, c := range r.list.Cmds {
			if c.Op != draw.OpLine || c.Stroke != r.Theme().Danger || !c.Round {
				continue
			}
			strokes++
			ends := r.list.Points(&c)
			centre := draw.Mix(ends[0], ends[1], 0.5)
			covers := func(later draw.Cmd) bool { return later.Op == draw.OpRect && later.Rect.Inset(-1).Contains(centre) }
			expect.Equal(t, r.where()+": a later box covers the cross", slices.ContainsFunc(r.list.Cmds[i:], covers), false)
		}
		expect.Equal(t, r.where()+": the red strokes", strokes, 2)
	}
}
