package failure

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftarium/internal/words"
)

// Sanitize makes text safe to print on a terminal by escaping invalid UTF-8, control characters (except newline and
// tab) and bidi controls. Output from encoding/json stays valid and keeps its value, because any such characters
// left in it become \uXXXX escapes.
func Sanitize(text string) string {
	var b strings.Builder
	for len(text) > 0 {
		r, size := utf8.DecodeRuneInString(text)
		switch {
		case r == '\n' || r == '\t':
			b.WriteRune(r)
		case r < ' ' || r == utf8.RuneError && size == 1:
			fmt.Fprintf(&b, `\x%02x`, text[0])
		case unicode.In(r, unicode.Cc, unicode.Bidi_Control, unicode.Zl, unicode.Zp):
			fmt.Fprintf(&b, `\u%04x`, r)
		default:
			b.WriteRune(r)
		}
		text = text[size:]
	}
	return b.String()
}

var lineBreaks = strings.NewReplacer("\n", `\n`, "\t", "    ")

// sanitizeLine is like Sanitize, but also replaces newlines and tabs.
func sanitizeLine(text string) string { return lineBreaks.Replace(Sanitize(text)) }

func splitAtWidth(text string, width int) (head, rest string) {
	for i, r := range text {
		width -= words.Width(string(r))
		if width < 0 {
			return text[:i], text[i:]
		}
	}
	return text, ""
}

// Shorten truncates text to width columns (at least 3), ending it with "..." if anything was cut.
func Shorten(text string, width int) string {
	if words.Width(text) <= width {
		return text
	}
	head, _ := splitAtWidth(text, width-len("..."))
	return head + "..."
}

// Wrap sanitizes text and word-wraps it to width columns, splitting words that are too long.
func Wrap(text string, width int) []string {
	width = max(width, 2) // a wide character needs 2 columns
	var pieces []string
	for word := range strings.SplitSeq(sanitizeLine(text), " ") {
		piece, rest := splitAtWidth(word, width)
		for ; rest != ""; piece, rest = splitAtWidth(rest, width) {
			pieces = append(pieces, piece)
		}
		pieces = append(pieces, piece)
	}

	rows := words.Wrap("", strings.Join(pieces, " "), width)
	for i, row := range rows {
		rows[i] = strings.TrimRight(row, " ")
	}
	return rows
}

// wrapIndented wraps text after prefix, with a hanging indent. Empty text produces no lines.
func wrapIndented(prefix Line, text string, tone Tone, width int) (lines []Line) {
	indent := prefix.width()
	for _, row := range Wrap(text, width-indent) {
		lines = append(lines, append(prefix[:len(prefix):len(prefix)], Span{row, tone}))
		prefix = Line{spaces(indent)}
	}
	return lines
}

// wrapAtSpans wraps l, breaking only between spans.
func (l Line) wrapAtSpans(width int) []Line {
	lines := []Line{nil}
	for _, span := range l {
		last := &lines[len(lines)-1]
		if len(*last) > 0 && last.width()+(Line{span}).width() > width {
			lines = append(lines, Line{spaces(2), {strings.TrimLeft(span.Text, ", "), span.Tone}})
		} else {
			*last = append(*last, span)
		}
	}
	return lines
}

// clipFigure truncates a figure's rows on a terminal narrower than Columns. A wrapped table would be unreadable,
// and the ends of the rows matter least.
func (s Style) clipFigure(figure []Line) []Line {
	if !s.Terminal || s.width() >= Columns {
		return figure
	}
	var rows []Line
	for _, line := range figure {
		var row Line
		for _, span := range line {
			available := s.width() - row.width()
			if words.Width(span.Text) <= available {
				row = append(row, span)
				continue
			}
			if available > len("...") {
				row = append(row, Span{Shorten(span.Text, available), span.Tone})
			}
			break
		}
		rows = append(rows, row)
	}
	return rows
}

func spaces(n int) Span { return Span{Text: strings.Repeat(" ", max(n, 0))} }
