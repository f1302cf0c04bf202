package eventlog

import (
	"strconv"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// An explanation (see package story) lists the events that led to a result, such as a commit or a violation. Each line
// has a timestamp, a dot on a vertical rule, its text and optional detail in smaller type. Lines after the playhead are
// dimmed and say how far ahead they are.

// PlayheadHeight is the height of an explanation's playhead divider, in points.
const PlayheadHeight = 18

// DrawPlayhead draws the divider between an explanation's past and upcoming events.
func DrawPlayhead(cv *canvas.Canvas, now netsim.Time, r draw.Rect) {
	const margin, gap = 12, 8
	y := r.Y + r.H/2
	clock := cv.Texts.Begin().Clock(now).End()
	cv.Text(draw.Point{X: r.X + margin, Y: y}, clock, draw.SansBold, canvas.Small, draw.Left, cv.Theme.Text)
	x := r.X + (margin + gap) + cv.Width(clock, draw.SansBold, canvas.Small)
	cv.List.Rect(draw.Rect{X: x, Y: y - 1, W: r.X + r.W - margin - x, H: 2}, 1, cv.Theme.Text)
}

// explanationLayout is a measured explanation line. Canvas.Lines holds its text rows, followed by its detail rows.
type explanationLayout struct {
	clock, text  string
	ahead        string // time until the event, or "" if it has happened
	textRows     int
	left, height float32 // in points; left is the text's indent
}

// detailRowHeight is the unscaled height of a row of small text.
const detailRowHeight = 15

// layOutExplanation measures line and leaves its wrapped rows in cv.Lines.
func layOutExplanation(cv *canvas.Canvas, v *cluster.View, width float32, line *story.Line) explanationLayout {
	l := explanationLayout{clock: cv.Texts.Begin().Clock(line.At).End(), text: withEventNumber(&cv.Texts, v, line.String(), line.Event)}
	l.left = textIndent(cv, l.clock)
	textWidth := width - cv.Pt(sidePadding) - l.left
	cv.Lines = text.AppendWrap(cv.Lines[:0], draw.Sans, cv.Pt(canvas.Body), cv.Translations.Lookup(l.text), textWidth)
	l.textRows = len(cv.Lines)

	if line.Detail != "" {
		cv.Lines = text.AppendWrap(cv.Lines, draw.Sans, cv.Pt(canvas.Small), cv.Translations.Lookup(line.Detail), textWidth)
	}
	// View.Events is the number of the last event before the playhead, so this line is still to come.
	if line.Event > v.Events {
		l.ahead = fromNow(line.At.Sub(v.Now))
		cv.Lines = append(cv.Lines, l.ahead)
	}
	detailRows := len(cv.Lines) - l.textRows
	l.height = max(cv.Pt(float32(l.textRows*rowHeight+detailRows*detailRowHeight+linePadding)), cv.MinHitSize())
	return l
}

// fromNow formats the time until an upcoming event, such as "0.21 s from now".
func fromNow(d time.Duration) string {
	switch {
	case d < time.Millisecond:
		return "less than 1 ms from now"
	case d < 100*time.Millisecond:
		return strconv.Itoa(int(d.Round(time.Millisecond).Milliseconds())) + " ms from now"
	}
	return strconv.FormatFloat(d.Seconds(), 'f', 2, 64) + " s from now"
}

// StoryLineHeight returns the height of line in an explanation of the given width.
func StoryLineHeight(cv *canvas.Canvas, v *cluster.View, width float32, line *story.Line) float32 {
	return layOutExplanation(cv, v, width, line).height
}

type explanationColors struct{ text, detail, dot, dotFill draw.Color }

// colorsOf picks colours by the line's kind. A line ahead of the playhead gets dim text and a hollow dot.
func colorsOf(th *ui.Theme, line *story.Line, ahead bool) explanationColors {
	c := explanationColors{text: th.Text, detail: th.Warning, dot: th.Dim}
	switch line.Kind {
	case story.Proposed, story.Stored, story.Voted:
		c.dot = th.Accent
	case story.Committed, story.Elected, story.Applied, story.Answered:
		c.dot, c.detail = th.OK, th.Dim
	case story.Dropped, story.Stopped:
		c.dot = th.Warning
	case story.Departed: // a disabled Raft rule would have changed this event
		c.dot, c.text = th.Danger, th.Warning
	case story.Violated:
		c.dot, c.text = th.Danger, th.Danger
	}
	if ahead {
		return explanationColors{text: th.Dim, detail: th.Dim, dot: c.dot, dotFill: th.Panel}
	}
	c.dotFill = c.dot
	return c
}

// DrawStoryLine draws one line of an explanation, dimmed if it's after the playhead. It returns the line's time and
// text for screen readers.
func DrawStoryLine(cv *canvas.Canvas, v *cluster.View, r draw.Rect, line *story.Line) (clock, spoken string) {
	l := layOutExplanation(cv, v, r.W, line)
	cv.Translations.Show(l.text)
	cv.Translations.Show(line.Detail)
	c := colorsOf(cv.Theme, line, l.ahead != "")
	at := draw.Point{X: r.X + l.left, Y: r.Y + cv.Pt(topPadding+rowHeight/2.0)}
	dot := draw.Point{X: at.X - cv.Pt(markOffset), Y: at.Y}
	cv.Text(draw.Point{X: r.X + cv.Pt(sidePadding), Y: at.Y}, l.clock, draw.Sans, canvas.Small, draw.Left, cv.Theme.Accent)
	cv.List.Rect(draw.Rect{X: dot.X - 0.5, Y: r.Y, W: 1, H: r.H}, 0, cv.Theme.Line)
	cv.List.Circle(dot, cv.Pt(3.5), c.dotFill, c.dot, 1.25)

	for _, row := range cv.Lines[:l.textRows] {
		cv.Text(at, row, draw.Sans, canvas.Body, draw.Left, c.text)
		at.Y += cv.Pt(rowHeight)
	}
	for _, row := range cv.Lines[l.textRows:] {
		cv.Text(at, row, draw.Sans, canvas.Small, draw.Left, c.detail)
		at.Y += cv.Pt(detailRowHeight)
	}

	t := cv.Texts.Begin().Str(l.text)
	if line.Detail != "" {
		t.Str(". ").Str(line.Detail)
	}
	if l.ahead != "" {
		t.Str(" (").Str(l.ahead).Str(")")
	}
	return l.clock, t.End()
}
