package library

import (
	"cmp"
	"slices"
	"strconv"

	"raftarium/docs/scenarios"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// The sizes of a tile, in points.
const (
	minTileWidth  = 250
	tileGap       = 14
	tilePad       = 12
	pictureHeight = 104
)

// topicRows returns the heading of a topic and the rows of its tiles.
func (p *page) topicRows(number int, t *Topic, width float32) []widget.Row {
	const maxSummaryHeight = 72
	columns := max(int((width+tileGap)/(minTileWidth+tileGap)), 1)
	w := (width+tileGap)/float32(columns) - tileGap
	rows := []widget.Row{p.topicHeading(number, t)}
	if len(t.Scenarios) == 0 && len(t.Answers) == 0 {
		return append(rows, p.noMatchRow(width))
	}
	rows = append(rows, p.answerRows(t.Answers, width)...)
	for list := range slices.Chunk(t.Scenarios, columns) {
		summary := float32(0)
		for i := range list {
			summary = max(summary, p.c.ParagraphHeight(w-2*tilePad, list[i].Summary(), draw.Sans, ui.SizeBody))
		}
		rows = append(rows, widget.Row{Height: pictureHeight + 42 + min(summary, maxSummaryHeight) + tileGap, Draw: func(r draw.Rect) {
			for i := range list {
				p.drawTile(draw.Rect{X: r.X + float32(i)*(w+tileGap), Y: r.Y, W: w, H: r.H - tileGap}, &list[i])
			}
		}})
	}
	return rows
}

// topicHeading returns the heading of a topic, with its remark and its link.
func (p *page) topicHeading(number int, t *Topic) widget.Row {
	c, id := p.c, strconv.Itoa(number)
	title := p.headingRow(id, t.Title)
	if t.About == "" {
		return title
	}
	return widget.Row{Height: title.Height + 4, Draw: func(r draw.Rect) {
		title.Draw(r)
		at := draw.Point{X: r.X + c.Width(draw.SansBold, 15, t.Title) + tileGap, Y: r.Y + 25}
		about := c.Label(at, "library/about/"+id, t.About, draw.Sans, ui.SizeBody, draw.Left, c.Theme.Dim, false)
		if t.Link.Label != "" {
			link := c.Link("library/link/"+id, t.Link)
			c.Button(draw.Rect{X: about.X + about.W - widget.Gap, Y: at.Y - c.ControlHeight()/2, W: c.ButtonWidth(link), H: c.ControlHeight()}, link)
		}
	}}
}

// headingRow returns the heading of a part of the library.
func (p *page) headingRow(id, title string) widget.Row {
	return widget.Row{Height: 44, Draw: func(r draw.Rect) {
		p.c.Text(draw.Point{X: r.X, Y: r.Y + 25}, title, draw.SansBold, 15, draw.Left, r.W, p.c.Theme.Text)
		p.c.Add(ui.Node{ID: "library/heading/" + id, Role: ui.RoleHeading, Label: title, Rect: r})
	}}
}

// drawTile draws the picture, the title and the description of a scenario.
func (p *page) drawTile(r draw.Rect, sc *scenarios.Scenario) {
	c := p.c
	b := ui.Button{
		ID: c.On("scenario/"+sc.Name, Open{sc}), Label: sc.Heading(), Value: sc.Summary(),
		IconOnly: true, Selected: sc.Name == p.Open,
	}
	state, mark := "", p.Progress.Lessons[sc.Name]
	if n := p.library.LessonNumber(sc.Name); n > 0 || p.library.IsIntro(sc) {
		if mark.Done {
			state = "done"
		} else if mark.Step > 0 {
			state = "step " + strconv.Itoa(mark.Step) + " of " + strconv.Itoa(mark.Steps)
		}
		b.ID = c.On("course/"+sc.Name, Continue{sc})
		if n > 0 {
			b.Label = strconv.Itoa(n) + ". " + b.Label
		}
		b.Value = cmp.Or(state, b.Value)
	}
	if n := p.library.PuzzleNumber(sc.Name); n > 0 {
		b.Label = strconv.Itoa(n) + ". " + b.Label
	}
	if mark.Moves > 0 && !sc.Lesson() {
		state = "solved in " + strconv.Itoa(mark.Moves)
		b.Value = state
	}
	c.Button(r, b)
	picture := widget.CutTop(&r, pictureHeight).Inset(2)
	c.List.Rect(picture, 5, c.Theme.Background)
	if v := p.library.pictures.view(sc); v != nil {
		scene.Thumbnail(c.List, c.Theme, v, picture)
	}
	r.X, r.W = r.X+tilePad, r.W-2*tilePad
	head := widget.CutTop(&r, 31)
	if state != "" {
		at := widget.CutRight(&head, c.Width(draw.Sans, ui.SizeSmall, state)+widget.Gap)
		c.Text(draw.Point{X: at.X + at.W, Y: at.Y + 17}, state, draw.Sans, ui.SizeSmall, draw.Right, 0, c.Theme.OK)
	}
	c.Text(draw.Point{X: head.X, Y: head.Y + 17}, b.Label, draw.SansBold, ui.SizeBody+1, draw.Left, head.W, c.Theme.Text)
	if sc.Summary() != "" && r.Y < p.window.H {
		old := c.Clip(r)
		c.Paragraph(r, sc.Summary(), draw.Sans, ui.SizeBody, c.Theme.Dim)
		c.Unclip(old)
	}
}
