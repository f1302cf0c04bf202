package shell

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/widget"
)

// This file tests that the room goes to the panel or the view that the user has opened.

// afterHeal returns a shell in which C1's second Append was overwritten and retried.
func afterHeal(t *testing.T, size draw.Point) *rig {
	t.Helper()
	r := open(t, size).lead()
	for _, button := range []string{"button/fire", "button/partition", "button/fire", "button/heal"} {
		r.pressNodes(button)
		r.perform("600ms")
	}
	return r
}

// rowsIn counts the nodes with a prefix whose middle is in an area.
func (r *rig) rowsIn(area draw.Rect, prefix string) (rows int) {
	for _, n := range r.tree.Nodes {
		if strings.HasPrefix(n.ID, prefix) && n.ID != "story/close" && area.Contains(n.Rect.Center()) {
			rows++
		}
	}
	return rows
}

func TestAnExplanationFillsDetails(t *testing.T) {
	for size, want := range map[draw.Point]int{laptop: 16, handset: 6} {
		t.Run(fmt.Sprint("size ", size), func(t *testing.T) {
			r := afterHeal(t, size)
			r.Apply(widget.ShowExplanation{About: story.Subject{Client: 1, Seq: 2}})
			r.settle()
			if got := r.rowsIn(r.areas.Inspector, "story/"); got < want {
				t.Errorf("the explanation shows %d rows, want at least %d", got, want)
			}
			r.node("logs/5")
			checkLayout(t, r)
		})
	}
}

func TestDetailsOnAPhoneShowsSixEvents(t *testing.T) {
	r := afterHeal(t, handset)
	r.tapOn("button/details")
	if got := r.rowsIn(r.areas.EventLog, "note/"); got < 6 {
		t.Errorf("Details shows %d events, want at least 6", got)
	}
	expect.Equal(t, "with Details open: the timeline is on screen", !r.areas.Timeline.Empty(), true)
	checkLayout(t, r)

	r.pressNodes("button/slice")
	if r.tick(1); r.areas.Stage.Empty() {
		t.Error("the cluster stays hidden behind Details after pressing button/slice, want it shown")
	}
}

func TestAViolationLeavesRoomForTheLogsOfTwoFutures(t *testing.T) {
	const leastCell = 22
	r := open(t, laptop).lead()
	r.perform("lose reply", "append c1 x A", "1s")
	r.must(r.Seek("1.1s"))
	r.perform("without session-table", "1s")
	r.tips.Close()
	r.Apply(showTab{onscreen.TabFutures})
	r.tick(30)
	r.node("violation/why")
	if cell := r.find("pair/B/cell/", "").Rect; cell.H < leastCell {
		t.Errorf("with the violation's card open, a log cell of future B is %v points high, want at least %v", cell.H, leastCell)
	}
	r.node("pair/B/server/1")
}
