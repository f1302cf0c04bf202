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

// The library fills the window. Below a bar with the search field, one list scrolls. It has the path (the
// introduction, the puzzles and the course), and then the tiles of all other scenarios. While the search
// field has a text, the list has only the results.
//
// All lengths are in points. widget.CutTop and its siblings remove a strip from a rectangle, and return the strip.
// c.On binds the effect of a press to the ID of a node, and returns that ID. The y of c.Text is the middle of the line,
// and a width of 0 means no limit. A widget.Row has a height and a function that draws it later, so each height must
// include all that its function draws.

// In has all that the page may read beside the library.
type In struct {
	Progress *Progress
	RunName  string // of the open run
	Open     string // the name of its scenario, if the library has it
	Earlier  []EarlierRun
	// Field is the search field, with its ID, text, caret and error. Without an ID, it is closed.
	Field   ui.TextField
	Narrow  bool // the layout of a phone
	HasBugs bool // the program has seeded bugs
	// HasOther reports whether there is a second library: the built-in one beside a teacher's, or the reverse.
	HasOther bool
}

// EarlierRun is a run with actions of the user that another run has replaced.
type EarlierRun struct {
	widget.Item
	About string // its description for screen readers
}

// page draws one layout of the library.
//
// The path has a card for each of its parts, side by side, with a button (an entry) for each of its scenarios. A narrow
// window has a short summary card for each part, and the lists of entries further down.
//
// Scenarios that are neither lessons nor puzzles appear as tiles, grouped by topic, and so do the results
// of a search. A tile has a picture of the scenario's cluster, its title and a short summary. The tiles
// share the width in as many columns as fit.
type page struct {
	In
	c       widget.Surface
	library *Library
	window  draw.Rect
	planner planner
}

// otherButtons returns the buttons that start a run outside the path, or return to an earlier one.
func (p *page) otherButtons() []ui.Button {
	list := []ui.Button{{ID: p.c.On("library/free", FreePlay{}), Label: "Free play"}}
	if p.HasBugs {
		list = append(list, ui.Button{ID: p.c.On("library/bugs", widget.Command("bugs")), Label: "Find the bug"})
	}
	list = append(list,
		ui.Button{ID: p.c.On("library/practice", Practice{}), Label: "Practice", Value: "exam questions about logs and histories"},
		ui.Button{ID: p.c.On("library/file", widget.Closing{Intent: widget.Command("open")}), Label: "Open a file"})
	if p.HasOther {
		label := "Your course"
		if p.library.Custom {
			label = "Built-in lessons and puzzles"
		}
		list = append(list, p.c.Link("library/other", widget.Item{Label: label, Intent: ShowOther{}}))
	}
	for i, run := range p.Earlier {
		list = append(list, ui.Button{ID: p.c.On("earlier/"+strconv.Itoa(i), run.Intent), Label: run.Label, Value: run.About, Kind: ui.Link})
	}
	return list
}

// buttonRows wraps buttons into rows of a width.
func buttonRows(c widget.Surface, list []ui.Button, width float32) (rows []widget.Row) {
	for len(list) > 0 {
		n := 1 // the number of buttons in this row
		used := c.ButtonWidth(list[0])
		for ; n < len(list) && used+widget.Gap+c.ButtonWidth(list[n]) <= width; n++ {
			used += widget.Gap + c.ButtonWidth(list[n])
		}
		line := list[:n]
		list = list[n:]
		rows = append(rows, widget.Row{Height: c.ControlHeight() + widget.Gap, Draw: func(r draw.Rect) {
			r.H -= widget.Gap
			for _, b := range line {
				c.ButtonInRow(&r, b)
			}
		}})
	}
	return rows
}

// drawTop draws the search field, the link to the manual and the way back.
func (p *page) drawTop(r draw.Rect) {
	c := p.c
	c.List.Rect(r, 0, c.Theme.Panel)
	c.List.Rect(widget.CutBottom(&r, 1), 0, c.Theme.Line)
	// The controls stand in one centred row, with margins of 16 points at the left and 12 at the right.
	r = draw.Rect{X: r.X + 16, Y: r.Center().Y - c.ControlHeight()/2, W: r.W - 28, H: c.ControlHeight()}

	// The buttons at the right take their room first, but are drawn last, so that they follow the search field
	// in the order of the keyboard's focus.
	back := ui.Button{ID: "dialog/close", Label: "Back to " + p.RunName, Icon: draw.IconCross, IconOnly: p.Narrow}
	closeAt := widget.CutRight(&r, min(c.ButtonWidth(back), r.W/3))
	titleWidth := float32(96)
	if p.Narrow {
		titleWidth = 72
	}
	c.Text(draw.Point{X: widget.CutLeft(&r, titleWidth).X, Y: r.Center().Y}, "Library", draw.SansBold, ui.SizeTitle+1, draw.Left, 0, c.Theme.Text)
	manual := ui.Button{ID: c.On("library/manual", widget.OpenManual{Page: "index.html"}), Label: "Manual", Kind: ui.Link}
	widget.CutRight(&r, widget.Gap)
	manualAt := widget.CutRight(&r, c.ButtonWidth(manual))
	r.W = min(r.W-8, 420) // the search field gets the rest, up to this width, with a gap before Manual

	const label = "Search scenarios"
	if p.Field.ID != "" {
		c.Focus = cmp.Or(c.Focus, p.Field.ID) // the field takes the focus only if no node has it
		p.Field.Label = label
		p.Field.Placeholder = label
		c.TextField(r, p.Field)
	} else { // the search begins as a button, because a field would open the keyboard of a phone at once
		b := ui.Button{ID: c.On("library/search", Search{}), Label: label}
		if !c.Touch {
			b.Key = "/"
		}
		c.Button(r, b)
	}
	c.Button(manualAt, manual)
	c.Button(closeAt, back)
}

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
	parts := p.planner.path()
	rows := []widget.Row{{Height: tileGap, Draw: func(draw.Rect) {}}} // the top margin
	if cards, fits := p.cardsRow(parts, width); fits {
		return slices.Concat(rows, []widget.Row{cards}, p.readingRows(width), buttonRows(p.c, p.otherButtons(), width))
	}

	for i := range parts {
		rows = append(rows, p.summaryRow(&parts[i], width))
	}
	rows = append(rows, p.readingRows(width)...)
	rows = append(rows, buttonRows(p.c, p.otherButtons(), width)...)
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
		rows = append(rows, buttonRows(p.c, []ui.Button{part.link}, width)...)
	}
	return rows
}

// readingRows returns the row with the cards of the book and of the exercises, which open in the manual. A teacher's
// library has no such row.
func (p *page) readingRows(width float32) []widget.Row {
	const longTextWidth = 560 // a narrower card gets the short description
	if p.library.Custom {
		return nil
	}
	book := part{
		title: "The book",
		about: "Raft explained from start to end, with a chapter for each lesson",
		next:  ui.Button{ID: p.c.On("library/book", widget.OpenManual{Page: "book.html"}), Label: "Read the book"},
	}
	exercises := part{
		title: "The exercises",
		about: "Write your own Raft in Go, step by step and with tests",
		next:  ui.Button{ID: p.c.On("library/exercises", widget.OpenManual{Page: "exercises.html"}), Label: "See the exercises"},
	}
	cardWidth := (width - tileGap) / 2
	if cardWidth < longTextWidth {
		book.about = "Raft, explained"
		exercises.about = "Write your own Raft"
	}

	left, right := p.summaryRow(&book, cardWidth), p.summaryRow(&exercises, cardWidth)
	return []widget.Row{{Height: max(left.Height, right.Height), Draw: func(r draw.Rect) {
		left.Draw(widget.CutLeft(&r, cardWidth))
		right.Draw(widget.CutRight(&r, cardWidth))
	}}}
}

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
		return append(rows, noMatchRow(p.c, width))
	}

	rows = append(rows, answerRows(p.c, t.Answers, width)...)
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
	e := p.planner.entryOf(sc)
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

// noMatchRow returns the row that takes the place of the results if there are none.
func noMatchRow(c widget.Surface, width float32) widget.Row {
	const hint = "No scenario fits. Try fewer words, or one word such as vote, partition or snapshot."
	return widget.Row{Height: c.ParagraphHeight(width, hint, draw.Sans, ui.SizeBody), Draw: func(r draw.Rect) {
		c.Add(ui.Node{ID: "library/none", Role: ui.RoleStatus, Label: hint, Rect: r})
		c.Paragraph(r, hint, draw.Sans, ui.SizeBody, c.Theme.Dim)
	}}
}

// answerRows returns a row for each answer, with its question and the name of its tile.
func answerRows(c widget.Surface, answers []scenarios.Match, width float32) (rows []widget.Row) {
	const longestLine = 760 // in points
	width = min(width, longestLine)
	for i, m := range answers {
		question, answer := m.Question.Text, m.Question.Answer
		if m.Scenario != nil {
			answer += " See “" + m.Scenario.Heading() + "” below."
		}
		questionHeight := c.ParagraphHeight(width, question, draw.SansBold, ui.SizeBody)
		height := questionHeight + c.ParagraphHeight(width, answer, draw.Sans, ui.SizeBody) + tileGap
		rows = append(rows, widget.Row{Height: height, Draw: func(r draw.Rect) {
			r.W = width
			c.Add(ui.Node{ID: "library/answer/" + strconv.Itoa(i+1), Role: ui.RoleText, Label: question + " " + answer, Rect: r})
			c.Paragraph(widget.CutTop(&r, questionHeight), question, draw.SansBold, ui.SizeBody, c.Theme.Text)
			c.Paragraph(r, answer, draw.Sans, ui.SizeBody, c.Theme.Text)
		}})
	}
	return rows
}
