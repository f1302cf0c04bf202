package failedtest

import (
	"math/rand/v2"
	"strings"
	"testing"
	"unicode/utf8"
)

func TestAnExcerptIsShortAndKeepsBothEnds(t *testing.T) {
	const start, end = "panic: ", " (node.go:7, in Step)"
	for seed := range uint64(200) {
		random := rand.New(rand.NewPCG(seed, 1))
		unit := []string{"x", "é", "日本", "0 ", "line\n", "/home/ann/lab "}[random.IntN(6)]
		text := start + strings.Repeat(unit, random.IntN(3*MaxText/len(unit))) + end

		got := Excerpt(text)
		switch {
		case len(text) <= MaxText && got != text:
			t.Errorf("seed %d: a text of %d bytes was changed, want it whole", seed, len(text))
		case len(got) > MaxText:
			t.Errorf("seed %d: got %d bytes, want at most %d", seed, len(got), MaxText)
		case !strings.HasPrefix(got, start) || !strings.HasSuffix(got, end):
			t.Errorf("seed %d: got %q, want it to begin with %q and end with %q", seed, got, start, end)
		case !utf8.ValidString(got):
			t.Errorf("seed %d: repeating %q gives an excerpt that splits a character", seed, unit)
		case strings.Count(got, "/") != 3*strings.Count(got, "/home/ann/lab"):
			t.Errorf("seed %d: the excerpt splits a path: %q", seed, got)
		}
	}
}
