package shell

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/navigation"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/panel/turns"
)

// stageHasText reports whether a text on the stage contains part.
func (r *rig) stageHasText(part string) bool {
	return slices.ContainsFunc(r.textsIn(r.areas.Stage), func(text string) bool { return strings.Contains(text, part) })
}

func TestATurnHoldsAtALostReply(t *testing.T) {
	r := openTurns(t, laptop, "puzzle-1")
	r.playMoves("Lose the next reply")
	r.click(turns.MoveID("C1 pays"))

	ticks := 0
	for r.guide.Turns.Attempt().Running() {
		r.tick(1)
		if r.stageHasText("reply dropped") {
			ticks++
		}
	}
	if want := TicksPerSecond * 2 / 3; ticks < want {
		t.Errorf("the lost reply is on screen for %d ticks, want at least %d", ticks, want)
	}
}

func TestATurnLeavesTimeToFollowARetry(t *testing.T) {
	r := openTurns(t, laptop, "puzzle-1")
	r.playMoves("Lose the next reply")
	r.click(turns.MoveID("C1 pays"))

	ticks := 0
	for r.guide.Turns.Attempt().Running() {
		r.Elapse()
		if c := r.client(1); c.Busy && c.TimedOut {
			ticks++
		}
	}
	if want := 2 * TicksPerSecond; ticks < want {
		t.Errorf("the retry is on screen for %d ticks, want at least %d", ticks, want)
	}
}

func TestTheMessagesThatDeposeALeaderHaveTheOnlyLabels(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		r := lessonStop(t, size, "lesson-3", 5)
		r.Apply(navigation.Predict(0))

		var heartbeatTicks, refusalTicks int
		for r.server(1).Raft.Role == raft.Leader {
			r.tick(1)
			if r.stageHasText("term 1: heartbeat") {
				heartbeatTicks++
			}
			if !r.stageHasText("term 2: refused") {
				continue
			}
			refusalTicks++
			if r.stageHasText("heartbeat") {
				t.Fatalf("%s: a heartbeat has a label beside the refusal, want none", r.where())
			}
		}
		if want := TicksPerSecond / 3; heartbeatTicks < want {
			t.Errorf("size %v: S1's heartbeat has its label for %d ticks, want at least %d", size, heartbeatTicks, want)
		}
		if want := TicksPerSecond; refusalTicks < want {
			t.Errorf("size %v: S3's refusal has its label for %d ticks, want at least %d", size, refusalTicks, want)
		}
	}
}

func TestAServerThatHoldsTheWordDoesNotLookEmpty(t *testing.T) {
	r := introAt(t, laptop, 3)
	r.Apply(navigation.Next{})
	r.settle()

	ticksUnapplied := 0
	for r.guide.PlaysToStop() {
		r.tick(1)
		for _, s := range r.view.Servers {
			const indexOfWord = 3
			if s.Raft.Last() < indexOfWord {
				continue
			}
			if s.KV.Applied < indexOfWord {
				ticksUnapplied++
			}
			node := r.node(fmt.Sprintf("server/%d", s.ID))
			if texts := r.textsIn(node.Rect); !slices.Contains(texts, "hello") || !strings.Contains(node.Value, "hello") {
				t.Fatalf("%s: %v shows %q and is read as %q, want the word in both", r.where(), s.ID, texts, node.Value)
			}
		}
	}
	if ticksUnapplied == 0 {
		t.Error("no server held the word before it applied it, want the test to cover that")
	}
}

func TestADoubleClickOnNextSkipsNothing(t *testing.T) {
	for _, c := range []struct {
		name        string
		step        int
		wantStop    int // from 0
		wantPlaying bool
	}{
		{name: "the next note follows at once", step: 5, wantStop: 5},
		{name: "the run plays to the next note", step: 1, wantStop: 0, wantPlaying: true},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := lessonStop(t, laptop, "lesson-6", c.step)
			next := r.node("stops/next").Rect.Center()
			r.clickAt(next)
			r.tick(TicksPerSecond / 6)
			r.clickAgain(next)
			expect.Equal(t, "the current stop", r.guide.Current(), c.wantStop)
			expect.Equal(t, "the run plays to a stop", r.guide.PlaysToStop(), c.wantPlaying)

			r.tick(TicksPerSecond / 6)
			r.clickAgain(next)
			expect.Equal(t, "the current stop after a later click", r.guide.Current(), c.wantStop+1)
		})
	}
}

func TestKeysAndScriptsLeaveANewNoteAtOnce(t *testing.T) {
	r := lessonStop(t, laptop, "lesson-6", 1)
	r.key("PageDown")
	r.key("PageDown")
	expect.Equal(t, "the current stop after two keys", r.guide.Current(), 1)
	r.pressNodes("stops/next", "stops/next")
	expect.Equal(t, "the current stop after two presses by a script", r.guide.Current(), 2)
}

func TestTheBrowsersBackButtonBringsBackTheWelcomeOffer(t *testing.T) {
	r := open(t, laptop).lead()
	r.tick(addressInterval)
	before := r.host.history[len(r.host.history)-1]
	r.click(introID)
	r.click(cueID)
	r.restsAt(1)

	r.OpenAddress(before.Encode(), false)
	r.settle()
	expect.Equal(t, "the introduction is still open", r.inIntro(), false)
	expect.Equal(t, "the introduction is offered", r.tree.Find(introID) != nil, true)
}

func TestALessonContinuesInItsOwnView(t *testing.T) {
	for step, button := range map[int]string{4: "stops/next", 6: "choice/1"} {
		r := lessonStop(t, laptop, "lesson-1", step)
		r.click("tab/histories")
		r.click(button)
		expect.Equal(t, "the view after a click on "+button, r.screen.Tab(), onscreen.TabCluster)
	}
}
