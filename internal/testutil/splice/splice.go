// Package splice tests a parser with mistyped texts, which it makes from the words and lines of real ones.
//
// A fuzzer changes bytes, so most of its inputs fail at the first unknown word. A spliced text has known words in
// the wrong places, and so it reaches the later steps of a parser.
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

// Test calls parse with spliced texts, which depend only on the samples. parse returns an error if it refuses a
// text. The test fails at a panic or an empty error, and also unless some texts are accepted and some refused.
func Test(t *testing.T, samples []string, parse func(text string) error) {
	t.Helper()
	count := cmp.Or(*inputs, slow.Count(1000, 10_000))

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

// wordPattern matches a quoted text, a word or a sign, each with the blanks before it.
var wordPattern = regexp.MustCompile(`[ \t]*("[^"]*"|[\pL\pN]+(?:[.-][\pL\pN]+)*|.)`)

// oddWords are values at the limits, which real texts rarely have.
var oddWords = []string{" 0", " -1", " 0s", " 99", " 9223372036854775807", " s0", " s25", " c0", " c100", ` ""`, `"`, "\t", "\r", "İ", "\xff"}

// splicer has the material for new texts.
type splicer struct {
	random  *rand.Rand
	samples [][]string          // the lines of each sample
	words   map[string][]string // of each line in the samples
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

// text returns a sample with one to three mistakes.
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
			words = []string{pick(s.random, oddWords)}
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

// replacePart returns a copy of list, in which a random part of donor replaces a random part. Either part may be
// empty, so it also inserts and deletes.
func replacePart(random *rand.Rand, list, donor []string) []string {
	from, to := randomPart(random, len(list))
	donorFrom, donorTo := randomPart(random, len(donor))
	return slices.Concat(list[:from], donor[donorFrom:donorTo], list[to:])
}

// randomPart returns the bounds of a part of a list. Most parts are short, and some reach to the end.
func randomPart(random *rand.Rand, length int) (from, to int) {
	from = random.IntN(length + 1)
	size := pick(random, []int{0, 0, 1, 1, 1, 2, 3, length})
	return from, min(from+size, length)
}

func pick[T any](random *rand.Rand, list []T) T { return list[random.IntN(len(list))] }
