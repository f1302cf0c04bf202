package course

import (
	"fmt"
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
			t.Errorf("%q takes %d rows on a screen of %d columns, want %d", text, got, s.columns, want)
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
			t.Errorf("page for a screen of %d rows, from reports of 20 (a), 15 (b) and 10 (c) rows:\n got %q\nwant %q", height, got, "step\n"+want)
		}
	}
}

func TestTheStepAndTheMessageStayOnTheScreen(t *testing.T) {
	for seed := range uint64(300) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			s := screen{columns: 60 + random.IntN(60), rows: 20 + random.IntN(20)}
			report := "\nthe message\n"
			for range random.IntN(40) {
				report += strings.Repeat("x", random.IntN(200)) + "\n"
			}

			const top = "Step 1. Vote\nRead    README.md:1\n"
			page := s.page(top, []string{report}, "")
			if height := s.height(page); height >= s.rows {
				t.Errorf("at %d columns, the page takes %d rows, want fewer than the screen's %d:\n%s", s.columns, height, s.rows, page)
			}
			if want := top + "\nthe message\n"; !strings.HasPrefix(page, want) {
				t.Errorf("at %d columns and %d rows, want the page to start with %q, got:\n%s", s.columns, s.rows, want, page)
			}
		})
	}
}
