package shell

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
)

func TestEveryCrashedServerOnAPhoneHasARestartButton(t *testing.T) {
	for _, size := range []draw.Point{{X: 844, Y: 340}, {X: 932, Y: 380}, {X: 360, Y: 600}, handset} {
		for _, crashed := range []string{"s1 s2 s3 s4 s5", "s3", "s4", "s3 s4"} {
			r := open(t, size).lead()
			r.usesTouch = true
			r.perform("crash " + crashed)
			for name := range strings.FieldsSeq(crashed) {
				if r.tree.Find("restart/"+name[1:]) == nil {
					t.Errorf("size %v, crash %s: %s has no Restart button, want one", size, crashed, name)
				}
			}
		}
	}
}

func TestACrashedServerWithoutRoomForAButtonSaysCrashed(t *testing.T) {
	r := open(t, draw.Point{X: 667, Y: 320}).lead()
	r.perform("crash all")
	texts := r.textsIn(r.areas.Stage)
	tags := slices.DeleteFunc(texts, func(text string) bool { return text != "Restart" && text != "crashed" })
	expect.Len(t, "the tags of five crashed servers", tags, 5)
}

func TestAPausedCaptionAfterRestartAllIsWhole(t *testing.T) {
	for servers := 2; servers <= 9; servers++ {
		r := open(t, draw.Point{X: 390, Y: 720})
		r.Apply(SetServers{servers})
		r.lead().perform("fire 5 x", "1s", "crash all", "200ms")
		r.key("R")
		caption := r.currentCaption().Text
		if strings.Contains(caption, "…") || !strings.Contains(caption, "restarted") || !strings.Contains(caption, "Press Play") {
			t.Errorf("with %d servers, the caption is %q, want whole sentences about the restart and Play", servers, caption)
		}
	}
}

func TestEnterOnMoreMovesTheFocusIntoItAndClosingMovesItBack(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		r := open(t, size).lead()
		r.setFocus("button/more")
		r.key("Enter")
		r.tick(1)
		expect.Equal(t, fmt.Sprint(size, ": the focus is inside More"), r.areas.More.Contains(r.node(r.focus).Rect.Center()), true)
		run := r.travel
		r.key("Enter")
		expect.Equal(t, fmt.Sprint(size, ": a second Enter keeps the run"), r.travel == run, true)

		r.Apply(toggleDrawer{onscreen.DrawerMore})
		r.tick(2)
		expect.Equal(t, fmt.Sprint(size, ": the focus after closing More"), r.focus, "button/more")
	}
}

func TestAClientShowsThatItsWriteWasConfirmedTooEarly(t *testing.T) {
	r := open(t, laptop).lead()
	r.perform("without answer-after-commit", "append c1 x A", "100ms")
	expect.Contains(t, "C1's card", strings.Join(r.textsIn(r.node("client/1").Rect), " "), "too early")
	expect.Contains(t, "C1 for a screen reader", r.node("client/1").Value, "too early")
}

func TestSwitchingPreVoteOnNamesPreVote(t *testing.T) {
	r := lessonStop(t, laptop, "lesson-13", 8)
	expect.Equal(t, "the label in lesson 13", r.node(rulesID).Label, "With pre-vote")

	r = open(t, laptop).lead()
	r.perform("with check-quorum")
	expect.Equal(t, "the label in free play", r.node(rulesID).Label, "With check-quorum")
}

func TestLesson11ResendsEntriesAfterItsQuestion(t *testing.T) {
	r := lessonStop(t, laptop, "lesson-11", 7)
	r.answer(0)
	var sent []raft.Index
	for result := r.guide.Stops()[7].At; r.view.Now < result; r.goTo(r.view.Now + netsim.Time(5*time.Millisecond)) {
		for _, flight := range r.view.InFlight {
			if request, ok := flight.Payload.(*raft.AppendEntries); ok && flight.To.Server == 3 {
				for _, e := range request.Entries {
					sent = append(sent, e.Index)
				}
			}
		}
	}
	slices.Sort(sent)
	expect.Equal(t, "the entries that S1 sends to S3", fmt.Sprint(slices.Compact(sent)), "[1 2 3 4 5 6]")
}
