package cards

import (
	"strings"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// The nodes of an entry's card.
const (
	TextID        = ID + "/text"
	ExplanationID = ID + "/explanation"
)

// Entry is the text of an entry's card.
type Entry struct {
	Title string
	// Verdict is the bold start of the text, and Rest follows it without a space.
	Verdict, Rest string
}

// The sizes of an entry's card, in points before scaling.
const (
	entryWidth = 340
	entryType  = ui.SizeBody + 1
)

// entry returns the title and the rows of an entry's card.
func (l *layout) entry() (title string, rows []widget.Row) {
	return l.Entry.Title, []widget.Row{l.textRow(), gapRow()}
}

// textRow returns the row with the sentences about an entry.
func (l *layout) textRow() widget.Row {
	c := l.c
	lines := l.wrapEntry()
	step := text.LineHeight(c.Size(entryType))
	return widget.Row{Height: step * float32(len(lines)), Draw: func(r draw.Rect) {
		c.Add(ui.Node{ID: TextID, Role: ui.RoleText, Label: l.Entry.Verdict + l.Entry.Rest, Rect: r})
		for _, line := range lines {
			at := draw.Point{X: r.X, Y: widget.CutTop(&r, step).Center().Y}
			if line.bold != "" {
				c.Text(at, line.bold, draw.SansBold, entryType, draw.Left, 0, c.Theme.Text)
				at.X += c.Width(draw.SansBold, entryType, line.bold)
			}
			if line.plain != "" {
				c.Text(at, line.plain, draw.Sans, entryType, draw.Left, 0, c.Theme.Text)
			}
		}
	}}
}

// textLine is a line with a bold part and a plain part after it. Either may be empty.
type textLine struct{ bold, plain string }

// wrapEntry breaks the text into lines. It measures all of it as bold up to the line on which the verdict ends.
func (l *layout) wrapEntry() (lines []textLine) {
	size := l.c.Size(entryType)
	rest, boldLeft := l.Entry.Verdict+l.Entry.Rest, len(l.Entry.Verdict)
	for rest != "" {
		font := draw.Sans
		if boldLeft > 0 {
			font = draw.SansBold
		}
		line := text.Wrap(font, size, rest, l.width)[0]
		bold := min(max(boldLeft, 0), len(line))
		lines = append(lines, textLine{line[:bold], line[bold:]})

		after := strings.TrimLeft(rest[len(line):], " ")
		boldLeft -= len(rest) - len(after)
		rest = after
	}
	return lines
}
