package practice

import (
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/teach/exam"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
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
	r := clitest.Invoke(t, "", "practice", "--students", "500", "--questions", "6", "--histories", "6")
	r.WantStatus(2)
	r.WantInOutput("--students 500, --questions 6 and --histories 6")
}

func TestPracticeSheetsDifferAndPrecedeTheKey(t *testing.T) {
	slow.Test(t, "generates several questions")
	file := filepath.Join(t.TempDir(), "class.html")
	clitest.Invoke(t, "", "practice", "--students", "2", "--questions", "3", "--sheet", file).WantStatus(cli.StatusOK)
	page, err := os.ReadFile(file)
	if err != nil {
		t.Fatalf("reading the practice sheets: %v", err)
	}
	front, key, _ := strings.Cut(string(page), "Key for sheet 1")
	tables := strings.Split(front, "<table>")
	if len(tables) != 7 {
		t.Fatalf("got %d tables before the key, want 6 (2 students with 3 questions each):\n%s", len(tables)-1, page)
	}
	if tables[1] == tables[4] {
		t.Errorf("both sheets begin with this question, want different ones:\n%s", tables[1])
	}
	expect.Equal(t, "mentions of "+exam.PracticePrefix+" before the key", strings.Count(front, exam.PracticePrefix), 0)
	expect.Equal(t, "answers in the key", strings.Count(key, `class="key"`), 6)
}

func TestHistoriesOnASheetKeepTheOtherQuestions(t *testing.T) {
	slow.Test(t, "generates several questions")
	_, before, _ := clitest.Execute(t.Context(), clitest.Program(), "", false, "practice", "--questions", "1")
	_, out, errs := clitest.Execute(t.Context(), clitest.Program(), "", false, "practice", "--questions", "1", "--histories", "1")
	logs, _, _ := strings.Cut(before, "Key for")
	front, key, _ := strings.Cut(out, "Key for")
	question, ok := strings.CutPrefix(front, logs)
	if !ok {
		t.Fatalf("with --histories 1, the sheet is\n%s%s\nwant it to begin like the sheet without:\n%s", out, errs, logs)
	}
	if want := "2. Is this history linearizable?"; !strings.HasPrefix(question, want) {
		t.Fatalf("the added question is %q, want it to begin with %q", question, want)
	}
	diagram := strings.ReplaceAll(question[strings.Index(question, "   C1:"):], "   C", "C")
	_, answer, errs := clitest.Execute(t.Context(), clitest.Program(), diagram, false, "history", "-")
	if verdict, _, _ := strings.Cut(answer, "\n"); verdict == "" || !strings.Contains(key, "2. "+verdict) {
		t.Errorf("got the key\n%s\nwant answer 2 to have the verdict that `history` prints:\n%s%s", key, answer, errs)
	}
}
