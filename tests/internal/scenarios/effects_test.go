package scenarios

import (
	"strings"
	"testing"

	"raftarium/internal/teach/lecture"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
)

func TestNarrationDescribesTheEffectOfAMove(t *testing.T) {
	for _, c := range []struct{ file, moves, want string }{
		{"puzzle-3", "Split the network, Save cat at S1", "S1 commits entry 1, even though only S1 and S2 have it. C1 gets its OK."},
		{"puzzle-4", "Cut off S3, Cut off S1", "S1 is cut off, and S3 is reconnected."},
		{"puzzle-5", "Save cat at S1", "S1 commits entry 1. C1 gets its OK."},
		{"puzzle-5", "Cut off S1, Save cat at S1", "C1 gets its OK, even though no leader has committed entry 1."},
		{"puzzle-7", "C1 pays at S1", "S1 commits entry 2, even though it isn't on any disk. C1 gets its OK."},
		{"puzzle-7", "C1 pays at S1, Crash S1", "The crash erases its memory, including entry 2 (x=paid): its disk has no copy."},
		{"puzzle-9", "Block the way to S1, C1 pays", "no session table has the request. S1 ignores C1's retries while that entry is waiting."},
		{"puzzle-10", "Time out S1, Crash S2", "including its vote for S1: its disk has no copy."},
		{"puzzle-10", "Time out S1, Crash S2, Restart S2", "Its disk has term 1, no vote and no entries."},
		{"lesson-2", "Time out S1 to S3", "S1, S2 and S3 split the vote in term 2, so none of them has a majority."},
		{"lesson-10", "Restart S2, Time out S4", "too few votes in term 2: it has 1 of the 3 old voters, but needs"},
		{"lesson-10", "Time out S4", "it has 0 of the 3 old voters and 2 of the 5 new voters, but needs"},
		{"lesson-12", "Restart S1", "a snapshot up to entry 12 and entries 13-"},
	} {
		t.Run(c.file+"/"+c.moves, func(t *testing.T) {
			file := mustFind(t, c.file)
			task := taskIn(t, file)
			s, err := task.Start(code, cluster.Options{Trace: -1, Narrate: true}, false)
			if err != nil {
				t.Fatalf("starting the task: %v", err)
			}
			var played []*lecture.Move
			var got string
			for name := range strings.SplitSeq(c.moves, ", ") {
				move := lecture.Find(task.Offered(s, played), name)
				if move == nil {
					t.Fatalf("the move %q is not offered", name)
				}
				played = append(played, move)
				if got, err = task.Narrate(s, move); err != nil {
					t.Fatalf("narrating the move %q: %v", name, err)
				}
			}
			expect.Contains(t, "the last move's narration", got, c.want)
		})
	}
}
