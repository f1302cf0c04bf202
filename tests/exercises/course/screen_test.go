package course

import (
	"math/rand/v2"
	"strings"
	"testing"
)

func TestHeightCountsWrappedRowsButNoColors(t *testing.T) {
	s := screen{columns: 10, rows: 24}
	for text, want := range map[string]int{
		"":                                 0,
		"\n":                               1,
		"§123456789\n":                     1,
		"01234567890\n\n":                  3,
		"\x1b[1;31m0123456789\x1b[0m\nb\n": 2,
		"\tabc\n":                          2,
	} {
		if got := s.height(text); got != want {
			t.Errorf("%q takes %d rows, want %d", text, got, want)
		}
	}
}

func TestAPageHasTheLongestReportThatFits(t *testing.T) {
	rows := func(letter string, n int) string { return strings.Repeat(letter+"\n", n) }
	reports := []string{rows("a", 20), rows("b", 15), rows("c", 10)}
	for height, want := range map[int]string{
		0:  reports[0] + "warning\n\n" + waitingLine,
		25: reports[0] + "warning\n\n" + waitingLine,
		23: reports[1] + "warning\n" + shortenedLine,
		14: reports[2] + "warning\n" + shortenedLine,
		12: rows("c", 8) + "warning\n" + shortenedLine,
		2:  rows("c", minReportRows) + "warning\n" + shortenedLine,
	} {
		if got := (screen{columns: 80, rows: height}).page("step\n", reports, "warning\n"); got != "step\n"+want {
			t.Errorf("in %d rows, got\n%s\nwant\nstep\n%s", height, got, want)
		}
	}
}

func TestTheStepAndTheMessageStayOnTheScreen(t *testing.T) {
	for seed := range uint64(300) {
		random := rand.New(rand.NewPCG(seed, 0))
		s := screen{columns: 60 + random.IntN(60), rows: 20 + random.IntN(20)}
		report := "\nthe message\n"
		for range random.IntN(40) {
			report += strings.Repeat("x", random.IntN(200)) + "\n"
		}

		const top = "Step 1. Vote\nRead    README.md:1\n"
		page := s.page(top, []string{report}, "")
		if s.height(page) >= s.rows || !strings.HasPrefix(page, top+"\nthe message\n") {
			t.Fatalf("seed %d: on the screen %+v, want a page that fits and starts with the step and the message, got %d rows:\n%s", seed, s, s.height(page), page)
		}
	}
}
