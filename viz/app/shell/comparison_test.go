package shell

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/navigation"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/scene"
)

func TestTheCardOfARequestShowsTheAnswerAfterItsArrival(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		t.Run(fmt.Sprintf("%vx%v", size.X, size.Y), func(t *testing.T) {
			r := lessonStop(t, size, "lesson-5", 4)
			r.must(r.Seek("435ms"))
			r.settle()
			at := slices.IndexFunc(r.view.InFlight, func(m cluster.MessageView) bool { return m.To.Server == 3 })
			if at < 0 {
				t.Fatal("no message to S3 is in flight at 435ms, want S7's RequestVote")
			}
			id := r.view.InFlight[at].ID
			r.pressNodes(scene.ThingMessage(id).ID())
			r.settle()
			r.find("card/comparison", "term 3 is less than term 4. S3 votes for S7? No answer yet.")
			place := r.node("card/comparison").Rect

			for i := 0; i < 20 && r.view.Message(id) != nil; i++ {
				if size == handset {
					r.tapOn("button/step")
				} else {
					r.key("ArrowRight")
				}
			}
			after := r.find("card/comparison", "term 3 is less than term 4. S3 votes for S7? No.")
			r.wantCard("S7 asks S3 for its vote in a RequestVote. S3 refused. Its log ended in a later term.")
			expect.Equal(t, "after the arrival: the comparison's place", after.Rect, place)
			expect.Equal(t, "after the arrival: Drop is disabled", r.node(cards.DropID).Disabled, true)

			r.must(r.Seek("425ms"))
			r.settle()
			if r.card != nil {
				t.Error("the card is open before its message is sent, want it closed")
			}
		})
	}
}

func TestEveryCardHasRoomForItsComparison(t *testing.T) {
	actions := []string{"fire 3 x", "timeout s2 s3", "isolate leader", "heal", "crash leader", "restart all", "remove s1 s2 joint"}
	checked := 0
	for seed := range uint64(slow.Count(3, 15)) {
		random := rand.New(rand.NewPCG(seed, 0))
		r := open(t, []draw.Point{laptop, handset, {X: 360, Y: 640}}[seed%3]).lead()
		check := func() {
			r.Layout()
			if c := r.head.cover.Comparison; c != nil {
				checked++
				r.checkCardTextFits(cards.ID)
				if got := r.textsIn(r.node("card/comparison").Rect); !slices.Contains(got, cmp.Or(c.Answer, "in flight")) {
					t.Errorf("seed %v, size %v: the comparison shows %q, want the answer %q of %q", seed, r.size, got, cmp.Or(c.Answer, "in flight"), c)
				}
			}
		}
		for range 60 {
			_ = r.Do(actions[random.IntN(len(actions))]) // it need not fit
			r.perform(fmt.Sprint(1+random.IntN(40), "ms"))
			if n := len(r.view.InFlight); n > 0 {
				r.openMessageCard(scene.ThingMessage(r.view.InFlight[random.IntN(n)].ID))
				check()
				card := r.head.cover
				statesCase := card.Comparison != nil && card.Comparison.Answer != ""
				if statesCase && !slices.Contains(r.textsIn(r.areas.Whole), card.Reason) {
					t.Errorf("seed %v, size %v: the reason %q is wrapped or missing, want it on one line", seed, r.size, card.Reason)
				}
			}
			if leader := r.view.Leader(); leader != nil {
				r.Apply(pressCell{cell: scene.ThingCell(leader.ID, min(leader.Raft.Commit+1, leader.Raft.Last()))})
				check()
			}
		}
	}
	if checked == 0 {
		t.Error("no card had a comparison, want at least one to check")
	}
}

func TestAnEntrysCardCountsConfirmationsUntilItCommits(t *testing.T) {
	r := open(t, laptop).lead()
	r.perform(fmt.Sprintf("append c1 x A via s%d", r.leader()), "20ms")
	r.click(fmt.Sprintf("cell/%d/2", r.leader()))
	r.find("card/comparison", "confirmed on 1 of 5, no majority")
	r.perform("100ms")
	r.find("card/comparison", "committed A? Yes.")
}

func TestTheStopsOfLessonsDrawTheirDecisions(t *testing.T) {
	for lesson, wants := range map[string]map[int]string{
		"lesson-3": {6: "term 1 is less than term 2. Does S3 accept? No."},
		"lesson-4": {4: "term 6 equals term 6. Does S5 accept? Yes.", 6: "S7's entry 3: term 1; term 1 equals term 1. Does S7 accept? Yes."},
		"lesson-5": {4: "less than term 4. S3 votes for S7? No.", 5: "greater than term 3. S7 votes for S2? Yes.", 8: "term 6. S2 votes for S6? No."},
		"lesson-6": {
			1: "2 of 5, no majority", 5: "S2's last entry was: term 2, index 2; term 3 is greater than term 2. S2 votes for S5? Yes.",
			6: "term 3 differs from term 5. Has S5 committed v=b? No.",
			8: "term 4. S2 votes for S5? No.", 9: "3 of 5, a majority: S1 S2 S3. Has S1 committed entry 3? Yes.",
		},
		"lesson-11": {4: "S3's entry 2", 6: "a majority", 9: "S1 S3"},
	} {
		t.Run(lesson, func(t *testing.T) {
			r := lessonStop(t, laptop, lesson, 1)
			for i := range r.guide.Stops() {
				r.Apply(navigation.GoToStop(i))
				r.settle()
				got, want := "", wants[i+1]
				if n := r.tree.Find("lesson/comparison"); n != nil && len(r.textsIn(n.Rect)) > 0 {
					got = n.Value
				}
				if want == "" && got != "" {
					t.Errorf("stop %d has the comparison %q, want none", i+1, got)
				}
				expect.Contains(t, fmt.Sprint("the comparison at stop ", i+1), got, want)
			}
		})
	}
}

func TestAutoSpeedShowsEachDecisionAndActionForASecond(t *testing.T) {
	for _, lesson := range []string{"lesson-4", "lesson-5", "lesson-6"} {
		t.Run(lesson, func(t *testing.T) {
			r := lessonStop(t, laptop, lesson, 1)
			for stop := 1; stop < len(r.guide.Stops()); stop++ {
				r.guide.Questions.SkipBefore(stop)
				r.guide.PlayTo(stop)
				for r.Arriving() {
					r.tick(1)
				}
				t.Logf("%s, to stop %d: %v", lesson, stop+1, r.checkPace())
			}
		})
	}
}

// checkPace plays to the next stop, and returns the time that this takes.
func (r *rig) checkPace() time.Duration {
	news := func() (now [2]string) {
		if c := r.lessonComparison(); c != nil {
			now[0] = c.String()
		}
		if step := lastAction(r.player.World.Performed()); step.Action != nil && step.Action.Verb() != "clients" {
			now[1] = fmt.Sprint(step.Event, " ", step.Action)
		}
		return now
	}
	shown := news()
	since := [2]int{-TicksPerSecond, -TicksPerSecond}
	tick := 0
	for ; r.guide.PlaysToStop(); tick++ {
		r.Update(Tick{Size: r.size})
		for kind, now := range news() {
			if now == shown[kind] || now == "" {
				continue
			}
			if got := tick - since[kind]; got < TicksPerSecond {
				r.t.Errorf("%s: %q is shown for %d ticks, want at least %d (one second)", r.where(), shown[kind], got, TicksPerSecond)
			}
			shown[kind], since[kind] = now, tick
		}
	}
	return time.Duration(tick) * tickTime
}

func TestACutOffSideKeepsALabelDuringAQuestion(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		for lesson, step := range map[string]int{"lesson-3": 5, "lesson-6": 4, "lesson-10": 6} {
			t.Run(fmt.Sprintf("%vx%v/%s", size.X, size.Y, lesson), func(t *testing.T) {
				r := lessonStop(t, size, lesson, step)
				r.endGlide()
				got := strings.Join(r.textsIn(r.areas.Stage), "|")
				expect.Contains(t, "the labels", got, "cut off")
				if strings.Contains(got, "ority") {
					t.Errorf("the labels are %q, want no \"majority\" or \"minority\", which hint at the answer", got)
				}
				if strings.Contains(got, "C-new") {
					t.Errorf("the labels are %q, want no \"C-new\", which hints at the answer", got)
				}
			})
		}
	}
}

func TestACountShowsEveryServerThatHasConfirmed(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		for _, servers := range []int{3, 5, 9, 13} {
			t.Run(fmt.Sprintf("%vx%v/%d servers", size.X, size.Y, servers), func(t *testing.T) {
				r := openChart(t, size, fmt.Sprintf("servers %d\nlatency 10ms\nworkload none\nfor 2s\nat 0s timeout s1", servers), "1s", "Escape")
				r.perform("append c1 x A via s1", "20ms")
				r.Apply(pressCell{cell: scene.ThingCell(1, 2)})
				r.Layout()
				r.perform("100ms")
				got := r.textsIn(r.find("card/comparison", fmt.Sprint(servers, " of ", servers)).Rect)
				for id := range servers {
					if want := fmt.Sprint("S", id+1); !slices.Contains(got, want) {
						t.Errorf("the count shows %q, want %s too", got, want)
					}
				}
			})
		}
	}
}
