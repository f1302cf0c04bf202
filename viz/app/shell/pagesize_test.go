package shell

import (
	"strings"
	"testing"

	"raftarium/docs/scenarios"
	"raftarium/internal/testutil/slow"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/navigation"
)

func TestTwoFuturesAppearsWithTheSecondFuture(t *testing.T) {
	r := open(t, laptop).lead()
	cluster := r.node("tab/cluster").Rect
	if r.tree.Find("tab/futures") != nil {
		t.Error("one future has the tab")
	}
	threeFutures(r)
	if r.node("tab/futures"); r.node("tab/cluster").Rect != cluster {
		t.Error("the other tabs move")
	}
}

// The choices of a question are never under the pointer that has pressed Next.
func TestNoChoiceIsAtThePlaceOfNext(t *testing.T) {
	for _, size := range slow.OneIn(2, []draw.Point{laptop, handset}) {
		r := open(t, size)
		for i := range slow.OneIn(6, r.library.Lessons) {
			r.Apply(openFromLibrary{Scenario: &r.library.Lessons[i]})
			var next draw.Rect
			for stop := range r.guide.Stops() {
				r.Apply(navigation.GoToStop(stop))
				r.settle()
				for _, n := range r.tree.Nodes {
					if strings.HasPrefix(n.ID, "choice/") && !n.Rect.Intersect(next).Empty() {
						t.Errorf("%v, lesson %d, stop %d: %s", size, i+1, stop+1, n.ID)
					}
				}
				if !r.inTurnBasedTask() { // no question follows a task
					next = r.node("stops/next").Rect
				}
			}
		}
	}
}

func TestTasksOnAPhoneShowLogsAndNameTouchGestures(t *testing.T) {
	r := open(t, handset)
	for _, lesson := range slow.OneIn(4, append(timedLessons(t), r.library.Lessons...)) {
		r.Apply(openFromLibrary{&lesson, lastStep})
		r.settle()
		for range lesson.Hints() {
			r.tapOn("stops/hint")
			if strings.HasSuffix(lesson.Name, "-9") { // its task is about clients
				r.node("client/2")
			} else {
				r.find("cell/", "")
			}
			for _, n := range r.tree.Nodes {
				if strings.Contains(n.Label, "-click") {
					t.Errorf("%s: %q", lesson.Name, n.Label)
				}
			}
		}
	}
}

func TestANewLessonClosesTheDrawer(t *testing.T) {
	r := open(t, handset)
	r.tapOn("button/more")
	lesson, _ := scenarios.Find("lesson-6")
	r.Apply(Open{lesson.File(), lesson.Text})
	r.settle()
	r.node("logs")
}
