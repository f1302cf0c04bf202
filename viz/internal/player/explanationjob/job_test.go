package explanationjob_test

import (
	"reflect"
	"testing"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/story"
	"raftarium/netsim/cluster/travel"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/player/explanationjob"
	"raftarium/viz/internal/widget/widgettest"
	"raftarium/viz/scene"
)

// finish works on a story until it is complete, and returns the number of ticks.
func finish(j *explanationjob.Job, run *travel.Run, budget int) (ticks int) {
	for ; j.Pending(run); ticks++ {
		j.Work(run, budget)
	}
	return ticks
}

func TestTheBudgetChangesTheTicksButNotTheStory(t *testing.T) {
	run, v := widgettest.Run(t, builtin.Code(), widgettest.LeaderScenario, 500*time.Millisecond)
	about := explanationjob.SubjectOf(v, scene.ThingCell(1, 2))
	fast, slow := explanationjob.Job{About: about}, explanationjob.Job{About: about}
	few, many := finish(&fast, run, 100_000), finish(&slow, run, 5)
	if few >= many || len(fast.Lines) == 0 || !reflect.DeepEqual(fast.Lines, slow.Lines) {
		t.Errorf("%d ticks give %v, and %d give %v", few, fast.Lines, many, slow.Lines)
	}
}

func TestAStoryIsToldAgainWhenTheRunGrows(t *testing.T) {
	run, _ := widgettest.Run(t, builtin.Code(), widgettest.LeaderScenario, 100*time.Millisecond)
	j := explanationjob.Job{About: story.Subject{Client: 1, Seq: 1}}
	finish(&j, run, 1000)
	if len(j.Lines) > 0 || j.Searching() {
		t.Fatalf("the operation has %d lines before its start", len(j.Lines))
	}
	run.Advance(netsim.Time(time.Second), 100_000)
	finish(&j, run, 1000)
	if len(j.Lines) == 0 {
		t.Error("the story stays empty")
	}
}
