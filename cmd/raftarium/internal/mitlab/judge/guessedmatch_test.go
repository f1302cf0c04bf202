package judge

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/recording/tape"
)

// S3 has accepted three entries, and S1's field for S3 then takes two values.
func TestAGuessedMatchIndexIsKeptOnlyIfItRisesWithTheRequests(t *testing.T) {
	for seed := range uint64(200) {
		random := rand.New(rand.NewPCG(seed, 4))
		first, second := random.IntN(7), random.IntN(7)
		isGuess := random.IntN(4) > 0

		r := newPlayedRun()
		r.accept(r.deliver(0, r.appendEntries(0, 2, 0, 3)))
		r.update(0, func(s *tape.State) { s.Match = []int{0, 3, first} })
		r.update(0, func(s *tape.State) { s.Match = []int{0, 3, second} })
		if isGuess {
			r.add(tape.Event{Kind: tape.Remark, Text: job.GuessedMatchRemark})
		}

		eraseWrongGuessOfMatch(r.events)

		isPlausible := first <= second && second <= 4
		what := fmt.Sprintf("matchIndex is readable after the values %d and %d (guessed: %v)", first, second, isGuess)
		expect.Equal(t, what, hasMatchIndex(r.events), isPlausible || !isGuess)
	}
}
