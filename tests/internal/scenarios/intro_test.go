package scenarios

import (
	"fmt"
	"strings"
	"testing"

	shipped "raftarium/docs/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
)

func TestTheIntroductionTellsTheSameStoryOnEverySeed(t *testing.T) {
	file := mustFind(t, shipped.Intro)
	for seed := range slow.Count(10, 200) {
		sc, err := script.Parse(strings.NewReader(file.Text), file.File())
		if err != nil {
			t.Fatal(err)
		}
		sc.Config.Seed = uint64(seed + 1)
		stops, err := lecture.Stops(code, sc)
		if err != nil || len(stops) != 19 {
			t.Fatalf("seed %d: got %d stops (error %v), want 19", sc.Config.Seed, len(stops), err)
		}
		for i, stop := range stops {
			expect.Equal(t, fmt.Sprintf("seed %d, stop %d: failed expectation", sc.Config.Seed, i+1), stop.Failed, "")
			if stop.Cue != nil && stop.Cue.Action == nil {
				t.Errorf("seed %d, stop %d: got the cue %+v, want one with an action", sc.Config.Seed, i+1, stop.Cue)
			}
		}
	}
}
