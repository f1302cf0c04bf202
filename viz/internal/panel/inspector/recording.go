package inspector

import (
	"strconv"
	"strings"

	"raftarium/netsim/cluster/recording"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// A recording is a run of the user's own Raft, which the visualizer can show but not change. While nothing
// is selected, this panel says why that run failed, and which parts of its state are inferred or missing.

// The measures of the panel, in points.
const (
	sideMargin   = 14
	topMargin    = 12
	paragraphGap = 10
)

// The most lines of a failure, and the most remarks, that the panel shows.
const (
	mostLines   = 12
	mostRemarks = 16
)

// Recording is the panel that describes a recording, while nothing is selected. It has the scroll position.
type Recording struct {
	top    float32
	height float32 // of the contents
}

// Scroll implements [widget.Scroller].
func (p *Recording) Scroll(by draw.Point) { p.top += by.Y }

// Draw draws the panel in r. It reports whether it needs another layout, because its height has changed.
// The height is known only after drawing, so the scroll bar uses that of the previous layout.
func (p *Recording) Draw(c widget.Surface, r draw.Rect, rec *recording.Recording) (again bool) {
	before := p.height
	c.Panel(r, "recording", "Recording")
	maxTop := c.ScrollContent(r, p.height, p.top, func(top float32) {
		col := column{c: c, next: draw.Rect{X: r.X + sideMargin, Y: top + topMargin, W: r.W - 2*sideMargin}}
		col.drawFailure(rec)
		col.drawRemarks(rec)
		p.height = col.next.Y - top
	})
	p.top = min(max(p.top, 0), maxTop)
	return p.height != before
}

// column places paragraphs below each other.
type column struct {
	c     widget.Surface
	next  draw.Rect // the place of the next paragraph
	count int       // the paragraphs so far, which number the IDs of their nodes
}

func (col *column) drawParagraph(color draw.Color, text string) {
	col.next.H = col.c.Paragraph(col.next, text, draw.Sans, ui.SizeBody, color)
	col.c.Add(ui.Node{ID: "recording/text/" + strconv.Itoa(col.count), Role: ui.RoleText, Label: text, Rect: col.next})
	col.next.Y = col.next.Y + col.next.H + paragraphGap
	col.count++
}

// drawFailure draws the broken rule and its evidence, if the recorded run has failed.
func (col *column) drawFailure(rec *recording.Recording) {
	f := rec.Failure
	if f == nil {
		return
	}
	title := f.Rule
	if f.Section != "" {
		title += " (" + f.Section + ")"
	}
	col.drawParagraph(col.c.Theme.Danger, title+": "+f.Text)
	for _, line := range f.Lines[:min(len(f.Lines), mostLines)] {
		col.drawParagraph(col.c.Theme.Text, line)
	}
}

// drawRemarks draws the limits of the recording.
func (col *column) drawRemarks(rec *recording.Recording) {
	dim := col.c.Theme.Dim
	if rec.Code.Playback.Lab() {
		col.drawParagraph(dim, "Terms, roles and logs are inferred from your fields. They show the memory, not the Persister. S1 is your server 0.")
	}
	if unread := rec.Code.Playback.Unread; len(unread) > 0 {
		col.drawParagraph(dim, "Not readable, and not judged: "+strings.Join(unread, ", ")+". The visualizer shows only their values in messages.")
	}
	for _, text := range rec.Remarks[:min(len(rec.Remarks), mostRemarks)] {
		col.drawParagraph(dim, text)
	}
	col.drawParagraph(dim, "You can go to any instant, but you cannot change the run.")
}
