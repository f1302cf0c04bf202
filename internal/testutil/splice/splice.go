// Package splice tests parsers with mangled input, made by splicing together words and lines from real samples.
//
// A fuzzer mutates bytes, so most of its inputs fail at the first unknown word. Spliced input has valid words in the
// wrong places, so it reaches deeper into the parser.
package splice

import (
	"cmp"
	"flag"
	"math/rand/v2"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
)

var inputs = flag.Int("splices", 0, "the number of spliced inputs for each parser")

// Test calls parse with inputs spliced deterministically from samples. parse should return an error for input that it
// rejects. The test fails on a panic or an empty error message, or if the inputs are all accepted or all rejected.
func Test(t *testing.T, samples []string, parse func(text string) error) {
	t.Helper()
	count := cmp.Or(*inputs, slow.Count(1000, 3000))

	s := newSplicer(samples)
	accepted := 0
	for range count {
		if accepts(t, parse, s.text()) {
			accepted++
		}
	}
	t.Logf("accepted %d of %d texts from %d samples", accepted, count, len(samples))
	if accepted == 0 || accepted == count {
		t.Error("want both accepted and refused texts")
	}
}

func accepts(t *testing.T, parse func(string) error, text string) bool {
	defer func() {
		if r := recover(); r != nil {
			t.Fatalf("%q causes a panic: %v\n%s", text, r, debug.Stack())
		}
	}()
	err := parse(text)
	if err != nil && err.Error() == "" {
		t.Fatalf("%q is refused without a reason", text)
	}
	return err == nil
}

// wordPattern matches a quoted string, word or symbol, with its leading whitespace.
var wordPattern = regexp.MustCompile(`[ \t]*("[^"]*"|[\pL\pN]+(?:[.-][\pL\pN]+)*|.)`)

// edgeCases are boundary values that rarely appear in real input.
var edgeCases = []string{" 0", " -1", " 0s", " 99", " 9223372036854775807", " s0", " s25", " c0", " c100", ` ""`, `"`, "\t", "\r", "İ", "\xff"}

// splicer generates inputs from samples.
type splicer struct {
	random  *rand.Rand
	samples [][]string          // the lines of each sample
	words   map[string][]string // each sample line, split into words
}

func newSplicer(samples []string) *splicer {
	s := &splicer{random: rand.New(rand.NewPCG(1, 2)), words: map[string][]string{}}
	for _, sample := range samples {
		lines := strings.Split(strings.TrimSuffix(sample, "\n"), "\n")
		s.samples = append(s.samples, lines)
		for _, line := range lines {
			s.words[line] = wordPattern.FindAllString(line, -1)
		}
	}
	return s
}

// text returns a sample with one to three mutations.
func (s *splicer) text() string {
	sample := pick(s.random, s.samples)
	lines := slices.Clone(sample)
	for range 1 + s.random.IntN(3) {
		donor := sample
		if s.random.IntN(2) == 0 {
			donor = pick(s.random, s.samples)
		}
		if len(lines) == 0 || s.random.IntN(3) == 0 {
			lines = replacePart(s.random, lines, donor)
			continue
		}

		words := s.words[pick(s.random, donor)]
		if s.random.IntN(8) == 0 {
			words = []string{pick(s.random, edgeCases)}
		}
		i := s.random.IntN(len(lines))
		lines[i] = strings.Join(replacePart(s.random, s.wordsOf(lines[i]), words), "")
	}
	return strings.Join(lines, "\n")
}

func (s *splicer) wordsOf(line string) []string {
	if words, ok := s.words[line]; ok {
		return words
	}
	return wordPattern.FindAllString(line, -1)
}

// replacePart returns a copy of list with a random range replaced by a random range of donor. Either may be empty, so
// this also inserts and deletes.
func replacePart(random *rand.Rand, list, donor []string) []string {
	from, to := randomPart(random, len(list))
	donorFrom, donorTo := randomPart(random, len(donor))
	return slices.Concat(list[:from], donor[donorFrom:donorTo], list[to:])
}

// randomPart picks a range within a list. Most are short, but some extend to the end.
func randomPart(random *rand.Rand, length int) (from, to int) {
	from = random.IntN(length + 1)
	size := pick(random, []int{0, 0, 1, 1, 1, 2, 3, length})
	return from, min(from+size, length)
}

func pick[T any](random *rand.Rand, list []T) T { return list[random.IntN(len(list))] }
