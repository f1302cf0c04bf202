package scenarios

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/lecture"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
)

func TestNarrationDescribesTheEffectOfAMove(t *testing.T) {
	for _, c := range []struct{ file, moves, want string }{
		{"puzzle-3", "Split the network, Save cat at S1", "S1 commits entry 1, even though only S1 and S2 have it. C1 gets its OK."},
		{"puzzle-4", "Cut off S3, Cut off S1", "S1 is cut off, and S3 is reconnected."},
		{"puzzle-5", "Save cat at S1", "C1 gets its OK. S1 commits entry 1."}, // S1 replies before it commits
		{"puzzle-5", "Cut off S1, Save cat at S1", "C1 gets its OK, even though no leader has committed entry 1."},
		{"puzzle-7", "C1 pays at S1", "S1 commits entry 2, even though it isn't on any disk. C1 gets its OK."},
		{"puzzle-7", "C1 pays at S1, Crash S1", "The crash erases its memory, including entry 2 (x=paid): its disk has no copy."},
		{"puzzle-9", "Block the way to S1, C1 pays", "no session table has the request. S1 ignores C1's retries while that entry is waiting."},
		{"puzzle-10", "Time out S1, Crash S2", "including its vote for S1: its disk has no copy."},
		{"puzzle-10", "Time out S1, Crash S2, Restart S2", "Its disk has term 1, no vote and no entries."},
		{"lesson-2", "Time out S1 to S3", "S1, S2 and S3 split the vote in term 2, so none of them has a majority."},
		{"lesson-8", "Crash S1, Restart S1, Heal the network, Time out S1", "votes from itself and S2. S1's session table stops C1's retry."},
		{"lesson-9", "Cut off S2, C2 writes at S1", "S1 commits entry 3. C2 gets its OK."},
		{"lesson-9", "Cut off S1, C1 reads at S1", `C1 reads "old". Meanwhile, S5 wins term 2`},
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

// datedSentences maps the wording of a sentence to the statement of the event that it reports.
var datedSentences = map[*regexp.Regexp]cluster.Statement{
	regexp.MustCompile(`^S\d wins term`):           cluster.SaysWin,
	regexp.MustCompile(`^S\d commits entry`):       cluster.SaysCommit,
	regexp.MustCompile(`^C\d (reads|gets its OK)`): cluster.SaysResult,
	regexp.MustCompile(`^C\d gets no result`):      cluster.SaysGivenUp,
	regexp.MustCompile(`^The reply is lost`):       cluster.SaysReplyLost,
	regexp.MustCompile(`session table stops`):      cluster.SaysDuplicate,
	regexp.MustCompile(`loses? (its|their) entr`):  cluster.SaysEntriesRemoved,
	regexp.MustCompile(`steps down$`):              cluster.SaysLeaderStepsDown,
	regexp.MustCompile(`installs a snapshot`):      cluster.SaysSnapshotInstalled,
}

var electionSentence = regexp.MustCompile(`wins term|too few|split the vote|refuses`)

// checkEffect checks a move's effect against the notes of its turn, and returns how many of its sentences it could date.
func checkEffect(t *testing.T, moves, effect string, notes []cluster.Note) (dated int) {
	t.Helper()
	action := notes[slices.IndexFunc(notes, func(n cluster.Note) bool { return n.Kind == cluster.NoteAction })]
	isOperation := action.Says == cluster.SaysOperationBegins

	next := 0 // the earliest note that the next sentence may report
	for i, sentence := range strings.Split(strings.TrimSuffix(effect, "."), ". ") {
		isAside := i > 0 && strings.HasPrefix(sentence, "Meanwhile, ")
		if isOperation && electionSentence.MatchString(sentence) && !isAside {
			t.Errorf("after %s, the effect is %q, want it to be about the client's operation", moves, effect)
		}
		for wording, statement := range datedSentences {
			if !wording.MatchString(sentence) {
				continue
			}
			dated++
			offset := slices.IndexFunc(notes[next:], func(n cluster.Note) bool { return n.Says == statement })
			if offset < 0 {
				t.Fatalf("after %s, the effect is %q, want its sentences in the order of their events", moves, effect)
			}
			next += offset
		}
	}
	return dated
}

func TestAnEffectIsInOrderAndAboutItsMove(t *testing.T) {
	var files []string
	for i := range 12 {
		files = append(files, fmt.Sprint("lesson-", i+1), fmt.Sprint("puzzle-", i+1))
	}
	pairs := 0
	for _, name := range files {
		t.Run(name, func(t *testing.T) {
			task := taskIn(t, mustFind(t, name))
			for seed := range uint64(slow.Count(6, 30)) {
				pairs += playRandomMoves(t, task, seed)
			}
		})
	}
	if pairs == 0 {
		t.Error("no effect reports two events, want some to check")
	}
}

// playRandomMoves checks each move's effect, and returns how many of those report two events.
func playRandomMoves(t *testing.T, task *lecture.Task, seed uint64) (pairs int) {
	s, err := task.Start(code, cluster.Options{Trace: -1, Narrate: true}, false)
	if err != nil {
		t.Fatalf("starting the task: %v", err)
	}
	dice := rand.New(rand.NewPCG(seed, 0))
	var played []*lecture.Move
	var names []string
	for range 6 {
		offered := task.Offered(s, played)
		if len(offered) == 0 {
			break
		}
		move := offered[dice.IntN(len(offered))]
		played = append(played, move)
		names = append(names, move.Name)

		_, first := s.Notes(0)
		effect, err := task.Narrate(s, move)
		if err != nil {
			t.Fatalf("narrating %q: %v", names, err)
		}
		notes, _ := s.Notes(first)
		if checkEffect(t, strings.Join(names, ", "), effect, notes) > 1 {
			pairs++
		}
	}
	return pairs
}
