package shell

import (
	"cmp"
	"slices"
	"strconv"

	"raftarium/docs/scenarios"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// pageRow is a row of the library.
type pageRow struct {
	height float32
	draw   func(r draw.Rect)
}

func rowHeights(rows []pageRow) (heights []float32, total float32) {
	for _, row := range rows {
		heights, total = append(heights, row.height), total+row.height
	}
	return heights, total
}

// The sizes of the library, in points.
const (
	tileLeast     = 250 // the minimum width of a scenario's tile
	tileGap       = 14
	tilePad       = 12
	pictureHeight = 104
)

// drawLibrary fills the window with the cards of the lessons and of the other scenarios.
func (s *Shell) drawLibrary() {
	c, r := &s.ctx, s.areas.whole
	c.Add(ui.Node{ID: "dialog", Role: ui.RoleDialog, Label: "Library", Rect: r})
	s.drawLibraryTop(cutTop(&r, 56))
	cutLeft(&r, 16)
	topics, pictures, width := s.library.search(s.field.Text), &s.library.pictures, r.W-20
	var rows []pageRow
	if s.field.Text == "" {
		rows = s.startRows(width)
	}
	for i := range topics {
		rows = append(rows, s.topicRows(i, &topics[i], width)...)
	}
	heights, _ := rowHeights(rows)
	pictures.wanted = nil
	s.scrolledList(r, "scenarios", "Scenarios", heights, func(i int, r draw.Rect) {
		r.W = width
		rows[i].draw(r)
	})
	for _, t := range topics {
		for i := range t.list {
			pictures.view(&t.list[i])
		}
	}
}

// drawLibraryTop draws the search field and the way back.
func (s *Shell) drawLibraryTop(r draw.Rect) {
	c := &s.ctx
	c.List.Rect(r, 0, c.Theme.Panel)
	c.List.Rect(cutBottom(&r, 1), 0, c.Theme.Line)
	r = draw.Rect{X: r.X + 16, Y: r.Center().Y - c.ControlHeight()/2, W: r.W - 28, H: c.ControlHeight()}
	back := ui.Button{ID: "dialog/close", Label: "Back to " + s.name, Icon: draw.IconCross, IconOnly: s.areas.narrow}
	closeAt, title := cutRight(&r, min(c.ButtonWidth(back), r.W/3)), float32(96)
	if s.areas.narrow {
		title = 72
	}
	c.Text(draw.Point{X: cutLeft(&r, title).X, Y: r.Center().Y}, "Library", draw.SansBold, ui.SizeTitle+1, draw.Left, 0, c.Theme.Text)
	quiz := ui.Button{ID: s.on("library/practice", nextQuestion{}), Label: "Practice", Value: "exam questions about logs and histories"}
	cutRight(&r, between)
	quizAt := cutRight(&r, c.ButtonWidth(quiz))
	r.W = min(r.W-8, 420)
	const label = "Search scenarios"
	if s.dialog == dialogSearch {
		c.Focus = cmp.Or(s.focus, fieldID)
		c.TextField(r, ui.TextField{ID: fieldID, Label: label, Text: s.field.Text, Caret: s.field.caret(), Placeholder: label, Error: s.field.Error})
	} else { // a field would open the keyboard of a phone at once
		b := ui.Button{ID: s.on("library/search", showDialog{dialogSearch}), Label: label}
		if !c.Touch {
			b.Key = "/"
		}
		c.Button(r, b)
	}
	c.Button(quizAt, quiz)
	c.Button(closeAt, back)
}

// headingRow returns the heading of a part of the library.
func (s *Shell) headingRow(id, title string) pageRow {
	return pageRow{44, func(r draw.Rect) {
		s.ctx.Text(draw.Point{X: r.X, Y: r.Y + 25}, title, draw.SansBold, 15, draw.Left, r.W, s.ctx.Theme.Text)
		s.ctx.Add(ui.Node{ID: "library/heading/" + id, Role: ui.RoleHeading, Label: title, Rect: r})
	}}
}

// startRows returns the buttons that continue the course, start a run, or return to an earlier one.
func (s *Shell) startRows(width float32) []pageRow {
	c, rows := &s.ctx, []pageRow{{12, func(draw.Rect) {}}}
	var list []ui.Button
	if due := s.dueLesson(); due != nil {
		n := strconv.Itoa(s.lessonNumber(due.Name))
		list = append(list, ui.Button{ID: s.on("library/continue", openListed{due, savedStep}), Label: "Start lesson " + n, Kind: ui.Primary})
		if mark := s.course.Lessons[due.Name]; mark.Step > 1 {
			list[0].Label = "Continue lesson " + n + " at step " + strconv.Itoa(mark.Step)
		}
	}
	list = append(list, ui.Button{ID: s.on("library/free", closing{startFreePlay{}}), Label: freePlay}, ui.Button{ID: s.on("library/file", closing{chooseFile{}}), Label: "Open a file"})
	for i, run := range s.shelf {
		list = append(list, ui.Button{ID: s.on("earlier/"+strconv.Itoa(i), closing{run}), Label: cmp.Or(run.Name, freePlay) + " at " + clockText(run.At), Value: run.about, Kind: ui.Link})
	}
	for len(list) > 0 {
		n, used := 1, c.ButtonWidth(list[0])
		for ; n < len(list) && used+between+c.ButtonWidth(list[n]) <= width; n++ {
			used += between + c.ButtonWidth(list[n])
		}
		line := list[:n]
		list, rows = list[n:], append(rows, pageRow{c.ControlHeight() + between, func(r draw.Rect) {
			r.H -= between
			for _, b := range line {
				c.Button(cutLeft(&r, c.ButtonWidth(b)), b)
				cutLeft(&r, between)
			}
		}})
	}
	return rows
}

// topicRows returns the heading of a topic and the rows of its tiles.
func (s *Shell) topicRows(number int, t *topic, width float32) []pageRow {
	const mostSummary = 72
	columns := max(int((width+tileGap)/(tileLeast+tileGap)), 1)
	w := (width+tileGap)/float32(columns) - tileGap
	rows := []pageRow{s.headingRow(strconv.Itoa(number), t.title)}
	for list := range slices.Chunk(t.list, columns) {
		summary := float32(0)
		for i := range list {
			summary = max(summary, s.ctx.ParagraphHeight(w-2*tilePad, list[i].Summary(), draw.Sans, ui.SizeBody))
		}
		rows = append(rows, pageRow{pictureHeight + 42 + min(summary, mostSummary) + tileGap, func(r draw.Rect) {
			for i := range list {
				s.drawTile(draw.Rect{X: r.X + float32(i)*(w+tileGap), Y: r.Y, W: w, H: r.H - tileGap}, &list[i])
			}
		}})
	}
	return rows
}

// drawTile draws the picture, the title and the description of a scenario.
func (s *Shell) drawTile(r draw.Rect, sc *scenarios.Scenario) {
	c := &s.ctx
	b := ui.Button{
		ID: s.on("scenario/"+sc.Name, openListed{Scenario: sc}), Label: sc.Heading(), Value: sc.Summary(),
		IconOnly: true, Selected: s.origin.listed && s.origin.file.Name == sc.Name,
	}
	state, mark := "", s.course.Lessons[sc.Name]
	if n := s.lessonNumber(sc.Name); n > 0 {
		if mark.Done {
			state = "done"
		} else if mark.Step > 0 {
			state = "step " + strconv.Itoa(mark.Step) + " of " + strconv.Itoa(mark.Steps)
		}
		b.ID, b.Label, b.Value = s.on("course/"+sc.Name, openListed{sc, savedStep}), strconv.Itoa(n)+". "+b.Label, cmp.Or(state, b.Value)
	}
	c.Button(r, b)
	picture := cutTop(&r, pictureHeight).Inset(2)
	c.List.Rect(picture, 5, c.Theme.Background)
	if v := s.library.pictures.view(sc); v != nil {
		scene.Thumbnail(c.List, c.Theme, v, picture)
	}
	r.X, r.W = r.X+tilePad, r.W-2*tilePad
	head := cutTop(&r, 31)
	if state != "" {
		at := cutRight(&head, c.Width(draw.Sans, ui.SizeSmall, state)+between)
		c.Text(draw.Point{X: at.X + at.W, Y: at.Y + 17}, state, draw.Sans, ui.SizeSmall, draw.Right, 0, c.Theme.OK)
	}
	c.Text(draw.Point{X: head.X, Y: head.Y + 17}, b.Label, draw.SansBold, ui.SizeBody+1, draw.Left, head.W, c.Theme.Text)
	if sc.Summary() != "" && r.Y < s.size.Y {
		old := c.Clip(r)
		c.Paragraph(r, sc.Summary(), draw.Sans, ui.SizeBody, c.Theme.Dim)
		c.Unclip(old)
	}
}
