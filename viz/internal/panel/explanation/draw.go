package explanation

import (
	"strconv"

	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// From top to bottom, the panel has a title, the lines of the story (its steps), and links to related
// explanations. A mark between the lines shows the playhead, and a click on a line moves the playhead
// there.
// A "story" is the list of the events that explain a subject, such as an entry or a violation. All sizes are in
// points.

// Draw draws the story in r.
func (p *Panel) Draw(c widget.Surface, f *scene.Frame, r draw.Rect, in In) {
	title := p.job.About.Title()
	c.Panel(r, "story", title)

	head := widget.CutTop(&r, max(c.ControlHeight(), 36))
	closer := ui.Button{ID: c.On("story/close", widget.ShowExplanation{}), Label: "Close the explanation", Icon: draw.IconCross, IconOnly: true, Kind: ui.Quiet}
	c.Button(widget.CutRight(&head, head.H), closer)
	c.Text(draw.Point{X: head.X + 12, Y: head.Y + head.H/2}, title, draw.SansBold, ui.SizeBody, draw.Left, head.W-12, c.Theme.Text)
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

	// The story has no lines, and no violation is about to happen.
	text := "It has not happened in this future."
	if p.job.Searching() {
		text = "Searching the run…"
	}
	c.Label(draw.Point{X: r.X + 12, Y: r.Y + 10}, "story/none", text, draw.Sans, ui.SizeSmall, draw.Left, c.Theme.Dim, false)
}

// drawNextViolation takes the top of r for the news that the violation is the next event, and for its button.
func drawNextViolation(c widget.Surface, r *draw.Rect, play widget.Intent) {
	const text, margin = "The violation is the next event.", 12
	button := ui.Button{ID: c.On("story/play", play), Label: "Play it", Kind: ui.Primary}
	row := widget.MiddleRow(widget.CutTop(r, c.ControlHeight()+widget.Gap), c.ControlHeight(), margin)
	at := widget.CutRight(&row, c.ButtonWidth(button))

	row.W -= widget.Gap
	height := c.ParagraphHeight(row.W, text, draw.SansBold, ui.SizeSmall)
	words := draw.Rect{X: row.X, Y: row.Center().Y - height/2, W: row.W, H: height}
	c.Paragraph(words, text, draw.SansBold, ui.SizeSmall, c.Theme.Danger)
	c.Add(ui.Node{ID: "story/next", Role: ui.RoleText, Label: text, Rect: words})
	c.Button(at, button)
}

// drawLinks draws the links at the bottom of r as far as they have room, and returns the rest of r.
// From the bottom, they are the exam question about the selected entry, the link to the tries of its operation, and
// the links to the charts. The second shares the row of the first if it fits. A link gets a row only if r is several
// rows high, so that the story keeps its room.
func (p *Panel) drawLinks(c widget.Surface, f *scene.Frame, r draw.Rect, in In) draw.Rect {
	about, row := p.job.About, c.ControlHeight()
	aboutSelection := about.Index != 0 && about.Index == f.Options.Selected.Index
	var besideQuestion draw.Rect // empty if there is no question
	if in.Question.Intent != nil && aboutSelection && r.H > 2*row {
		question := c.Link("steps/outlook", in.Question)
		besideQuestion = widget.CutBottom(&r, row)
		c.Button(widget.CutLeft(&besideQuestion, min(c.ButtonWidth(question), besideQuestion.W)), question)
	}
	if p.operation != (story.Subject{}) {
		tries := c.Link("steps/operation", widget.Item{Label: "All tries of its operation", Intent: widget.ShowExplanation{About: p.operation}})
		if c.ButtonWidth(tries) <= besideQuestion.W {
			c.Button(besideQuestion, tries)
		} else if r.H > 4*row {
			c.Button(widget.CutBottom(&r, row), tries)
		}
	}
	if len(in.Causes) > 0 && r.H > 3*row {
		line := widget.CutBottom(&r, row)
		for _, b := range in.Causes {
			c.Button(widget.CutLeft(&line, c.ButtonWidth(b)), b)
		}
	}
	return r
}

// steps is the layout of the lines. Positions are distances from the top of the first line.
type steps struct {
	heights  []float32
	total    float32 // with the mark of the playhead
	past     int     // the number of lines up to the playhead
	playhead float32 // the position of its mark
	subject  float32 // the position of the event that the story is about; -1 if no line has it
}

// measure lays out the lines at a width.
func (p *Panel) measure(f *scene.Frame, width float32) steps {
	lines := p.job.Lines
	s := steps{heights: make([]float32, len(lines)), total: scene.PlayheadHeight, subject: -1}
	for i := range lines {
		if lines[i].Event == p.job.About.Event {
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

// followPlayhead sets the scroll position for a list of a height. At first, it centres the event that the
// story is about. Later, it centres the playhead if that has moved to another line and is out of view.
// Otherwise the list stays where the user has scrolled it.
func (p *Panel) followPlayhead(s *steps, height float32) {
	const topMargin, bottomMargin = 20, 60 // a playhead so near an edge counts as out of view
	atOtherLine := !p.positioned || p.pastLines != s.past
	// New lines change s.past too. Work sets linesAdded for a story that is read from its first line, so that this
	// story does not scroll away while it grows.
	playheadMoved := atOtherLine && !p.linesAdded
	outOfView := s.playhead < p.top+topMargin || s.playhead > p.top+height-bottomMargin
	if !p.positioned && s.subject >= 0 {
		p.top = s.subject - height/2
	} else if playheadMoved && outOfView {
		p.top = s.playhead - height/2
	}

	p.positioned = true
	p.pastLines = s.past
	p.linesAdded = false
	p.top = min(max(p.top, 0), max(s.total-height, 0))
}

// drawSteps draws the lines of the story, and the playhead between them.
func (p *Panel) drawSteps(c widget.Surface, f *scene.Frame, r draw.Rect) {
	s := p.measure(f, r.W)
	p.followPlayhead(&s, r.H)
	c.Add(ui.Node{ID: "steps", Role: ui.RoleGroup, Label: "Steps", Rect: r})
	c.ScrollContent(r, s.total, p.top, func(y float32) {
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
			clock, words := f.StoryLine(at, line)
			c.Add(ui.Node{ID: id, Role: ui.RoleButton, Label: clock, Value: words, Rect: at, Focusable: true})
		}
	})

	// ScrollContent draws an arrow at each edge that has more lines beyond it. These nodes make a click on an
	// arrow scroll, instead of pressing the line behind it.
	arrow := draw.Rect{X: r.Center().X - 20, Y: r.Y, W: 40, H: 16}
	page := r.H / 2
	if p.top > 1 {
		c.Add(ui.Node{ID: c.On("steps/up", func() { p.top -= page }), Role: ui.RoleImage, Label: "Earlier steps", Rect: arrow})
	}
	arrow.Y += r.H - arrow.H
	if p.top < s.total-r.H-1 {
		c.Add(ui.Node{ID: c.On("steps/down", func() { p.top += page }), Role: ui.RoleImage, Label: "Later steps", Rect: arrow})
	}
}
