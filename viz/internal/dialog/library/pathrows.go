package library

import (
	"slices"
	"strconv"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// This file draws the path: the introduction, the puzzles and the course, which path.go describes as parts.
// A wide window has a card for each part, side by side, with a button (an entry) for each of its scenarios.
// A narrow window has a short summary card for each part, and the lists of entries further down.
//
// A widget.Row has a height and a function that draws it later, so each height must include all that its function
// draws. All lengths are in points. The y of c.Text is the middle of the line, and a width of 0 means no limit.
// widget.CutTop and its siblings remove a strip from a rectangle, and return the strip.

// The sizes of the path, in points.
const (
	cardPad       = 16
	cardHeadroom  = 54 // for the title of a part and the line below it
	introWidth    = 260
	minEntryWidth = 170
	entryGap      = 6
	twoLineHeight = 54 // of an entry with its summary
	// maxCardLines is the longest column of entries in a card. A longer card would not fit a laptop's screen.
	maxCardLines = 8
)

// pathRows returns the rows of the path, with the other buttons of the first screen. If the parts do not
// fit side by side, a summary of each comes first, and their entries follow.
func (p *page) pathRows(width float32) []widget.Row {
	parts := p.path()
	rows := []widget.Row{{Height: tileGap, Draw: func(draw.Rect) {}}} // the top margin
	if cards, fits := p.cardsRow(parts, width); fits {
		return slices.Concat(rows, []widget.Row{cards}, p.readingRows(width), p.buttonRows(p.otherButtons(), width))
	}

	for i := range parts {
		rows = append(rows, p.summaryRow(&parts[i], width))
	}
	rows = append(rows, p.readingRows(width)...)
	rows = append(rows, p.buttonRows(p.otherButtons(), width)...)
	for i := range parts {
		if parts[i].intro == nil {
			rows = append(rows, p.listRows(&parts[i], width)...)
		}
	}
	return rows
}

func (p *page) entryHeight() float32 { return max(p.c.ControlHeight(), 38) }

// columnsIn returns the number of columns of entries in a width. Wider entries show more of their titles, so
// a third column needs more room than the second.
func columnsIn(width float32) int {
	const comfortable = 250
	if width < 2*minEntryWidth {
		return 1
	}
	return max(int(width/comfortable), 2)
}

// linesFor returns the number of lines that entries need in some columns.
func linesFor(entries, columns int) int { return (entries + columns - 1) / columns }

// cardsRow returns one row with a card for each part. fits is false if the width leaves a card only one
// column of entries, or columns that are too long.
func (p *page) cardsRow(parts []part, width float32) (row widget.Row, fits bool) {
	if len(parts) == 0 {
		return row, false
	}

	// The card of the introduction has a fixed width, and the cards with lists share the rest.
	lists := len(parts)
	if parts[0].intro != nil {
		lists--
		width -= introWidth + tileGap
	}
	listWidth := (width+tileGap)/float32(lists) - tileGap
	columns := columnsIn(listWidth - 2*cardPad)
	lines := 0
	for i := range parts {
		lines = max(lines, linesFor(len(parts[i].entries), columns))
	}
	if columns == 1 || lines > maxCardLines {
		return row, false
	}

	// The sum follows drawCard: the padding, the title, the entries and the foot, and then the gap below the cards.
	row.Height = 2*cardPad + cardHeadroom + float32(lines)*(p.entryHeight()+entryGap) + entryGap + p.c.ControlHeight() + tileGap
	row.Draw = func(r draw.Rect) {
		r.H -= tileGap
		for i := range parts {
			w := listWidth
			if parts[i].intro != nil {
				w = introWidth
			}
			p.drawCard(widget.CutLeft(&r, w), &parts[i], columns)
			widget.CutLeft(&r, tileGap)
		}
	}
	return row, true
}

// drawCard draws a part with all its entries.
func (p *page) drawCard(r draw.Rect, part *part, columns int) {
	c := p.c
	c.List.Box(r, 10, c.Theme.Panel, c.Theme.Line, 1)
	r = r.Inset(cardPad)
	p.drawPartTitle(widget.CutTop(&r, cardHeadroom), part)
	foot := widget.CutBottom(&r, c.ControlHeight())
	widget.CutBottom(&r, entryGap)

	if part.intro != nil {
		r.H -= entryGap
		p.drawIntro(r, part)
	} else {
		lines := linesFor(len(part.entries), columns)
		w := (r.W + entryGap) / float32(columns)
		h := r.H / float32(lines)
		for i := range part.entries { // column by column
			cell := draw.Rect{X: r.X + float32(i/lines)*w, Y: r.Y + float32(i%lines)*h, W: w - entryGap, H: h - entryGap}
			p.drawEntry(cell, &part.entries[i])
		}
	}

	c.Button(widget.CutLeft(&foot, min(c.ButtonWidth(part.next), foot.W)), part.next)
	if part.link.ID != "" {
		c.Button(widget.CutRight(&foot, min(c.ButtonWidth(part.link), foot.W)), part.link)
	}
}

// drawPartTitle draws the title of a part, and its progress below.
func (p *page) drawPartTitle(r draw.Rect, part *part) {
	c := p.c
	c.Add(ui.Node{ID: part.next.ID + "/heading", Role: ui.RoleHeading, Label: part.title, Value: part.about, Rect: r})
	// The two lines must fit both cardHeadroom and the titleHeight of summaryRow.
	c.Text(draw.Point{X: r.X, Y: r.Y + 11}, part.title, draw.SansBold, ui.SizeTitle+2, draw.Left, r.W, c.Theme.Text)
	c.Text(draw.Point{X: r.X, Y: r.Y + 35}, part.about, draw.Sans, ui.SizeBody, draw.Left, r.W, c.Theme.Dim)
}

// drawIntro draws the button of the introduction, with its picture and its question.
func (p *page) drawIntro(r draw.Rect, part *part) {
	c := p.c
	c.Button(r, part.entries[0].Button)
	question := widget.CutBottom(&r, 44) // one line of text below the picture
	p.drawThumbnail(r, part.intro)
	c.Text(question.Center(), part.intro.Summary(), draw.SansBold, ui.SizeBody+1, draw.Center, question.W, c.Theme.Text)
}

// drawEntry draws a line of a list: its number or a tick, its title, and its progress. Its summary is a second
// line if it has the room, and else its tooltip.
func (p *page) drawEntry(r draw.Rect, e *entry) {
	const numberWidth, pad = 32, 8
	const titleSize = ui.SizeBody + 1
	c := p.c
	c.Button(r, e.Button)
	if !e.bookmark.Done && e.progressText != "" { // a begun lesson has a progress bar
		share := min(float32(e.bookmark.Step)/float32(max(e.bookmark.Steps, 1)), 1)
		c.List.Rect(draw.Rect{X: r.X + pad, Y: r.Y + r.H - 6, W: (r.W - 2*pad) * share, H: 3}, 1.5, c.Theme.OK)
	}

	number := widget.CutLeft(&r, numberWidth).Center()
	if e.bookmark.Done {
		draw.IconCheck.Draw(c.List, number, 14, c.Theme.OK)
	} else {
		c.Text(number, strconv.Itoa(e.number), draw.SansBold, ui.SizeBody, draw.Center, 0, c.Theme.Dim)
	}

	r.W -= pad
	y := r.Center().Y
	// With a summary, the two lines stand about 10 points above and below the middle. c.Explain sets the tooltip.
	if r.H >= twoLineHeight && e.summary != "" && c.Width(draw.Sans, ui.SizeSmall, e.summary) <= r.W {
		c.Text(draw.Point{X: r.X, Y: y + 10}, e.summary, draw.Sans, ui.SizeSmall, draw.Left, 0, c.Theme.Dim)
		y -= 9
	} else {
		c.Explain(e.ID, e.summary)
	}
	c.Text(draw.Point{X: r.X, Y: y}, e.heading, draw.Sans, titleSize, draw.Left, r.W, c.Theme.Text)
	needed := c.Width(draw.Sans, titleSize, e.heading) + pad + c.Width(draw.Sans, ui.SizeSmall, e.progressText)
	if e.progressText != "" && needed <= r.W {
		c.Text(draw.Point{X: r.X + r.W, Y: y}, e.progressText, draw.Sans, ui.SizeSmall, draw.Right, 0, c.Theme.OK)
	}
}

// summaryRow returns a card with the progress in a part and its button, but without its entries.
func (p *page) summaryRow(part *part, width float32) widget.Row {
	const pad, titleHeight = 12, 44
	const widestTitle = 320 // the button stands beside the title if it leaves this width
	c := p.c
	// Of the part, only the title, about and next are required, so readingRows also uses this for its cards.
	next := part.next
	buttonBeside := width-2*pad-c.ButtonWidth(next) >= widestTitle
	height := float32(2*pad + titleHeight)
	if !buttonBeside {
		height += c.ControlHeight() + widget.Gap
	}

	return widget.Row{Height: height + widget.Gap, Draw: func(r draw.Rect) {
		r.H = height
		c.List.Box(r, 10, c.Theme.Panel, c.Theme.Line, 1)
		r = r.Inset(pad)
		var button draw.Rect
		if buttonBeside {
			button = widget.CutRight(&r, c.ButtonWidth(next))
			button.Y = button.Center().Y - c.ControlHeight()/2
			button.H = c.ControlHeight()
		} else {
			button = widget.CutBottom(&r, c.ControlHeight())
			next.Centered = true
		}
		p.drawPartTitle(r, part)
		if part.intro != nil { // the introduction has no list of entries, so a click on its title opens it
			entry := &part.entries[0]
			c.Add(ui.Node{ID: entry.ID, Role: ui.RoleButton, Label: entry.Label, Value: entry.Value, Rect: r})
		}
		c.Button(button, next)
	}}
}

// listRows returns the heading of a part and a row for each line of its entries.
func (p *page) listRows(part *part, width float32) []widget.Row {
	const leastWidth = 360 // of an entry, so that its summary fits
	columns := max(int(width/leastWidth), 1)
	w := (width + entryGap) / float32(columns)
	rows := []widget.Row{p.headingRow(part.next.ID, part.title)}
	for line := range slices.Chunk(part.entries, columns) {
		rows = append(rows, widget.Row{Height: twoLineHeight + entryGap, Draw: func(r draw.Rect) {
			for i := range line {
				p.drawEntry(draw.Rect{X: r.X + float32(i)*w, Y: r.Y, W: w - entryGap, H: r.H - entryGap}, &line[i])
			}
		}})
	}
	if part.link.ID != "" {
		rows = append(rows, p.buttonRows([]ui.Button{part.link}, width)...)
	}
	return rows
}
