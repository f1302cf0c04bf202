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

// A story is an explanation: the list of the events that led to a result, such as a committed entry or a
// violation. Each line has its time, a dot on a vertical thread, a text, and perhaps a detail in smaller type. The
// lines after the playhead are dim, and say how far ahead they are.

// PlayheadHeight is the height of the mark of the playhead in a story, in points.
const PlayheadHeight = 18

// DrawPlayhead draws the line between the past and the future of a story.
func DrawPlayhead(cv *canvas.Canvas, now netsim.Time, r draw.Rect) {
	const margin, gap = 12, 8
	y := r.Y + r.H/2
	clock := cv.Texts.Begin().Clock(now).End()
	cv.Text(draw.Point{X: r.X + margin, Y: y}, clock, draw.SansBold, canvas.Small, draw.Left, cv.Theme.Text)
	x := r.X + (margin + gap) + cv.Width(clock, draw.SansBold, canvas.Small)
	cv.List.Rect(draw.Rect{X: x, Y: y - 1, W: r.X + r.W - margin - x, H: 2}, 1, cv.Theme.Text)
}

// storyLayout is the layout of a line of a story. Its rows are in the Lines of the canvas: first those of the
// text, then those of the detail.
type storyLayout struct {
	clock, words string
	ahead        string // the distance from the playhead, or "" for the past
	textRows     int
	left, height float32 // in points; left is the distance of the text from the left edge of the line
}

// detailRow is the height of a row of small text in a story, at scale 1.
const detailRow = 15

// layOutStory measures a line, and leaves its wrapped rows in the Lines of the canvas.
func layOutStory(cv *canvas.Canvas, v *cluster.View, width float32, line *story.Line) storyLayout {
	l := storyLayout{clock: cv.Texts.Begin().Clock(line.At).End(), words: withEvent(&cv.Texts, v, line.String(), line.Event)}
	l.left = wordsIndent(cv, l.clock)
	room := width - cv.Pt(sidePadding) - l.left
	cv.Lines = text.AppendWrap(cv.Lines[:0], draw.Sans, cv.Pt(canvas.Body), l.words, room)
	l.textRows = len(cv.Lines)

	if line.Detail != "" {
		cv.Lines = text.AppendWrap(cv.Lines, draw.Sans, cv.Pt(canvas.Small), line.Detail, room)
	}
	// View.Events is the number of the last event before the playhead, so this line is still to come.
	if line.Event > v.Events {
		l.ahead = fromNow(line.At.Sub(v.Now))
		cv.Lines = append(cv.Lines, l.ahead)
	}
	detailRows := len(cv.Lines) - l.textRows
	l.height = max(cv.Pt(float32(l.textRows*rowHeight+detailRows*detailRow+linePadding)), cv.MinHitSize())
	return l
}

// fromNow describes the distance to an event after the playhead: "0.21 s from now".
func fromNow(d time.Duration) string {
	switch {
	case d < time.Millisecond:
		return "less than 1 ms from now"
	case d < 100*time.Millisecond:
		return strconv.Itoa(int(d.Round(time.Millisecond).Milliseconds())) + " ms from now"
	}
	return strconv.FormatFloat(d.Seconds(), 'f', 2, 64) + " s from now"
}

// StoryLineHeight returns the height of a line in a story of the given width.
func StoryLineHeight(cv *canvas.Canvas, v *cluster.View, width float32, line *story.Line) float32 {
	return layOutStory(cv, v, width, line).height
}

// storyColors has the colours of a line of a story.
type storyColors struct{ text, detail, dot, dotFill draw.Color }

// colorsOf returns the colours for the kind of a line. ahead means that the line is after the playhead, which
// makes its text dim and its dot hollow.
func colorsOf(th *ui.Theme, line *story.Line, ahead bool) storyColors {
	c := storyColors{text: th.Text, detail: th.Warning, dot: th.Dim}
	switch line.Kind {
	case story.Proposed, story.Stored, story.Voted:
		c.dot = th.Accent
	case story.Committed, story.Elected, story.Applied, story.Answered:
		c.dot, c.detail = th.OK, th.Dim
	case story.Dropped, story.Stopped:
		c.dot = th.Warning
	case story.Departed: // a disabled rule of Raft would have changed this event
		c.dot, c.text = th.Danger, th.Warning
	case story.Violated:
		c.dot, c.text = th.Danger, th.Danger
	}
	if ahead {
		return storyColors{text: th.Dim, detail: th.Dim, dot: c.dot, dotFill: th.Panel}
	}
	c.dotFill = c.dot
	return c
}

// DrawStoryLine draws a line of a story, dimmed if it is after the playhead. It returns its time and
// its words for screen readers.
func DrawStoryLine(cv *canvas.Canvas, v *cluster.View, r draw.Rect, line *story.Line) (clock, spoken string) {
	l := layOutStory(cv, v, r.W, line)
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
		at.Y += cv.Pt(detailRow)
	}

	t := cv.Texts.Begin().Str(l.words)
	if line.Detail != "" {
		t.Str(". ").Str(line.Detail)
	}
	if l.ahead != "" {
		t.Str(" (").Str(l.ahead).Str(")")
	}
	return l.clock, t.End()
}
