package scenarios

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"raftarium/internal/words"
)

// libraryOrder lists the library's scenarios, one topic per line. It omits figure8, a variant of figure-8.
const libraryOrder = `
	intro lesson-1 lesson-2 lesson-3 lesson-4 lesson-5 lesson-6 lesson-7 lesson-8 lesson-9 lesson-10 lesson-11 lesson-12 lesson-13 lesson-14
	puzzle-1 puzzle-2 puzzle-3 puzzle-4 puzzle-5 puzzle-6 puzzle-7 puzzle-8 puzzle-9 puzzle-10 puzzle-11 puzzle-12
	figure-8 figure8-futures figure-7 lagging-snapshot
	election split-vote election-restriction persistent-vote term-and-vote
	partition two-leaders one-way-partition broken-link partitioned-change
	four-servers all-crash rolling-restart torn-write
	find-leader late-write
	lost-answer lock appends session-expired lost-append
	stale-read follower-read lease-holds lease-broken
	grow replace remove-leader disruptive
	heartbeat-deletes heartbeat-commits early-read late-vote old-round`

// Intro is the name of the introduction, an unnumbered lesson that comes before lesson 1.
const Intro = "intro"

// Library returns the introduction, the lessons, the puzzles, and then the other scenarios by topic. The caller owns
// the slice.
func Library() (list []Scenario) {
	for name := range strings.FieldsSeq(libraryOrder) {
		if s, ok := Find(name); ok {
			list = append(list, s)
		}
	}
	return list
}

// Search returns the scenarios that contain every word of query. Matches in the name, title and topic come first, then
// matches within a single keyword, then those that need the description too. A number matches only if it follows the
// same word as in the query.
func Search(query string, among []Scenario) []Scenario {
	wanted := wordsIn(query)
	var best, tagged, others []Scenario
	for _, s := range among {
		have := wordsIn(s.Name + " " + s.Title + " " + s.Topic())
		if hasAll(have, wanted) {
			best = append(best, s)
			continue
		}
		if slices.ContainsFunc(strings.Split(s.headerValue(keyKeywords), ","), func(k string) bool { return hasAll(wordsIn(k), wanted) }) {
			tagged = append(tagged, s)
			continue
		}
		for key, value := range s.header() {
			if key == "" {
				have = append(have, wordsIn(value)...)
			}
		}
		if hasAll(have, wanted) {
			others = append(others, s)
		}
	}
	return slices.Concat(best, tagged, others)
}

// hasAll reports whether each wanted word occurs in have, possibly as part of a longer word. Numbers must match
// exactly; see Search.
func hasAll(have, wanted []string) bool {
	text := " " + strings.Join(have, " ") + " "
	for i, w := range wanted {
		if isNumber(w) {
			w = " " + w + " "
			if i > 0 {
				w = wanted[i-1] + w
			}
		}
		if !strings.Contains(text, w) {
			return false
		}
	}
	return true
}

func isNumber(word string) bool { return strings.TrimFunc(word, unicode.IsDigit) == "" }

// wordsIn splits text into lower-case words and numbers. "Figure8" becomes "figure" and "8".
func wordsIn(text string) []string {
	var b strings.Builder
	digit := false
	for _, r := range strings.ToLower(norm.NFC.String(text)) {
		if unicode.IsDigit(r) != digit {
			digit = !digit
			b.WriteByte(' ')
		}
		if unicode.IsPunct(r) {
			r = ' '
		}
		b.WriteRune(r)
	}
	return strings.Fields(b.String())
}

// Nearest suggests up to three scenario names for a mistyped name, closest first, with ties going to the shorter name.
// It ignores the directory, extension, case and punctuation.
func Nearest(name string, among []Scenario) (names []string) {
	const maxNames, shortestPart = 3, 3
	name = strings.ToLower(name[strings.LastIndexAny(name, `/\`)+1:])
	name = strings.Join(wordsIn(strings.TrimSuffix(name, suffix)), "")
	typed, edits := []rune(name), map[string]int{}
	for _, s := range among {
		own := strings.Join(wordsIn(s.Name), "")
		if len(typed) > 2*len(own) {
			continue
		}
		d := words.Distance(name, own)
		if d <= (len(typed)+1)/3 || len(typed) >= shortestPart && strings.Contains(own, name) || strings.Contains(name, own) {
			names, edits[s.Name] = append(names, s.Name), d
		}
	}
	slices.SortStableFunc(names, func(a, b string) int { return cmp.Or(edits[a]-edits[b], len(a)-len(b)) })
	return names[:min(len(names), maxNames)]
}
