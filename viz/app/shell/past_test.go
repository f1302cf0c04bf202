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
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/caption/voice"
	"raftarium/viz/internal/frame/navigation"
)

// splitScenario is the README's example.
const splitScenario = `servers 5
workload none
for 4s

at 10ms   timeout s1
at 1s     partition s1 s2 c1 | s3 s4 s5
at 1.1s   append c1 x hello
at 2s     expect c1 waits
at 2s     heal
at 3s     expect value x hello
`

// hasNode reports whether the screen now has a node.
func (r *rig) hasNode(id string) bool {
	r.dirty = true
	r.Layout()
	return r.tree.Find(id) != nil
}

func TestOnlyTheWatchedPartOfAScenarioIsThePast(t *testing.T) {
	const lastAction = 2 * time.Second
	for seed := range uint64(slow.Count(2, 8)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 6))
			r := open(t, laptop)
			r.Apply(Open{"split.txt", splitScenario})
			r.settle()

			var furthest time.Duration
			for range 16 {
				now := r.view.Now.Duration()
				distance := time.Duration(1+random.IntN(600)) * time.Millisecond
				switch random.IntN(4) {
				case 0:
					r.must(r.Seek(max(now-distance, time.Millisecond).String()))
				case 1:
					r.must(r.Seek((now + distance).String()))
				case 2:
					r.must(r.Pass(distance))
				case 3:
					r.goTo(netsim.Time(now + distance))
				}

				now = r.view.Now.Duration()
				furthest = max(furthest, now)
				where := fmt.Sprintf("at %v, after reaching %v", now, furthest)
				isPast := now < furthest
				expect.Equal(t, where+": the notice about the past", r.hasNode("past"), isPast)
				expect.Equal(t, where+": the notice about later actions", r.hasNode("ahead"), !isPast && now < lastAction)
			}
		})
	}
}

// checkLeaving leaves the stops, and checks the notice.
func (r *rig) checkLeaving() {
	r.t.Helper()
	r.Apply(navigation.Leave{})
	r.settle()
	expect.Equal(r.t, r.where()+", after Leave: the notice about the past", r.hasNode("past"), false)

	acts := func(st script.Step) bool { return st.At > r.view.Now && !script.Commentary(script.Final(st.Action)) }
	if slices.ContainsFunc(r.travel.Scenario().Steps, acts) {
		expect.Equal(r.t, r.where()+", after Leave: the notice about later actions", r.hasNode("ahead"), true)
	}
}

func TestLeavingALessonDoesNotLeadIntoThePast(t *testing.T) {
	for lesson := 1; lesson <= 14; lesson += slow.Count(6, 1) {
		for _, step := range []int{1, 3} {
			r := open(t, laptop)
			r.OpenAddress(fmt.Sprintf("open=lesson-%d&step=%d", lesson, step), true)
			r.settle()
			r.checkLeaving()
		}
	}
}

func TestLeavingADemonstrationDoesNotLeadIntoThePast(t *testing.T) {
	for _, name := range someDemonstrations() {
		r := watch(t, laptop, name)
		r.playToNextNote()
		r.checkLeaving()
	}
}

func TestAnActionStillStartsAFutureInAScenarioThatWasComputedAhead(t *testing.T) {
	r := open(t, laptop)
	r.Apply(Open{"split.txt", splitScenario})
	r.settle()
	r.perform("500ms", "crash s3")
	r.wantFutures("after an action at 500ms", 2)
}

func TestANewFutureSharesThePastBeforeItsFork(t *testing.T) {
	r := open(t, laptop).lead()
	r.must(r.Seek("800ms"))
	r.mustDo("crash s3")
	expect.Equal(t, "after the action: the notice about the past", r.hasNode("past"), false)

	r.must(r.Seek("500ms"))
	expect.Equal(t, "before the fork: the notice about the past", r.hasNode("past"), true)
}

func TestAReloadOfFreePlayKeepsThePast(t *testing.T) {
	r := open(t, laptop).lead()
	r.perform("crash s3", "1s")
	r.must(r.Seek("1500ms"))
	r.tick(addressInterval)

	again := open(t, laptop)
	again.OpenAddress(r.host.history[len(r.host.history)-1].Encode(), true)
	again.settle()
	expect.Equal(t, "the time after the reload", again.view.Now, r.view.Now)
	expect.Equal(t, "after the reload: the notice about the past", again.hasNode("past"), true)
}

func TestTheCaptionProposesNothingInThePast(t *testing.T) {
	r := open(t, laptop).lead()
	r.perform("fire 5 x", "500ms", "partition s1 s2 | s3 s4 s5", "fire 5 x", "1500ms")
	expect.Equal(t, "the proposed step before the rewind", r.currentCaption().Next, voice.Heal)
	r.perform("heal", "1s")

	end := r.view.Now.Duration()
	for at := 100 * time.Millisecond; at < end; at += 100 * time.Millisecond {
		r.must(r.Seek(at.String()))
		caption := r.currentCaption()
		if caption.Next != voice.NoStep || strings.Contains(caption.Text, "Press") {
			t.Fatalf("in the past at %v, the caption %q proposes step %d, want none", at, caption.Text, caption.Next)
		}
	}

	r.must(r.Seek(end.String()))
	if caption := r.currentCaption(); caption.Next == voice.NoStep {
		t.Errorf("back in the present, the caption %q proposes nothing, want a step", caption.Text)
	}
}
