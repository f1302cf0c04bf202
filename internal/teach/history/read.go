package history

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"raftarium/internal/plaintext"
	"raftarium/internal/plaintext/notation"
)

// A history is read in two steps. The first finds each operation's client, times and words (source.go), in a table
// (table.go) or a diagram (diagram.go). The second parses those words (reading.go), and may run more than once, because
// some texts have two readings (ambiguity.go).

// MaxText is the size limit for [Read], in bytes.
const MaxText = 128 << 10

// MaxLongText is the size limit for [ReadLong], in bytes.
const MaxLongText = 4 << 20

// Limits on operations and lines per history, and bytes per line.
const (
	maxOps     = 256
	maxLongOps = 10_000 // for ReadLong
	maxLines   = 10 * maxLongOps
	maxLine    = 2000
)

// Read parses a history written as a table or diagram, in any encoding that package plaintext supports. Lines that
// aren't notation are listed in [History.Unread], or in a *[notation.Refusal] if that leaves no operation. If the text is
// ambiguous, Read picks the likeliest meaning, and [History.Check] finds out whether the choice matters.
func Read(text string) (*History, error) { return readWithin(text, MaxText, maxOps) }

// ReadLong is like [Read], but accepts 10,000 operations instead of 256, which is too many to draw.
func ReadLong(text string) (*History, error) { return readWithin(text, MaxLongText, maxLongOps) }

func readWithin(text string, byteLimit, opLimit int) (*History, error) {
	if len(text) > byteLimit {
		return nil, fmt.Errorf("the file is too large: a history can have at most %d kB", byteLimit>>10)
	}
	text = plaintext.Text([]byte(text))
	number := 0
	for line := range strings.Lines(text) {
		number++
		if number > maxLines {
			return nil, fmt.Errorf("the file is too long: a history can have at most %d lines", maxLines)
		}
		if err := plaintext.Check(line); err != nil {
			return nil, fmt.Errorf("line %d: %w", number, err)
		}
	}
	lines := notation.Lines(text)
	for _, line := range lines {
		if len(line.Text) > maxLine {
			return nil, fmt.Errorf("line %d: a line can have at most %d bytes", line.Number, maxLine)
		}
	}

	s := newSource(lines)
	if len(s.calls) > opLimit {
		return nil, fmt.Errorf("line %d: a history can have at most %d operations", s.calls[opLimit].line.Number, opLimit)
	}
	h, err := chooseReading(s)
	if err != nil {
		return nil, err
	}
	if len(h.Ops) == 0 {
		refusal := &notation.Refusal{Unread: h.Unread, Examples: []notation.Example{notation.HistoryExample}}
		if !Is(text) {
			refusal.Examples = append(refusal.Examples, notation.LogsExample)
		}
		return nil, refusal
	}
	h.Text = notation.Normalize(text)
	return h, nil
}

// Is reports whether some line of text has the form of a history's row or heading, though not necessarily a valid one.
func Is(text string) bool {
	lines := linesOfHead(text)
	hasForm := func(l notation.Line) bool { return isDiagramRow(l.Text) || isTableRow(l.Text) }
	return slices.ContainsFunc(lines, hasForm) || slices.ContainsFunc(lines, isHeading)
}

// HasHeading reports whether text names the columns of a history.
func HasHeading(text string) bool {
	lines := linesOfHead(text)
	if notation.FormatOf(lines) == notation.LaTeX { // its lines can't be split one by one
		return slices.ContainsFunc(notation.LaTeX.Split(lines), isHeadingRow)
	}
	return slices.ContainsFunc(lines, isHeading)
}

func linesOfHead(text string) []notation.Line {
	lines := notation.Lines(plaintext.Text([]byte(text[:min(len(text), MaxText)])))
	for i, line := range lines {
		lines[i].Text = line.Text[:min(len(line.Text), maxLine)]
	}
	return lines
}

// labelledCall matches the start of "C1: write(x,1)", "C1: put x 1 [0,5]" and "C1: Wx1".
var labelledCall = regexp.MustCompile(`^[^:(]{1,40}: *(?:(\pL+)(?:\(| .*\[ *\d)|([WRA]\pL[\d?]))`)

// isTableRow reports whether a line has an operation after two times, or directly after a label.
func isTableRow(text string) bool {
	if m := labelledCall.FindStringSubmatch(text); m != nil && (m[2] != "" || isVerb(m[1])) {
		return true
	}

	words := strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(",;|&[]\"`", r) })
	for i := operationColumn; i < len(words); i++ {
		verb, _, isCall := strings.Cut(words[i], "(")
		isClearVerb := isVerb(verb) && (isCall || len(verb) >= len("put")) // unlike the word "a"
		hasTimes := startsWithDigit(words[i-2]) && (startsWithDigit(words[i-1]) || oneOf(words[i-1], neverWords))
		if hasTimes && (isClearVerb || keyedParts(verb) != nil || keylessParts(verb) != nil) {
			return true
		}
	}
	return false
}
