package history

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/plaintext"
)

// MaxText is the size limit for [Read], in bytes.
const MaxText = 128 << 10

// MaxLongText is the size limit for [ReadLong], in bytes.
const MaxLongText = 4 << 20

// Limits on operations per history and bytes per line.
const (
	maxOps     = 256
	maxLongOps = 10_000 // for ReadLong
	maxLine    = 2000
)

// Read parses a history written as a table or diagram, in any encoding that package plaintext supports. Syntax errors
// include the line number. If the text is ambiguous, Read picks the likeliest meaning, and [History.Check] finds out
// whether the choice matters. Text that isn't notation is no error: it's listed in [History.Unread].
func Read(text string) (*History, error) { return readWithin(text, MaxText, maxOps) }

// ReadLong is like [Read], but accepts 10,000 operations instead of 256, which is too many to draw.
func ReadLong(text string) (*History, error) { return readWithin(text, MaxLongText, maxLongOps) }

func readWithin(text string, byteLimit, opLimit int) (*History, error) {
	if len(text) > byteLimit {
		return nil, fmt.Errorf("the file is too large: a history can have at most %d kB", byteLimit>>10)
	}
	for i, line := range strings.Split(plaintext.Text([]byte(text)), "\n") {
		if err := plaintext.Check(line); err != nil {
			return nil, fmt.Errorf("line %d: %w", i+1, err)
		}
	}
	all := decodeLines(text)

	// The first two steps pick a reading, and the others add variants of it.
	best := readWithOrWithoutKeys(all, opLimit) // is the a of "Rab" a key?
	if best.err != nil {
		return nil, best.err
	}
	h := resolvePunctuation(best.history, all, best.options) // is the full stop of "1." in the value?
	addStatusAlternatives(h, all)
	addThousandsAlternative(h)
	addDashAlternative(h)
	h.Text = strings.Join(all, "\n")
	return h, nil
}

// Is reports whether text has the form of a history, though not necessarily a valid one.
func Is(text string) bool {
	lines := decodeLines(text[:min(len(text), MaxText)])
	isHeading := func(line string) bool {
		_, ok := parseHeading(line[:min(len(line), maxLine)])
		return ok
	}
	return slices.ContainsFunc(lines, isRowWithOperation) || slices.ContainsFunc(lines, isHeading) || lacksOnlyTimes(lines)
}

// lacksOnlyTimes reports whether there are labelled rows, and all begin with an operation, like "P1: W(x)1".
func lacksOnlyTimes(lines []string) (lacks bool) {
	for _, s := range statementsOf(lines) {
		label, rest, isLabelled := strings.Cut(s.text, ":")
		if !isLabelled || !plainName.MatchString(strings.TrimSpace(label)) {
			continue
		}
		words, _ := split(rest)
		hasArguments := strings.ContainsAny(rest, "(0123456789?") // unlike "Hint: read the logs"
		if !isVerb(wordAt(words, 0)) || !hasArguments {
			return false
		}
		lacks = true
	}
	return lacks
}

// isRowWithOperation reports whether a line begins like "c1 0 4 put" or "C1: |-Wx1".
func isRowWithOperation(line string) bool {
	line = withTimesFirst(line[:min(len(line), maxLine)])
	if checkTimeNotation(line) != nil {
		return true
	}
	if words, _ := cells(line); isTableRow(words) && !beginsWithDrawing(line) {
		if isEnd(wordAt(words, operationColumn)) { // a number too many, which the reader explains
			words = words[1:]
		}
		return beginsOperation(wordAt(words, operationColumn))
	}
	if !isDiagramRow(line) {
		return false
	}

	words, _ := split(blankOut(blankOut(line, isStroke), isBar))
	labelAndVerb := words[:min(len(words), maxLabelWords+1)]
	if slices.ContainsFunc(labelAndVerb, isVerb) {
		return true
	}
	// "|-R1-|" reads 1, but "| R1 | 1 | 2 |" is a replica's log.
	return strings.ContainsFunc(line, isStroke) && slices.ContainsFunc(labelAndVerb, isKeylessShortForm)
}

// decodeLines splits text into lines and strips invisible characters.
func decodeLines(text string) []string {
	return strings.Split(strings.Map(dropInvisible, plaintext.Text([]byte(text))), "\n")
}

func dropInvisible(r rune) rune {
	if strings.ContainsRune("\ufeff\u200b\u200e\u200f\u2060", r) {
		return -1
	}
	return r
}
