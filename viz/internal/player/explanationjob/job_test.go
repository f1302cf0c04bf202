package explanationjob_test

import (
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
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

func TestASmallerBudgetTakesMoreTicksForTheSameExplanation(t *testing.T) {
	run, v := widgettest.Run(t, builtin.Code(), widgettest.LeaderScenario, 500*time.Millisecond)
	about := explanationjob.SubjectOf(v, scene.ThingCell(1, 2))
	fast, slow := explanationjob.Job{About: about}, explanationjob.Job{About: about}
	few, many := finish(&fast, run, 100_000), finish(&slow, run, 5)
	if few >= many {
		t.Errorf("the explanation takes %d ticks with a budget of 5 per tick, want more than the %d with a budget of 100,000", many, few)
	}
	if len(fast.Lines) == 0 {
		t.Fatal("the explanation of S1's entry 2 has no lines, want some")
	}
	expect.DeepEqual(t, "the explanation with a budget of 5 (got) and of 100,000 (want)", slow.Lines, fast.Lines)
}

func TestAnExplanationIsRecomputedWhenTheRunGrows(t *testing.T) {
	run, _ := widgettest.Run(t, builtin.Code(), widgettest.LeaderScenario, 100*time.Millisecond)
	j := explanationjob.Job{About: story.Subject{Client: 1, Seq: 1}}
	finish(&j, run, 1000)
	expect.Len(t, "the explanation's lines before C1's operation starts", j.Lines, 0)
	expect.Equal(t, "Searching() of the finished job, before C1's operation starts", j.Searching(), false)
	run.Advance(netsim.Time(time.Second), 100_000)
	finish(&j, run, 1000)
	if len(j.Lines) == 0 {
		t.Error("after C1's operation, its explanation still has no lines, want some")
	}
}

func TestOnlyTheFirstPassCountsAsSearching(t *testing.T) {
	for idleTicks := range 40 {
		run, _ := widgettest.Run(t, builtin.Code(), widgettest.LeaderScenario, 100*time.Millisecond)
		j := explanationjob.Job{About: story.Subject{Client: 1, Seq: 1_000_000}}
		j.Work(run, 1)
		expect.Equal(t, "Searching() during the first pass", j.Searching(), true)
		finish(&j, run, 1000)
		for range idleTicks {
			j.Work(run, 1000)
		}

		run.Advance(netsim.Time(500*time.Millisecond), 100_000)
		for j.Pending(run) {
			if j.Work(run, 16); j.Searching() {
				t.Fatalf("after %d idle ticks, Searching() is true during the second pass, want false", idleTicks)
			}
		}
	}
}
