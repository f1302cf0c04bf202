package notation

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"raftarium/internal/plaintext"
	"raftarium/internal/words"
)

// Unread is a line that is neither notation nor a comment, or that has two readings.
type Unread struct {
	Line    int    // from 1
	Text    string // the whole line, without the spaces around it
	Found   string // the first piece that doesn't fit; "" if a piece is missing, or if the whole line has two readings
	Message string // what the grammar expects there, or how to write each reading
}

// String returns the line with its number and its message.
func (u Unread) String() string {
	return fmt.Sprintf("line %d, %s: %s", u.Line, QuoteLine(u.Text), u.Message)
}

// Unread returns l as an unread line. err is usually from [Expected] or [TwoReadings].
func (l Line) Unread(err error) Unread {
	u := Unread{Line: l.Number, Text: strings.TrimSpace(l.Typed), Message: err.Error()}
	if m, ok := errors.AsType[*misfit](err); ok {
		u.Found = m.found
	}
	return u
}

// Damaged returns the lines that have a control character or a damaged one, even in a comment.
func Damaged(lines []Line) (unread []Unread) {
	for _, line := range lines {
		if err := plaintext.CheckPrintable(line.Typed); err != nil {
			unread = append(unread, line.Unread(err))
		}
	}
	return unread
}

// Sorted sorts unread lines in place, and keeps the first message for each line.
func Sorted(unread []Unread) []Unread {
	slices.SortStableFunc(unread, func(a, b Unread) int { return a.Line - b.Line })
	return slices.CompactFunc(unread, func(a, b Unread) bool { return a.Line == b.Line })
}

// misfit is the first piece of a line that the grammar doesn't accept.
type misfit struct{ found, message string }

func (m *misfit) Error() string { return m.message }

// Expected returns the error for a piece that doesn't fit. found is "" if the piece is missing, and want is like "a time,
// like 5".
func Expected(found, want string) error {
	found = strings.TrimSpace(found)
	if found == "" {
		return &misfit{message: "found nothing, but expected " + want}
	}
	return &misfit{found, "found " + Quote(found) + ", but expected " + want}
}

// TwoReadings returns the error for a piece that fits in two ways. choice names both, and says how to write them. It
// follows the words "could be". An empty piece stands for the whole line.
func TwoReadings(piece, choice string) error {
	if piece == "" {
		return &misfit{message: "this could be " + choice}
	}
	return &misfit{piece, Quote(piece) + " could be " + choice}
}

// Quote quotes a piece of the user's text for a message.
func Quote(text string) string {
	const maxRunes = 40
	return quote(text, maxRunes)
}

// QuoteLine is like [Quote] for a whole line.
func QuoteLine(text string) string {
	const maxRunes = 300
	return quote(text, maxRunes)
}

// quote escapes only the characters that can't be printed, so that LaTeX and CSV look as the user wrote them.
func quote(text string, maxRunes int) string {
	var b strings.Builder
	for _, r := range words.Head(text, maxRunes) {
		switch {
		case unicode.IsSpace(r):
			b.WriteByte(' ')
		case unicode.IsPrint(r):
			b.WriteRune(r)
		default:
			b.WriteString(strings.Trim(fmt.Sprintf("%+q", r), "'"))
		}
	}
	return `"` + b.String() + `"`
}

// Example shows one kind of text in a [Refusal].
type Example struct{ Kind, Text string }

// The examples.
var (
	LogsExample = Example{"logs", `# Any other text needs a # before it.
S1 (leader, term 2): 1 1 2
S2 (crashed):        1 1
S3:                  -
committed 1
partition S1 S2 | S3
faults last`}
	HistoryExample = Example{"a history", `# Any other text needs a # before it. The end - means no reply.
initial x 0
c1 0 4 put x 1
c2 1 - append x 2
c3 5 6 get x -> 12`}
	ScenarioExample = Example{"a scenario", `servers 3
at 1s crash leader`}
)

// Refusal is the error for a text with unread lines.
type Refusal struct {
	Unread   []Unread  // in order; empty if the text has no rows at all
	Examples []Example // one for each kind of text that it may be
}

// Error lists the unread lines, and then shows the examples. List items are indented by two spaces.
func (r *Refusal) Error() string {
	const maxListed = 100
	lines := []string{"raftarium didn't read " + words.ByCount(len(r.Unread), "this line:", "these lines:")}
	if len(r.Unread) == 0 {
		lines[0] = "raftarium found nothing to read."
	}
	for _, u := range r.Unread[:min(len(r.Unread), maxListed)] {
		lines = append(lines, "  "+u.String())
	}
	if more := len(r.Unread) - maxListed; more > 0 {
		lines = append(lines, fmt.Sprintf("  and %d more", more))
	}

	for _, example := range r.Examples {
		lines = append(lines, "Write "+example.Kind+" like this:")
		for line := range strings.SplitSeq(example.Text, "\n") {
			lines = append(lines, "  "+line)
		}
	}
	return strings.Join(lines, "\n")
}
