package library

import (
	"cmp"
	"slices"
	"strconv"

	"raftarium/internal/teach/cases"
	"raftarium/internal/teach/scenarios"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// The library page consists of a search bar above one scrolling list. The list starts with the learning path
// (introduction, puzzles and course), followed by tiles for all other scenarios. During a search, it shows only the
// results.
//
// All lengths are in points. c.Text takes the y coordinate of the middle of the line, and treats a width of 0 as
// unlimited. A widget.Row is measured first and drawn later, so its Height must cover everything that it draws.

// In holds the inputs to [Library.Draw].
type In struct {
	Progress *Progress
	RunName  string // the current run's name
	Open     string // the current scenario's name, if it's in the library
	Earlier  []EarlierRun
	// Field is the search field. An empty ID means that it's closed.
	Field   ui.TextField
	Narrow  bool // use the phone layout
	HasBugs bool // the program has seeded bugs
	// HasOther is true if the user can switch between a teacher's library and the built-in one.
	HasOther bool
}

// EarlierRun is a run that the user acted in before another run replaced it.
type EarlierRun struct {
	widget.Item
	About string // description for screen readers
}

// page draws the library for one layout pass.
//
// The sections of the learning path appear as side-by-side cards, with a button (an entry) for each scenario. In a
// narrow window, the cards shrink to summaries and the entries are listed further down.
//
// Search results, and scenarios other than lessons and puzzles, appear as tiles grouped by topic, in as many columns as
// fit. A tile shows a thumbnail of the cluster, a title and a short summary.
type page struct {
	In
	c       widget.Surface
	library *Library
	window  draw.Rect
	planner planner
}

// otherButtons returns the buttons that start a run outside the learning path, or return to an earlier one.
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

// buttonRows wraps buttons into rows of the given width.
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

// drawTopBar draws the search field, the Manual link and the Back button.
func (p *page) drawTopBar(r draw.Rect) {
	c := p.c
	c.List.Rect(r, 0, c.Theme.Panel)
	c.List.Rect(widget.CutBottom(&r, 1), 0, c.Theme.Line)
	// Centre the controls vertically, with a 16-point left margin and a 12-point right margin.
	r = draw.Rect{X: r.X + 16, Y: r.Center().Y - c.ControlHeight()/2, W: r.W - 28, H: c.ControlHeight()}

	// Reserve space for the right-hand buttons first, but draw them last so that they follow the search field in tab
	// order.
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
	r.W = min(r.W-8, 420) // the search field gets the rest, up to a limit, leaving a gap before Manual

	const label = "Search scenarios"
	if p.Field.ID != "" {
		c.Focus = cmp.Or(c.Focus, p.Field.ID) // don't steal focus from another node
		p.Field.Label = label
		p.Field.Placeholder = label
		c.TextField(r, p.Field)
	} else { // start as a button, because a field would immediately open a phone's keyboard
		b := ui.Button{ID: c.On("library/search", Search{}), Label: label}
		if !c.Touch {
			b.Key = "/"
		}
		c.Button(r, b)
	}
	c.Button(manualAt, manual)
	c.Button(closeAt, back)
}

// Learning path dimensions, in points.
const (
	cardPad          = 16
	cardHeaderHeight = 54 // a section's title and subtitle
	introWidth       = 260
	minEntryWidth    = 170
	entryGap         = 6
	twoLineHeight    = 54 // an entry that shows its summary
	// maxCardLines limits the entries per column, so that a card fits on a laptop screen.
	maxCardLines = 8
)

// pathRows returns the rows for the learning path and the buttons below it. If the sections don't fit side by side, it
// lists their summaries first and their entries afterwards.
func (p *page) pathRows(width float32) []widget.Row {
	sections := p.planner.path()
	rows := []widget.Row{{Height: tileGap, Draw: func(draw.Rect) {}}} // the top margin
	if cards, fits := p.cardsRow(sections, width); fits {
		return slices.Concat(rows, []widget.Row{cards}, p.readingRows(width), buttonRows(p.c, p.otherButtons(), width))
	}

	for i := range sections {
		rows = append(rows, p.summaryRow(&sections[i], width))
	}
	rows = append(rows, p.readingRows(width)...)
	rows = append(rows, buttonRows(p.c, p.otherButtons(), width)...)
	for i := range sections {
		if sections[i].intro == nil {
			rows = append(rows, p.listRows(&sections[i], width)...)
		}
	}
	return rows
}

func (p *page) entryHeight() float32 { return max(p.c.ControlHeight(), 38) }

// columnsIn returns how many columns of entries to use for width. Wider entries show more of their titles, so adding a
// third column takes more space than adding a second.
func columnsIn(width float32) int {
	const comfortable = 250
	if width < 2*minEntryWidth {
		return 1
	}
	return max(int(width/comfortable), 2)
}

func linesFor(entries, columns int) int { return (entries + columns - 1) / columns }

// cardsRow returns a row with one card per section. fits is false if the cards would have only one column of entries,
// or more than maxCardLines lines.
func (p *page) cardsRow(sections []section, width float32) (row widget.Row, fits bool) {
	if len(sections) == 0 {
		return row, false
	}

	// The introduction's card has a fixed width, and the other cards share the rest.
	lists := len(sections)
	if sections[0].intro != nil {
		lists--
		width -= introWidth + tileGap
	}
	listWidth := (width+tileGap)/float32(lists) - tileGap
	columns := columnsIn(listWidth - 2*cardPad)
	lines := 0
	for i := range sections {
		lines = max(lines, linesFor(len(sections[i].entries), columns))
	}
	if columns == 1 || lines > maxCardLines {
		return row, false
	}

	// This must match drawCard: padding, title, entries and footer, plus the gap below the cards.
	row.Height = 2*cardPad + cardHeaderHeight + float32(lines)*(p.entryHeight()+entryGap) + entryGap + p.c.ControlHeight() + tileGap
	row.Draw = func(r draw.Rect) {
		r.H -= tileGap
		for i := range sections {
			w := listWidth
			if sections[i].intro != nil {
				w = introWidth
			}
			p.drawCard(widget.CutLeft(&r, w), &sections[i], columns)
			widget.CutLeft(&r, tileGap)
		}
	}
	return row, true
}

// drawCard draws a section with all its entries.
func (p *page) drawCard(r draw.Rect, sec *section, columns int) {
	c := p.c
	c.List.Box(r, 10, c.Theme.Panel, c.Theme.Line, 1)
	r = r.Inset(cardPad)
	p.drawSectionTitle(widget.CutTop(&r, cardHeaderHeight), sec)
	footer := widget.CutBottom(&r, c.ControlHeight())
	widget.CutBottom(&r, entryGap)

	if sec.intro != nil {
		r.H -= entryGap
		p.drawIntro(r, sec)
	} else {
		lines := linesFor(len(sec.entries), columns)
		w := (r.W + entryGap) / float32(columns)
		h := r.H / float32(lines)
		for i := range sec.entries { // column by column
			cell := draw.Rect{X: r.X + float32(i/lines)*w, Y: r.Y + float32(i%lines)*h, W: w - entryGap, H: h - entryGap}
			p.drawEntry(cell, &sec.entries[i])
		}
	}

	c.Button(widget.CutLeft(&footer, min(c.ButtonWidth(sec.next), footer.W)), sec.next)
	if sec.link.ID != "" {
		c.Button(widget.CutRight(&footer, min(c.ButtonWidth(sec.link), footer.W)), sec.link)
	}
}

// drawSectionTitle draws a section's title with the user's progress underneath.
func (p *page) drawSectionTitle(r draw.Rect, sec *section) {
	c := p.c
	c.Add(ui.Node{ID: sec.next.ID + "/heading", Role: ui.RoleHeading, Label: sec.title, Value: sec.subtitle, Rect: r})
	// The two lines must fit within both cardHeaderHeight and summaryRow's titleHeight.
	c.Text(draw.Point{X: r.X, Y: r.Y + 11}, sec.title, draw.SansBold, ui.SizeTitle+2, draw.Left, r.W, c.Theme.Text)
	widget.DrawSentence(c.Context, draw.Point{X: r.X, Y: r.Y + 35}, sec.subtitle, draw.Sans, ui.SizeBody, draw.Left, r.W, c.Theme.Dim)
}

// drawIntro draws the introduction's button, with its thumbnail and question.
func (p *page) drawIntro(r draw.Rect, sec *section) {
	c := p.c
	c.Button(r, sec.entries[0].Button)
	question := widget.CutBottom(&r, 44) // one line of text below the thumbnail
	p.drawThumbnail(r, sec.intro)
	widget.DrawSentence(c.Context, question.Center(), sec.intro.Summary(), draw.SansBold, ui.SizeBody+1, draw.Center, question.W, c.Theme.Text)
}

// drawEntry draws an entry's number (a tick once it's done), title and progress. The summary goes on a second line if
// it fits, and in the tooltip otherwise.
func (p *page) drawEntry(r draw.Rect, e *entry) {
	const numberWidth, pad = 32, 8
	const titleSize = ui.SizeBody + 1
	c := p.c
	c.Button(r, e.Button)
	if !e.bookmark.Done && e.progressText != "" { // show a progress bar for a partly finished lesson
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
	// With a summary, the two lines sit about 10 points above and below the centre.
	if r.H >= twoLineHeight && e.summary != "" && c.Width(draw.Sans, ui.SizeSmall, e.summary) <= r.W {
		widget.DrawSentence(c.Context, draw.Point{X: r.X, Y: y + 10}, e.summary, draw.Sans, ui.SizeSmall, draw.Left, r.W, c.Theme.Dim)
		y -= 9
	} else {
		c.SetTooltip(e.ID, e.summary)
	}
	widget.DrawSentence(c.Context, draw.Point{X: r.X, Y: y}, e.heading, draw.Sans, titleSize, draw.Left, r.W, c.Theme.Text)
	needed := c.Width(draw.Sans, titleSize, c.Translations.Lookup(e.heading)) + pad + c.Width(draw.Sans, ui.SizeSmall, e.progressText)
	if e.progressText != "" && needed <= r.W {
		c.Text(draw.Point{X: r.X + r.W, Y: y}, e.progressText, draw.Sans, ui.SizeSmall, draw.Right, 0, c.Theme.OK)
	}
}

// summaryRow returns a compact card with a section's progress and button, but no entries.
func (p *page) summaryRow(sec *section, width float32) widget.Row {
	const pad, titleHeight = 12, 44
	const widestTitle = 320 // the button goes beside the title if this much is left
	c := p.c
	// Only title, subtitle and next are required, which lets readingRows reuse this card.
	next := sec.next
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
		p.drawSectionTitle(r, sec)
		if sec.intro != nil { // the introduction has no entry list, so make its title clickable
			entry := &sec.entries[0]
			c.Add(ui.Node{ID: entry.ID, Role: ui.RoleButton, Label: entry.Label, Value: entry.Value, Rect: r})
		}
		c.Button(button, next)
	}}
}

// listRows returns a section's heading followed by rows of its entries.
func (p *page) listRows(sec *section, width float32) []widget.Row {
	const minWidth = 360 // wide enough for an entry's summary
	columns := max(int(width/minWidth), 1)
	w := (width + entryGap) / float32(columns)
	rows := []widget.Row{p.headingRow(sec.next.ID, sec.title)}
	for line := range slices.Chunk(sec.entries, columns) {
		rows = append(rows, widget.Row{Height: twoLineHeight + entryGap, Draw: func(r draw.Rect) {
			for i := range line {
				p.drawEntry(draw.Rect{X: r.X + float32(i)*w, Y: r.Y, W: w - entryGap, H: r.H - entryGap}, &line[i])
			}
		}})
	}
	if sec.link.ID != "" {
		rows = append(rows, buttonRows(p.c, []ui.Button{sec.link}, width)...)
	}
	return rows
}

// readingRows returns a row of cards that link to the book and the exercises in the manual. It returns nil for a
// teacher's library.
func (p *page) readingRows(width float32) []widget.Row {
	const longTextWidth = 560 // a narrower card gets the short description
	if p.library.Custom {
		return nil
	}
	book := section{
		title:    "The book",
		subtitle: "Raft explained from start to end, with a chapter for each lesson",
		next:     ui.Button{ID: p.c.On("library/book", widget.OpenManual{Page: "book.html"}), Label: "Read the book"},
	}
	exercises := section{
		title:    "The exercises",
		subtitle: "Write your own Raft in Go, step by step and with tests",
		next:     ui.Button{ID: p.c.On("library/exercises", widget.OpenManual{Page: "exercises.html"}), Label: "See the exercises"},
	}
	cardWidth := (width - tileGap) / 2
	if cardWidth < longTextWidth {
		book.subtitle = "Raft, explained"
		exercises.subtitle = "Write your own Raft"
	}

	left, right := p.summaryRow(&book, cardWidth), p.summaryRow(&exercises, cardWidth)
	return []widget.Row{{Height: max(left.Height, right.Height), Draw: func(r draw.Rect) {
		left.Draw(widget.CutLeft(&r, cardWidth))
		right.Draw(widget.CutRight(&r, cardWidth))
	}}}
}

// Tile dimensions, in points.
const (
	minTileWidth    = 250
	tileGap         = 14
	tilePad         = 12
	thumbnailHeight = 104
)

// topicRows returns a topic's heading followed by rows of its tiles. number makes the heading's ID unique.
func (p *page) topicRows(number int, t *Topic, width float32) []widget.Row {
	const maxSummaryHeight = 72
	const titleHeight = 42 // drawTile's 31-point title, plus the margin below the summary
	columns := max(int((width+tileGap)/(minTileWidth+tileGap)), 1)
	tileWidth := (width+tileGap)/float32(columns) - tileGap
	rows := []widget.Row{p.headingRow(strconv.Itoa(number), t.Title)}
	if len(t.Scenarios) == 0 && len(t.Answers) == 0 {
		return append(rows, noMatchRow(p.c, width))
	}

	rows = append(rows, answerRows(p.c, t.Answers, width)...)
	for list := range slices.Chunk(t.Scenarios, columns) {
		summaryHeight := float32(0) // the height of the longest summary in this row
		for i := range list {
			summaryHeight = max(summaryHeight, p.c.ParagraphHeight(tileWidth-2*tilePad, list[i].Summary(), draw.Sans, ui.SizeBody))
		}
		if p.c.Translations == nil { // a translation may need more lines, which the tile would cut off
			summaryHeight = min(summaryHeight, maxSummaryHeight)
		}
		rows = append(rows, widget.Row{Height: thumbnailHeight + titleHeight + summaryHeight + tileGap, Draw: func(r draw.Rect) {
			for i := range list {
				p.drawTile(draw.Rect{X: r.X + float32(i)*(tileWidth+tileGap), Y: r.Y, W: tileWidth, H: r.H - tileGap}, &list[i])
			}
		}})
	}
	return rows
}

func (p *page) headingRow(id, title string) widget.Row {
	return widget.Row{Height: 44, Draw: func(r draw.Rect) {
		widget.DrawSentence(p.c.Context, draw.Point{X: r.X, Y: r.Y + 25}, title, draw.SansBold, 15, draw.Left, r.W, p.c.Theme.Text)
		p.c.Add(ui.Node{ID: "library/heading/" + id, Role: ui.RoleHeading, Label: title, Rect: r})
	}}
}

// drawThumbnail draws sc's thumbnail in r, or a blank placeholder until it's ready. A case gets a label instead.
func (p *page) drawThumbnail(r draw.Rect, sc *scenarios.Scenario) {
	p.c.List.Rect(r.Inset(2), 5, p.c.Theme.Background)
	if v := p.library.thumbnails.view(sc); v != nil {
		scene.Thumbnail(p.c.List, p.c.Theme, v, r.Inset(2))
	} else if cases.Is(sc) {
		p.c.Text(r.Center(), cases.Topic, draw.SansBold, ui.SizeBody, draw.Center, r.W, p.c.Theme.Dim)
	}
}

// drawTile draws a scenario's thumbnail, title and summary.
func (p *page) drawTile(r draw.Rect, sc *scenarios.Scenario) {
	c := p.c
	e := p.planner.entryOf(sc)
	c.Button(r, e.Button)

	p.drawThumbnail(widget.CutTop(&r, thumbnailHeight), sc)

	r.X += tilePad
	r.W -= 2 * tilePad
	// The title is centred 17 points down this row. Keep the height in sync with titleHeight in topicRows.
	head := widget.CutTop(&r, 31)
	if e.progressText != "" {
		at := widget.CutRight(&head, c.Width(draw.Sans, ui.SizeSmall, e.progressText)+widget.Gap)
		c.Text(draw.Point{X: at.X + at.W, Y: at.Y + 17}, e.progressText, draw.Sans, ui.SizeSmall, draw.Right, 0, c.Theme.OK)
	}
	widget.DrawSentence(c.Context, draw.Point{X: head.X, Y: head.Y + 17}, e.Label, draw.SansBold, ui.SizeBody+1, draw.Left, head.W, c.Theme.Text)
	if sc.Summary() != "" && r.Y < p.window.H { // skip summaries below the window
		old := c.Clip(r)
		c.Paragraph(r, sc.Summary(), draw.Sans, ui.SizeBody, c.Theme.Dim)
		c.Unclip(old)
	}
}

// noMatchRow returns the placeholder for a search with no results.
func noMatchRow(c widget.Surface, width float32) widget.Row {
	const hint = "No scenario matches. Try fewer words, or one word such as “vote”, “partition” or “snapshot”."
	return widget.Row{Height: c.ParagraphHeight(width, hint, draw.Sans, ui.SizeBody), Draw: func(r draw.Rect) {
		c.Add(ui.Node{ID: "library/none", Role: ui.RoleStatus, Label: hint, Rect: r})
		c.Paragraph(r, hint, draw.Sans, ui.SizeBody, c.Theme.Dim)
	}}
}

// answerRows returns a row for each question and answer, referring to the related tile if there is one.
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
