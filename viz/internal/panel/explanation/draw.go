package explanation

import (
	"strconv"

	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// From top to bottom, the panel shows a title, the explanation's lines (its steps) and related links. A marker between
// the lines shows the playhead, and clicking a line moves the playhead there. All sizes are in points.

// Draw draws the explanation in r.
func (p *Panel) Draw(c widget.Surface, f *scene.Frame, r draw.Rect, in In) {
	title := p.job.About.Title()
	c.Panel(r, "story", title)

	head := widget.CutTop(&r, max(c.ControlHeight(), 36))
	closer := ui.Button{ID: c.On("story/close", widget.ShowExplanation{}), Label: "Close the explanation", Icon: draw.IconCross, IconOnly: true, Kind: ui.Quiet}
	c.Button(widget.CutRight(&head, head.H), closer)
	widget.DrawSentence(c.Context, draw.Point{X: head.X + 12, Y: head.Y + head.H/2}, title, draw.SansBold, ui.SizeBody, draw.Left, head.W-12, c.Theme.Text)
	if in.PlayViolation != nil {
		drawNextViolation(c, &r, in.PlayViolation)
	}

	r = p.drawLinks(c, f, r, in)
	if len(p.job.Lines) > 0 {
		p.drawSteps(c, f, r)
		return
	}
	if in.PlayViolation != nil {
		return
	}

	// There are no lines, and no violation is about to happen.
	text := "This has not happened in the current future."
	if p.job.Searching() {
		text = "Searching the run…"
	}
	widget.LabelSentence(c.Context, draw.Point{X: r.X + 12, Y: r.Y + 10}, "story/none", text, ui.SizeSmall, draw.Left, r.W-24, c.Theme.Dim)
}

// drawNextViolation draws a "violation is the next event" banner and its button, cutting the space off the top of r.
func drawNextViolation(c widget.Surface, r *draw.Rect, play widget.Intent) {
	const text, margin = "The violation is the next event.", 12
	button := ui.Button{ID: c.On("story/play", play), Label: "Play it", Kind: ui.Primary}
	row := widget.MiddleRow(widget.CutTop(r, c.ControlHeight()+widget.Gap), c.ControlHeight(), margin)
	at := widget.CutRight(&row, c.ButtonWidth(button))

	row.W -= widget.Gap
	height := c.ParagraphHeight(row.W, text, draw.SansBold, ui.SizeSmall)
	textArea := draw.Rect{X: row.X, Y: row.Center().Y - height/2, W: row.W, H: height}
	c.Paragraph(textArea, text, draw.SansBold, ui.SizeSmall, c.Theme.Danger)
	c.Add(ui.Node{ID: "story/next", Role: ui.RoleText, Label: text, Rect: textArea})
	c.Button(at, button)
}

// drawLinks draws the links that fit at the bottom of r, and returns the remaining area. From the bottom up, they lead
// to the selected entry's exam question, its operation's attempts, and the charts. The first two share a row if they
// fit. Links get a row only if r is several rows tall, so that they don't crowd out the explanation.
func (p *Panel) drawLinks(c widget.Surface, f *scene.Frame, r draw.Rect, in In) draw.Rect {
	about, rowHeight := p.job.About, c.ControlHeight()
	aboutSelection := about.Index != 0 && about.Index == f.Options.Selected.Index
	var besideQuestion draw.Rect // empty if there is no question
	if in.Question.Intent != nil && aboutSelection && r.H > 2*rowHeight {
		question := c.Link("steps/outlook", in.Question)
		besideQuestion = widget.CutBottom(&r, rowHeight)
		c.Button(widget.CutLeft(&besideQuestion, min(c.ButtonWidth(question), besideQuestion.W)), question)
	}
	if p.operation != (story.Subject{}) {
		attempts := c.Link("steps/operation", widget.Item{Label: "All attempts at this operation", Intent: widget.ShowExplanation{About: p.operation}})
		if c.ButtonWidth(attempts) <= besideQuestion.W {
			c.Button(besideQuestion, attempts)
		} else if r.H > 4*rowHeight {
			c.Button(widget.CutBottom(&r, rowHeight), attempts)
		}
	}
	if len(in.Causes) > 0 && r.H > 3*rowHeight {
		line := widget.CutBottom(&r, rowHeight)
		for _, b := range in.Causes {
			c.Button(widget.CutLeft(&line, c.ButtonWidth(b)), b)
		}
	}
	return r
}

// lineLayout holds the lines' measurements. Offsets are from the top of the first line.
type lineLayout struct {
	heights  []float32
	total    float32 // including the playhead marker
	past     int     // the number of lines up to the playhead
	playhead float32 // offset of the playhead marker
	subject  float32 // offset of the subject event, or -1 if it isn't listed
}

func (p *Panel) measure(f *scene.Frame, width float32) lineLayout {
	lines := p.job.Lines
	s := lineLayout{heights: make([]float32, len(lines)), total: scene.PlayheadHeight, subject: -1}
	for i := range lines {
		if lines[i].Event == p.job.About.Event && p.job.About.Violation == 0 {
			s.subject = s.total
		}
		s.heights[i] = f.StoryLineHeight(width, &lines[i])
		s.total += s.heights[i]
		if lines[i].Event <= f.View.Events { // View.Events is the last event before the playhead
			s.past = i + 1
			s.playhead += s.heights[i]
		}
	}
	return s
}

// followPlayhead updates the scroll position for a viewport of the given height. Initially it centres the subject
// event. After that, it centres the playhead whenever it moves to a line that is out of view. Otherwise it leaves the
// user's scroll position alone.
func (p *Panel) followPlayhead(s *lineLayout, height float32) {
	const topMargin, bottomMargin = 20, 60 // a playhead this close to an edge counts as out of view
	atOtherLine := !p.positioned || p.pastLines != s.past
	// New lines also change s.past. linesAdded keeps an explanation that is read from the top from scrolling away as it
	// grows.
	playheadMoved := atOtherLine && !p.linesAdded
	outOfView := s.playhead < p.ScrollY+topMargin || s.playhead > p.ScrollY+height-bottomMargin
	if !p.positioned && s.subject >= 0 {
		p.ScrollY = s.subject - height/2
	} else if playheadMoved && outOfView {
		p.ScrollY = s.playhead - height/2
	}

	p.positioned = true
	p.pastLines = s.past
	p.linesAdded = false
	p.ClampScroll(max(s.total-height, 0))
}

// drawSteps draws the explanation's lines and the playhead marker.
func (p *Panel) drawSteps(c widget.Surface, f *scene.Frame, r draw.Rect) {
	s := p.measure(f, r.W)
	p.followPlayhead(&s, r.H)
	c.Add(ui.Node{ID: "steps", Role: ui.RoleGroup, Label: "Steps", Rect: r})
	c.ScrollContent(r, s.total, p.ScrollY, func(y float32) {
		f.Playhead(draw.Rect{X: r.X, Y: y + s.playhead, W: r.W, H: scene.PlayheadHeight})
		for i := range p.job.Lines {
			if i == s.past {
				y += scene.PlayheadHeight
			}
			at := draw.Rect{X: r.X, Y: y, W: r.W, H: s.heights[i]}
			y += at.H
			if at.Intersect(r).Empty() {
				continue
			}

			line := &p.job.Lines[i]
			id := c.On("story/"+strconv.Itoa(i), widget.Visit{Event: line.Event})
			if c.Hover == id {
				c.List.Rect(at, 0, c.Theme.Raised)
			}
			clock, description := f.StoryLine(at, line)
			c.Add(ui.Node{ID: id, Role: ui.RoleButton, Label: clock, Value: description, Rect: at, Focusable: true})
		}
	})

	// ScrollContent draws an arrow at any edge with more content beyond it. Add nodes for the arrows, so that clicking
	// one scrolls instead of hitting the line behind it.
	arrow := draw.Rect{X: r.Center().X - 20, Y: r.Y, W: 40, H: 16}
	page := r.H / 2
	if p.ScrollY > 1 {
		c.Add(ui.Node{ID: c.On("steps/up", func() { p.ScrollY -= page }), Role: ui.RoleImage, Label: "Earlier steps", Rect: arrow})
	}
	arrow.Y += r.H - arrow.H
	if p.ScrollY < s.total-r.H-1 {
		c.Add(ui.Node{ID: c.On("steps/down", func() { p.ScrollY += page }), Role: ui.RoleImage, Label: "Later steps", Rect: arrow})
	}
}
