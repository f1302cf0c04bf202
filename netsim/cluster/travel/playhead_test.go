package travel

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
)

func TestDragIsApproximateInItsFirstFrameAndExactAtRest(t *testing.T) {
	const events = 1200
	r, exact := play(open(t, benchRun), 12*second), play(open(t, benchRun), 12*second)
	random := rand.New(rand.NewPCG(1, 2))
	for i := range slow.Count(6, 24) {
		to := netsim.Time(random.Int64N(int64(10 * second)))
		r.checkpoints.nearby = nil
		r.DragTo(to, events)
		done := r.Work(events)
		at := r.Now().At
		if max(at-to, to-at) > second {
			t.Fatalf("a drag to %v: the first frame shows %v, want it within a second", to, at)
		}
		if done && at != to {
			t.Fatalf("a drag to %v: Work reports it done at %v, want the exact time", to, at)
		}
		for i%2 == 0 && !r.Work(events) {
		}
		r.head.endSeek()
		equal(t, fmt.Sprintf("a drag to %v: event digest at rest, compared with an exact seek's", to), r.Session().Digest(), goTo(exact, to))
		equal(t, fmt.Sprintf("a drag to %v: time at rest", to), r.Now().At, to)
	}
}

func TestAStepBackComputesFewEvents(t *testing.T) {
	r := play(open(t, benchRun), 2*second)
	r.SeekEvent(2*nearEvery - 1)
	r.head.finishSeek()
	for event := r.Now().Events - 1; event >= nearEvery; event -= 100 {
		r.SeekEvent(event)
		if !r.Work(stepEvery) {
			t.Fatalf("a step back to event %d is unfinished after replaying %d events, want a checkpoint close enough to finish", event, stepEvery)
		}
	}
}
