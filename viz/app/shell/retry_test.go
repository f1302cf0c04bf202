package shell

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/internal/slow"
	"raftarium/viz/draw"
	"raftarium/viz/internal/caption/voice"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/player/playback"
)

// awaitTip lets ticks pass until a tip has a title, for at most 15 s of the user's time.
func (r *rig) awaitTip(title string) string {
	r.t.Helper()
	for i := 0; i < 15*TicksPerSecond && !strings.Contains(r.tipNow().Title, title); i++ {
		r.Update(Tick{Size: r.size})
	}
	r.Layout()
	r.find("tip", title)
	return r.node("tip/text").Label
}

// x returns the leader's value of the first key.
func (r *rig) x() string { return string(r.view.Leader().KV.Keys[0].Value) }

func TestALostReplyShowsExactlyOnceAndItsAbsence(t *testing.T) {
	for _, size := range slow.OneIn(2, []draw.Point{laptop, handset}) {
		for seed := range uint64(slow.Count(1, 4)) {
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
			r.click("tip/next")
			r.awaitTip("reply is lost")
			token := r.player.World.LostReply().Op.Value
			if text := r.awaitTip("no harm"); !strings.Contains(text, "The Append of "+token+" took effect once") || !strings.Contains(text, r.x()) || len(r.x()) != 5 {
				t.Fatalf("seed %d: x is %s, and the tip says %q", seed, r.x(), text)
			}
			checkLayout(t, r)
			once := r.x()
			r.click("tip/next")
			if text := r.awaitTip("again"); r.x() != once+token || !strings.Contains(text, r.x()) || r.player.Playing {
				t.Fatalf("seed %d: x is %s after %s, and the tip says %q", seed, r.x(), once, text)
			}
			checkLayout(t, r)
			if r.click("tip/next"); r.screen.Tab() != onscreen.TabFutures || r.cardNow().ID != headline.SentenceID {
				t.Errorf("seed %d: the comparison does not open", seed)
			}
			r.key("ArrowUp")
			if r.settle(); r.x() != once || r.travel.Name(r.travel.Current()) != "with the session table" {
				t.Errorf("seed %d: x is %s in the first future", seed, r.x())
			}
		}
	}
}

func TestBothLastTipsOfALostReplyLeadToTheDueLesson(t *testing.T) {
	slow.Test(t, "plays the first visit frame by frame")
	for _, size := range []draw.Point{laptop, {X: 1000, Y: 700}, handset, {X: 388, Y: 664}, {X: 360, Y: 640}, {X: 320, Y: 568}} {
		for _, replays := range []bool{false, true} {
			r := open(t, size).lead()
			r.perform("lose reply")
			r.click("tip/next")
			r.awaitTip("no harm")
			if replays {
				r.click("tip/next")
				r.awaitTip("again")
			}
			checkLayout(t, r)
			r.node("tip/next")
			r.click("tip/lesson")
			if title := r.stopsTitle(); title != "Introduction" || r.tipNow().Title != "" {
				t.Errorf("at %v, the tip opens %q", size, title)
			}
		}
	}
}

func TestAnArmedLossLeavesOtherActionsToTheSentence(t *testing.T) {
	r := open(t, laptop).lead()
	r.click("button/lose")
	r.find("tip/text", "Press "+r.node("tip/next").Label+".")
	r.click("button/crash")
	if r.cardNow().ID != headline.SentenceID {
		t.Fatalf("the tip %q hides the crash", r.tipNow().Title)
	}
	r.perform("1s", "append c1 x A")
	r.player.Playing = true
	if text := r.awaitTip("reply is lost"); !strings.Contains(text, "its Append of A took effect") {
		t.Errorf("the tip says %q", text)
	}
}

func TestAnActionAfterTheLossBringsTheSentenceBack(t *testing.T) {
	r := open(t, laptop).lead()
	r.perform("lose reply", "append c2 x A")
	r.player.Playing = true
	r.awaitTip("reply is lost")
	r.click("button/crash")
	if r.cardNow().ID != headline.SentenceID {
		t.Fatalf("the tip %q hides the crash", r.tipNow().Title)
	}
	r.perform("2s")
	r.awaitTip("no harm")
	r.click("tip/next")
	r.awaitTip("Without the session table")
}

func TestADroppedReplyIsExplainedToo(t *testing.T) {
	r := open(t, wide).lead().details()
	r.key("L")
	for r.view.Stats.Committed < 2 {
		r.key("ArrowRight")
	}
	for _, m := range r.view.InFlight {
		if m.To.Client == 1 {
			r.must(r.Do("drop " + number(int64(m.ID))))
			break
		}
	}
	r.key("Space")
	r.awaitTip("reply is lost")
	r.find("note/", "reply to C1 is lost")
	r.awaitTip("no harm")
	r.find("note/", "from its session table")
	if r.key("L"); r.cardNow().ID != headline.SentenceID {
		t.Error("the tip outlives the next action")
	}
}

func TestTheTipFollowsARetryIntoTheLogOfANewLeader(t *testing.T) {
	r := open(t, wide)
	r.Apply(Open{"a.txt", "servers 3\nlatency 5ms\nworkload none\nelection 1h..2h\nwithout leader-noop leader-stickiness\nat 0s timeout s1"})
	r.lead()
	for _, line := range []string{"lose reply", "append c1 x A", "when value x A crash s1", "when value x A timeout s2"} {
		r.must(r.Do(line))
	}
	r.player.Playing, r.settings.Speed = true, playback.InitialSpeed
	if text := r.awaitTip("no harm"); !strings.Contains(text, "skipped entry 2") {
		t.Error(text)
	}
	r.click("tip/next")
	if r.awaitTip("again"); r.x() != "AA" {
		t.Errorf("x is %s", r.x())
	}
}

func TestButtonsWriteUniqueTokens(t *testing.T) {
	r := open(t, wide).lead()
	for _, key := range []string{"A", "L", "A"} {
		r.key(key)
		r.Pass(time.Second)
	}
	r.must(r.Do("append c1 x L"))
	r.key("S")
	again := open(t, wide)
	again.Apply(Open{"saved.txt", r.host.saved})
	again.goTo(5e9)
	again.key("U")
	again.did("fire 5 x from A", "append c1 x F", "fire 5 x from G", "append c1 x L", "put c1 x M")
	if !strings.Contains(r.host.saved, "format 4") {
		t.Errorf("the file does not name its format:\n%s", r.host.saved)
	}
}

func TestTheTipOfARetriedSwapStatesItsResult(t *testing.T) {
	for line, want := range map[string]string{"cas c1 x other new": "failed", "cas c1 x old new": "succeeded"} {
		r := open(t, wide).lead()
		r.perform("put c1 x old", "500ms", "lose reply c1", line)
		r.player.Playing = true
		if text := r.awaitTip("no harm"); !strings.Contains(text, "executed once, and "+want) || strings.Contains(text, "took effect") {
			t.Errorf("after %s, the tip says %q", line, text)
		}
	}
}

func TestAnArmedLossLeavesABlockedClusterToTheSentence(t *testing.T) {
	for _, fault := range []string{"crash s1 s2 s3", "pause all", "partition s1 s2 | s3 s4 | s5", "loss 100%"} {
		r := open(t, laptop).lead()
		r.perform(fault, "lose reply", "2s")
		if r.tipNow().Title != "" || r.sentenceNow().Next == voice.NoStep || r.sentenceNow().Next == voice.Fire {
			t.Errorf("after %q, the tip is %q, and the sentence %q", fault, r.tipNow().Text, r.sentenceNow().Text)
		}
		for _, remedy := range []string{"restart all", "resume all", "heal", "loss 0%"} {
			r.perform(remedy)
		}
		r.perform("2s", "append c1 x A")
		r.player.Playing = true
		r.awaitTip("reply is lost")
	}
}

// A crash of the leader during a burst makes several clients retry at almost the same time.
func TestTheSessionTableShowsTheRetryOfTheCaption(t *testing.T) {
	retries := 0
	for _, tab := range []string{"tab/cluster", "tab/keys"} {
		for delay := 20; delay <= 50; delay += slow.Count(15, 3) {
			r := open(t, laptop).lead()
			r.click(tab)
			r.perform("fire 5 x", fmt.Sprint(delay, "ms"), "crash leader")
			r.player.Playing = true
			for end := r.view.Now.Add(time.Second); r.view.Now < end; {
				r.model.tick()
				caption := r.sentenceNow()
				if !strings.Contains(caption.Text, "session table") {
					continue
				}
				r.Layout()
				shown := r.tree.Find("stage/duplicate")
				if shown == nil {
					continue
				}
				retries++
				if client := caption.Subject.Operation.Client; !strings.Contains(shown.Value, fmt.Sprintf("C%d #", client)) {
					t.Fatalf("%s, crash after %d ms: the caption is %q, but the picture has %q", tab, delay, caption.Text, shown.Value)
				}
			}
		}
	}
	if retries == 0 {
		t.Error("no picture shows the retry of its caption")
	}
}
