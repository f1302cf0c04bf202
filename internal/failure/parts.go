package failure

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// This file renders each part of a Report in full. report.go decides what to drop.

// headline renders the title and text. For a file or pipe they share a line, for scripts to match, unless Rule is
// set.
func (r Report) headline(s Style) []Line {
	first, rest, _ := strings.Cut(strings.TrimSpace(r.Text), "\n")
	title := Line{{r.Title, Wrong}, {r.Place + ":", Bold}}
	if r.Rule != "" {
		title = append(title, Span{" " + r.Rule, Bold})
	}
	var lines []Line
	switch {
	case s.Terminal:
		lines = append(title.wrapAtSpans(s.width()), wrapIndented(Line{spaces(2)}, cmp.Or(r.Sentence, first), Bold, s.width())...)
	case r.Rule != "":
		lines = []Line{title, {spaces(2), {Text: first}}}
	default:
		lines = append([]Line{append(title, Span{Text: " " + first})}, wrapIndented(Line{spaces(2)}, r.Sentence, Plain, s.width())...)
	}
	for line := range strings.Lines(rest) {
		lines = append(lines, Line{{Text: "  " + strings.TrimRight(line, "\r\n")}})
	}
	return lines
}

// eventLines renders the events chronologically, in three columns: time, ID and text.
func (r Report) eventLines(width int) (lines []Line) {
	events := slices.Clone(r.Events)
	slices.SortStableFunc(events, compareEvents)
	timeWidth, numberWidth := 0, 0
	for _, e := range events {
		timeWidth = max(timeWidth, len(FormatTime(e.At)))
		numberWidth = max(numberWidth, len(e.number()))
	}
	columns := func(time, number string) Line {
		if numberWidth == 0 {
			return Line{{fmt.Sprintf("  %*s  ", timeWidth, time), Dim}}
		}
		return Line{{fmt.Sprintf("  %*s  %*s  ", timeWidth, time, numberWidth, number), Dim}}
	}
	for _, e := range events {
		lines = append(lines, wrapIndented(columns(FormatTime(e.At), e.number()), e.Text, Plain, width)...)
		lines = append(lines, wrapIndented(append(columns("", ""), Span{"^ ", Cause}), e.Remark, Cause, width)...)
	}
	return lines
}

func compareEvents(a, b Event) int { return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.ID, b.ID)) }

func (e *Event) number() string {
	if e.ID == 0 {
		return ""
	}
	return fmt.Sprintf("#%d", e.ID)
}

// detailLines wraps the details only on a terminal.
func (r Report) detailLines(s Style) (lines []Line) {
	for _, text := range r.Details {
		line := Line{{Text: "  " + text}}
		if !s.Terminal || line.width() <= s.width() {
			lines = append(lines, line)
			continue
		}
		indent := len(text) - len(strings.TrimLeft(text, " "))
		for i, row := range Wrap(text, s.width()-indent-4) {
			lines = append(lines, Line{spaces(2 + indent + 2*min(i, 1)), {Text: row}})
		}
	}
	return lines
}

// fieldLines skips fields with no text.
func fieldLines(fields []Field, width int) (lines []Line) {
	for _, f := range fields {
		label := Span{fmt.Sprintf("  %-8s ", f.Label), Dim}
		switch {
		case f.Text == "":
		case f.verbatim:
			lines = append(lines, Line{label, {f.Text, Typed}})
		default:
			lines = append(lines, wrapIndented(Line{label}, f.Text, Plain, width)...)
		}
	}
	return lines
}
