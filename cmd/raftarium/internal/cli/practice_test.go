package cli

import (
	"math"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestTwoSeedsShareNoQuestion(t *testing.T) {
	owner := map[uint64]uint32{}
	for _, seed := range []uint32{0, 1, 2, 2026, 2027, 7041, math.MaxUint32} {
		o := practiceOptions{seed: seed}
		for i := range maxPracticeQuestions {
			number := o.questionNumber(i)
			if other, taken := owner[number]; taken {
				t.Fatalf("seeds %d and %d both have question %d, want different questions", other, seed, number)
			}
			owner[number] = seed
		}
	}
	expect.Equal(t, "seed 1's first question", (&practiceOptions{seed: 1}).questionNumber(0), 1)
}

func TestTooManyPracticeQuestionsNameEveryCount(t *testing.T) {
	r := invoke(t, "", "practice", "--students", "500", "--questions", "6", "--histories", "6")
	r.wantStatus(2)
	r.wantInOutput("--students 500, --questions 6 and --histories 6")
}
