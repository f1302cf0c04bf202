package scenarios

import (
	"strings"
	"testing"

	shipped "raftarium/docs/scenarios"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
)

func TestTheIntroductionTellsTheSameStoryOnEverySeed(t *testing.T) {
	file, _ := shipped.Find(shipped.Intro)
	for seed := range slow.Count(10, 200) {
		sc, err := script.Parse(strings.NewReader(file.Text), file.File())
		if err != nil {
			t.Fatal(err)
		}
		sc.Config.Seed = uint64(seed + 1)
		stops, err := lecture.Stops(code, sc)
		if err != nil || len(stops) != 19 {
			t.Fatalf("seed %d: %d stops, %v", sc.Config.Seed, len(stops), err)
		}
		for i, stop := range stops {
			if stop.Failed != "" || stop.Cue != nil && stop.Cue.Action == nil {
				t.Errorf("seed %d, stop %d: %s; cue %+v", sc.Config.Seed, i+1, stop.Failed, stop.Cue)
			}
		}
	}
}
