package shell

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/navigation"
)

func TestTheTwoFuturesTabAppearsWithTheSecondFuture(t *testing.T) {
	r := open(t, laptop).lead()
	cluster := r.node("tab/cluster").Rect
	expect.Equal(t, "with one future: tab/futures is on screen", r.tree.Find("tab/futures") != nil, false)
	threeFutures(r)
	r.node("tab/futures")
	expect.Equal(t, "the Cluster tab's rectangle, which new futures must not move", r.node("tab/cluster").Rect, cluster)
}

// The choices of a question are never under the pointer that has pressed Next.
func TestNoChoiceAppearsWhereTheNextButtonWas(t *testing.T) {
	for _, size := range slow.OneIn(2, []draw.Point{laptop, handset}) {
		t.Run(fmt.Sprint("size ", size), func(t *testing.T) {
			r := open(t, size)
			for i := range slow.OneIn(6, r.library.Lessons) {
				r.Apply(openFromLibrary{Scenario: &r.library.Lessons[i]})
				var next draw.Rect
				for stop := range r.guide.Stops() {
					r.Apply(navigation.GoToStop(stop))
					r.settle()
					for _, n := range r.tree.Nodes {
						if strings.HasPrefix(n.ID, "choice/") && !n.Rect.Intersect(next).Empty() {
							t.Errorf("lesson %v, stop %v: %s at %+v overlaps the previous Next at %+v, want no overlap, or an extra click would answer the question", i+1, stop+1, n.ID, n.Rect, next)
						}
					}
					if !r.inTurnBasedTask() { // no question follows a task
						next = r.node("stops/next").Rect
					}
				}
			}
		})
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
					t.Errorf("%s: a phone shows %q, want no mouse gesture", lesson.Name, n.Label)
				}
			}
		}
	}
}

func TestANewLessonClosesTheDrawer(t *testing.T) {
	r := open(t, handset)
	r.tapOn("button/more")
	lesson := libraryFile(t, "lesson-6")
	r.Apply(Open{lesson.File(), lesson.Text})
	r.settle()
	expect.Equal(t, "after opening a lesson from under More: the logs are on screen", r.Tree().Find("logs") != nil, true)
}
