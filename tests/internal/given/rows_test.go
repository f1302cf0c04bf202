package given

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

func TestASavedExampleReplaysToTheGivenLogs(t *testing.T) {
	pictures, random := slices.Clone(figures), rand.New(rand.NewPCG(1, 1))
	for n := 1; n <= slow.Count(3, 4); n++ {
		eachPicture(n, func(logs []string) {
			if random.IntN(slow.Count(100, 80)) == 0 {
				pictures = append(pictures, key(logs))
			}
		})
	}
	replayed := 0
	for _, picture := range pictures {
		sc := scenarioOf(strings.Split(picture, "/"))
		logs := header(picture)
		a := askPossible(t, sc, logs)
		if a.Demo == nil {
			continue
		}
		replayed++
		var file strings.Builder
		if _, err := a.Demo.Scenario.WriteTo(&file); err != nil {
			t.Fatalf("%ssaving the example of these logs: %v", logs, err)
		}
		s := play(t, builtin.Code(), parse(t, file.String()))
		for _, id := range script.FirstServers(sc.Config.Servers) {
			var log []raft.Term
			for i := range s.Glance(id).Stored {
				term, _ := s.OnDisk(id, i+1)
				log = append(log, term)
			}
			if want := sc.Config.Given.Log(id); !slices.Equal(log, want) {
				t.Fatalf("%s%v ends with entries of the terms %v, want %v; the example:\n%s", logs, id, log, want, &file)
			}
			if found := s.Judge().Violations(); len(found) > 0 {
				t.Fatalf("%sgot the violations %+v, want none; the example:\n%s", logs, found, &file)
			}
		}
	}
	if replayed == 0 {
		t.Errorf("none of %d sets of logs has an example, want some to replay", len(pictures))
	}
}
