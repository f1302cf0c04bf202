package library

import (
	"slices"
	"strconv"

	"raftarium/docs/scenarios"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Scenarios that are neither lessons nor puzzles appear as tiles, grouped by topic, and so do the results
// of a search. A tile has a picture of the scenario's cluster, its title and a short summary. The tiles
// share the width in as many columns as fit.

// The sizes of a tile, in points.
const (
	minTileWidth  = 250
	tileGap       = 14
	tilePad       = 12
	pictureHeight = 104
)

// topicRows returns the heading of a topic and the rows of its tiles. number makes the ID of the heading
// unique.
func (p *page) topicRows(number int, t *Topic, width float32) []widget.Row {
	const maxSummaryHeight = 72
	const titleRoom = 42 // the 31 points that drawTile takes for the title, and the margin below the summary
	columns := max(int((width+tileGap)/(minTileWidth+tileGap)), 1)
	tileWidth := (width+tileGap)/float32(columns) - tileGap
	rows := []widget.Row{p.headingRow(strconv.Itoa(number), t.Title)}
	if len(t.Scenarios) == 0 && len(t.Answers) == 0 {
		return append(rows, p.noMatchRow(width))
	}

	rows = append(rows, p.answerRows(t.Answers, width)...)
	for list := range slices.Chunk(t.Scenarios, columns) {
		summary := float32(0) // the height of the longest summary in this row
		for i := range list {
			summary = max(summary, p.c.ParagraphHeight(tileWidth-2*tilePad, list[i].Summary(), draw.Sans, ui.SizeBody))
		}
		rows = append(rows, widget.Row{Height: pictureHeight + titleRoom + min(summary, maxSummaryHeight) + tileGap, Draw: func(r draw.Rect) {
			for i := range list {
				p.drawTile(draw.Rect{X: r.X + float32(i)*(tileWidth+tileGap), Y: r.Y, W: tileWidth, H: r.H - tileGap}, &list[i])
			}
		}})
	}
	return rows
}

// headingRow returns the heading of a part of the library.
func (p *page) headingRow(id, title string) widget.Row {
	return widget.Row{Height: 44, Draw: func(r draw.Rect) {
		p.c.Text(draw.Point{X: r.X, Y: r.Y + 25}, title, draw.SansBold, 15, draw.Left, r.W, p.c.Theme.Text)
		p.c.Add(ui.Node{ID: "library/heading/" + id, Role: ui.RoleHeading, Label: title, Rect: r})
	}}
}

// drawThumbnail draws the picture of a scenario in r. The place stays empty until the picture is computed.
func (p *page) drawThumbnail(r draw.Rect, sc *scenarios.Scenario) {
	p.c.List.Rect(r.Inset(2), 5, p.c.Theme.Background)
	if v := p.library.pictures.view(sc); v != nil {
		scene.Thumbnail(p.c.List, p.c.Theme, v, r.Inset(2))
	}
}

// drawTile draws the picture, the title and the description of a scenario.
func (p *page) drawTile(r draw.Rect, sc *scenarios.Scenario) {
	c := p.c
	e := p.entryOf(sc)
	c.Button(r, e.Button)

	p.drawThumbnail(widget.CutTop(&r, pictureHeight), sc)

	r.X += tilePad
	r.W -= 2 * tilePad
	// The row of the title has the middle of its text at 17 points. titleRoom in topicRows includes its height.
	head := widget.CutTop(&r, 31)
	if e.progressText != "" {
		at := widget.CutRight(&head, c.Width(draw.Sans, ui.SizeSmall, e.progressText)+widget.Gap)
		c.Text(draw.Point{X: at.X + at.W, Y: at.Y + 17}, e.progressText, draw.Sans, ui.SizeSmall, draw.Right, 0, c.Theme.OK)
	}
	c.Text(draw.Point{X: head.X, Y: head.Y + 17}, e.Label, draw.SansBold, ui.SizeBody+1, draw.Left, head.W, c.Theme.Text)
	if sc.Summary() != "" && r.Y < p.window.H { // a summary below the window needs no drawing
		old := c.Clip(r)
		c.Paragraph(r, sc.Summary(), draw.Sans, ui.SizeBody, c.Theme.Dim)
		c.Unclip(old)
	}
}
