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
	c, mid := f.theme().Text, r.Y+r.H/2
	clock := f.scratch().texts.begin().clock(f.View.Now).end()
	f.text(draw.Point{X: r.X + 12, Y: mid}, clock, draw.SansBold, sizeNote, draw.Left, c)
	x := r.X + 20 + f.width(clock, draw.SansBold, sizeNote)
	f.List.Rect(draw.Rect{X: x, Y: mid - 1, W: r.X + r.W - 12 - x, H: 2}, 1, c)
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

func (f *Frame) storyLayout(width float32, l *story.Line) storyLayout {
	s := f.scratch()
	out := storyLayout{clock: s.texts.begin().clock(l.At).end(), words: f.withEvent(l.String(), l.Event)}
	out.left = f.wordsIndent(out.clock)
	room := width - f.pt(12) - out.left
	s.lines = text.AppendWrap(s.lines[:0], draw.Sans, f.pt(sizeBody), out.words, room)
	out.textRows = len(s.lines)
	if l.Detail != "" {
		s.lines = text.AppendWrap(s.lines, draw.Sans, f.pt(sizeNote), l.Detail, room)
	}
	if l.Event > f.View.Events {
		out.ahead = fromNow(l.At.Sub(f.View.Now))
		s.lines = append(s.lines, out.ahead)
	}
	out.tall = max(f.pt(float32(out.textRows*noteLine+(len(s.lines)-out.textRows)*detailLine+7)), f.Options.hit())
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
	return f.storyLayout(width, l).tall
}

// StoryLine draws a line of a story, dimmed if it is after the playhead. It returns its time and
// its words for screen readers.
func (f *Frame) StoryLine(r draw.Rect, l *story.Line) (clock, words string) {
	s, th, lay := f.scratch(), f.theme(), f.storyLayout(r.W, l)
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
	at := draw.Point{X: r.X + lay.left, Y: r.Y + f.pt(3+noteLine/2.0)}
	f.text(draw.Point{X: r.X + f.pt(12), Y: at.Y}, lay.clock, draw.Sans, sizeNote, draw.Left, th.Accent)
	f.List.Rect(draw.Rect{X: at.X - f.pt(11) - 0.5, Y: r.Y, W: 1, H: r.H}, 0, th.Line)
	f.List.Circle(draw.Point{X: at.X - f.pt(11), Y: at.Y}, f.pt(3.5), fill, dot, 1.25)
	for i, row := range s.lines {
		if i < lay.textRows {
			f.text(at, row, draw.Sans, sizeBody, draw.Left, ink)
			at.Y += f.pt(noteLine)
		} else {
			f.text(at, row, draw.Sans, sizeNote, draw.Left, detail)
			at.Y += f.pt(detailLine)
		}
	}
	t := s.texts.begin().str(lay.words)
	if l.Detail != "" {
		t.str(". ").str(l.Detail)
	}
	if lay.ahead != "" {
		t.str(" (").str(lay.ahead).str(")")
	}
	return lay.clock, t.end()
}
