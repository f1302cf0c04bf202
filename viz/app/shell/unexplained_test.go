package shell

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
)

// timesWritten returns how often the window shows exactly this text.
func (r *rig) timesWritten(text string) (n int) {
	for i := range r.List().Cmds {
		if c := &r.List().Cmds[i]; c.Op == draw.OpText && c.Text == text {
			n++
		}
	}
	return n
}

// withDemotedServer fills the logs until their cells are narrow, and then demotes a follower. A
// demotion has no sign of its own.
func withDemotedServer(t *testing.T, size draw.Point) *rig {
	r := open(t, size).lead().withoutOffer()
	for range 2 {
		r.Apply(fire(r.model))
		r.Pass(300 * time.Millisecond)
	}
	r.mustDo(fmt.Sprintf("demote s%d", r.leader()%5+1))
	r.Pass(100 * time.Millisecond)
	r.tick(60)
	return r
}

func TestANarrowConfigurationEntryHasASignAndALegend(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		t.Run(fmt.Sprint("size ", size), func(t *testing.T) {
			r := withDemotedServer(t, size)
			if got := r.timesWritten("±"); got < 4+1 {
				t.Errorf("got %d ± signs, want at least 5: one for each remaining voter and one in the legend", got)
			}
			if got := r.timesWritten("membership change"); got != 1 {
				t.Errorf("the legend's \"membership change\" is drawn %d times, want once", got)
			}
		})
	}
}

// withOverwriteInSpaceTime gives F to a leader in the minority, heals the partition, and opens Space-time.
func withOverwriteInSpaceTime(t *testing.T, size draw.Point) *rig {
	r := open(t, size).lead().withoutOffer()
	r.mustDo("partition s4 s5 c1 | s1 s2 s3 c2 c3 c4 c5")
	r.mustDo("append c1 x F via s4")
	r.Pass(600 * time.Millisecond)
	r.mustDo("heal")
	r.Pass(400 * time.Millisecond)
	r.Apply(showTab{onscreen.TabSpaceTime})
	r.tick(60)
	return r
}

func TestSpaceTimeNamesARemovedEntryAndAPartition(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		t.Run(fmt.Sprint("size ", size), func(t *testing.T) {
			r := withOverwriteInSpaceTime(t, size)
			if r.timesWritten("removes entry 2 (x+=F) onwards") == 0 {
				t.Errorf("the chart shows %q, want \"removes entry 2 (x+=F) onwards\"", r.textsIn(r.areas.Stage))
			}
			if r.timesWritten("partition")+r.timesWritten("cut") == 0 {
				t.Errorf("the chart shows %q, want \"partition\" or \"cut\" on the partition's band", r.textsIn(r.areas.Stage))
			}
		})
	}
}

// inLesson9 opens lesson 9 at the stop after its question.
func inLesson9(t *testing.T, size draw.Point) *rig {
	r := open(t, size)
	r.OpenAddress("open=lesson-9", false)
	r.settle()
	r.guide.Questions.SkipBefore(4)
	r.guide.JumpTo(4)
	r.settle()
	return r
}

func TestTwoFuturesLeavesOutATaskUntilItIsPlayed(t *testing.T) {
	r := inLesson9(t, laptop)
	expect.Equal(t, "before the task: tab/futures is on screen", r.tree.Find("tab/futures") != nil, false)
	expect.Equal(t, "before the task: futures to compare", len(r.otherFutures()), 0)

	r.guide.JumpTo(len(r.guide.Stops()) - 1)
	r.settle()
	r.mustDo("isolate s1")
	attempt := r.travel.Current()
	r.guide.JumpTo(4)
	r.settle()
	expect.Equal(t, "after a move in the task: futures to compare", len(r.otherFutures()), 1)
	expect.Equal(t, "after a move in the task: the attempt is offered for comparison", slices.Contains(r.otherFutures(), attempt), true)
}
