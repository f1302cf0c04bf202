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

// Panel dimensions, in points.
const (
	sideMargin   = 14
	topMargin    = 12
	paragraphGap = 10
)

// Limits on the number of failure lines and remarks shown.
const (
	maxLines   = 12
	maxRemarks = 16
)

// Recording is the panel that describes a recording while nothing is selected.
type Recording struct {
	widget.ScrollPosition
	contentHeight float32
}

// Draw draws the panel in r, and returns true if its content height changed and it needs another layout pass. The
// height isn't known until after drawing, so the scroll bar uses the previous value.
func (p *Recording) Draw(c widget.Surface, r draw.Rect, rec *recording.Recording) (again bool) {
	before := p.contentHeight
	c.Panel(r, "recording", "Recording")
	maxTop := c.ScrollContent(r, p.contentHeight, p.ScrollY, func(top float32) {
		col := column{c: c, next: draw.Rect{X: r.X + sideMargin, Y: top + topMargin, W: r.W - 2*sideMargin}}
		col.drawFailure(rec)
		col.drawRemarks(rec)
		p.contentHeight = col.next.Y - top
	})
	p.ClampScroll(maxTop)
	return p.contentHeight != before
}

// column stacks paragraphs vertically.
type column struct {
	c     widget.Surface
	next  draw.Rect // where the next paragraph goes
	count int       // paragraphs drawn so far, for numbering node IDs
}

func (col *column) drawParagraph(color draw.Color, text string) {
	col.next.H = col.c.Paragraph(col.next, text, draw.Sans, ui.SizeBody, color)
	col.c.Add(ui.Node{ID: "recording/text/" + strconv.Itoa(col.count), Role: ui.RoleText, Label: text, Rect: col.next})
	col.next.Y = col.next.Y + col.next.H + paragraphGap
	col.count++
}

// drawFailure draws the broken rule and its evidence, if the recorded run failed.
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
	for _, line := range f.Lines[:min(len(f.Lines), maxLines)] {
		col.drawParagraph(col.c.Theme.Text, line)
	}
}

// drawRemarks lists the recording's limitations.
func (col *column) drawRemarks(rec *recording.Recording) {
	dim := col.c.Theme.Dim
	if rec.Code.Playback.Lab() {
		col.drawParagraph(dim, "Terms, roles and logs are inferred from the fields of your Raft struct. They show what is in memory, not what is in the Persister. S1 is your server 0.")
	}
	if unread := rec.Code.Playback.Unread; len(unread) > 0 {
		col.drawParagraph(dim, "raftarium could not read these fields, so it did not judge them: "+strings.Join(unread, ", ")+". The visualizer shows their values only when a message carries them.")
	}
	for _, text := range rec.Remarks[:min(len(rec.Remarks), maxRemarks)] {
		col.drawParagraph(dim, text)
	}
	col.drawParagraph(dim, "You can go to any instant, but you cannot change the run.")
}
