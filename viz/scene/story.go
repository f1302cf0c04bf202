package scene

import (
	"strconv"
	"time"

	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/text"
)

// PlayheadHeight is the height of the mark of the playhead in a story, in points.
const PlayheadHeight = 18

// Playhead draws the line between the past and the future of a story.
func (f *Frame) Playhead(r draw.Rect) {
	fd := f.feed()
	c, mid := fd.theme.Text, r.Y+r.H/2
	clock := fd.texts.begin().clock(fd.now).end()
	fd.text(draw.Point{X: r.X + 12, Y: mid}, clock, draw.SansBold, sizeNote, draw.Left, c)
	x := r.X + 20 + fd.width(clock, draw.SansBold, sizeNote)
	fd.List.Rect(draw.Rect{X: x, Y: mid - 1, W: r.X + r.W - 12 - x, H: 2}, 1, c)
}

// storyLayout is the layout of a line of a story. Its rows are in the scratch: first those of the
// text, then those of the detail.
type storyLayout struct {
	clock, words, ahead string
	textRows            int
	left, tall          float32
}

// detailLine is the height of a row of small text in a story, in points at scale 1.
const detailLine = 15

func (fd *feed) storyLayout(width float32, l *story.Line) storyLayout {
	out := storyLayout{clock: fd.texts.begin().clock(l.At).end(), words: fd.withEvent(l.String(), l.Event)}
	out.left = fd.wordsIndent(out.clock)
	room := width - fd.pt(12) - out.left
	fd.lines = text.AppendWrap(fd.lines[:0], draw.Sans, fd.pt(sizeBody), out.words, room)
	out.textRows = len(fd.lines)
	if l.Detail != "" {
		fd.lines = text.AppendWrap(fd.lines, draw.Sans, fd.pt(sizeNote), l.Detail, room)
	}
	if l.Event > fd.event {
		out.ahead = fromNow(l.At.Sub(fd.now))
		fd.lines = append(fd.lines, out.ahead)
	}
	out.tall = max(fd.pt(float32(out.textRows*noteLine+(len(fd.lines)-out.textRows)*detailLine+7)), fd.Options.hit())
	return out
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
func (f *Frame) StoryLineHeight(width float32, l *story.Line) float32 {
	fd := f.feed()
	return fd.storyLayout(width, l).tall
}

// StoryLine draws a line of a story, dimmed if it is after the playhead. It returns its time and
// its words for screen readers.
func (f *Frame) StoryLine(r draw.Rect, l *story.Line) (clock, words string) {
	fd := f.feed()
	th, lay := fd.theme, fd.storyLayout(r.W, l)
	ink, detail, dot := th.Text, th.Warning, th.Dim
	switch l.Kind {
	case story.Proposed, story.Stored, story.Voted:
		dot = th.Accent
	case story.Committed, story.Elected, story.Applied, story.Answered:
		dot, detail = th.OK, th.Dim
	case story.Dropped, story.Stopped:
		dot = th.Warning
	case story.Departed:
		dot, ink = th.Danger, th.Warning
	case story.Violated:
		dot, ink = th.Danger, th.Danger
	}
	fill := dot
	if lay.ahead != "" {
		ink, detail, fill = th.Dim, th.Dim, th.Panel
	}
	at := draw.Point{X: r.X + lay.left, Y: r.Y + fd.pt(3+noteLine/2.0)}
	fd.text(draw.Point{X: r.X + fd.pt(12), Y: at.Y}, lay.clock, draw.Sans, sizeNote, draw.Left, th.Accent)
	fd.List.Rect(draw.Rect{X: at.X - fd.pt(11) - 0.5, Y: r.Y, W: 1, H: r.H}, 0, th.Line)
	fd.List.Circle(draw.Point{X: at.X - fd.pt(11), Y: at.Y}, fd.pt(3.5), fill, dot, 1.25)
	for i, row := range fd.lines {
		if i < lay.textRows {
			fd.text(at, row, draw.Sans, sizeBody, draw.Left, ink)
			at.Y += fd.pt(noteLine)
		} else {
			fd.text(at, row, draw.Sans, sizeNote, draw.Left, detail)
			at.Y += fd.pt(detailLine)
		}
	}
	t := fd.texts.begin().str(lay.words)
	if l.Detail != "" {
		t.str(". ").str(l.Detail)
	}
	if lay.ahead != "" {
		t.str(" (").str(lay.ahead).str(")")
	}
	return lay.clock, t.end()
}
