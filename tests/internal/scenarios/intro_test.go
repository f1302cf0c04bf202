package scenarios

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/teach/lecture"
	shipped "raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/script"
)

func TestTheIntroductionTellsTheSameStoryOnEverySeed(t *testing.T) {
	file := mustFind(t, shipped.Intro)
	for seed := range slow.Count(10, 100) {
		t.Run(fmt.Sprint("seed ", seed+1), func(t *testing.T) {
			sc, err := script.Parse(strings.NewReader(file.Text), file.File())
			if err != nil {
				t.Fatalf("parsing the introduction: %v", err)
			}
			sc.Config.Seed = uint64(seed + 1)
			stops, err := lecture.Stops(code, sc)
			if err != nil || len(stops) != 19 {
				t.Fatalf("got %d stops (error %v), want 19", len(stops), err)
			}
			for i, stop := range stops {
				expect.Equal(t, fmt.Sprintf("stop %d (%q): failed expectation", i+1, stop.Text), stop.Failed, "")
				if stop.Cue != nil && stop.Cue.Action == nil {
					t.Errorf("stop %d (%q): got the cue %+v, want one with an action", i+1, stop.Text, stop.Cue)
				}
			}
		})
	}
}
