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
	courseWidth   = 272
	tileLeast     = 250 // the minimum width of a scenario's tile
	tileGap       = 14
	tilePad       = 12
	pictureHeight = 104
)

// drawLibrary fills the window with the course, the user's runs and the scenarios.
func (s *Shell) drawLibrary() {
	c, r := &s.ctx, s.areas.whole
	c.Add(ui.Node{ID: "dialog", Role: ui.RoleDialog, Label: "Library", Rect: r})
	s.drawLibraryTop(cutTop(&r, 56))
	rows := slices.Concat(s.courseRows(), s.runRows())
	if _, total := rowHeights(rows); !s.areas.narrow && total < r.H-16 {
		side := cutLeft(&r, courseWidth)
		c.List.Rect(side, 0, c.Theme.Panel)
		c.List.Rect(cutRight(&side, 1), 0, c.Theme.Line)
		side = draw.Rect{X: side.X + 16, Y: side.Y, W: side.W - 32, H: side.H}
		for _, row := range rows {
			row.draw(cutTop(&side, row.height))
		}
		rows = nil
		cutLeft(&r, 12)
	} else if s.field.Text != "" {
		rows = nil
	}
	cutLeft(&r, 12)
	topics, pictures, width := s.library.search(s.field.Text), &s.library.pictures, r.W-16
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
	closeAt, title := cutRight(&r, min(c.ButtonWidth(back), r.W/3)), float32(courseWidth+8)
	if s.areas.narrow {
		title = 72
	}
	c.Text(draw.Point{X: cutLeft(&r, title).X, Y: r.Center().Y}, "Library", draw.SansBold, ui.SizeTitle+1, draw.Left, 0, c.Theme.Text)
	quiz := ui.Button{ID: s.on("library/practice", nextQuestion{}), Label: "Practice", Value: "exam questions about logs"}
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

// courseRows returns the button that continues the course, and the list of lessons.
func (s *Shell) courseRows() []pageRow {
	c := &s.ctx
	if len(s.library.lessons) == 0 {
		return nil
	}
	rows, due := []pageRow{s.headingRow("course", "The course")}, s.dueLesson()
	if due != nil {
		n := strconv.Itoa(s.lessonNumber(due.Name))
		b := ui.Button{ID: s.on("library/continue", openListed{due, savedStep}), Label: "Start lesson " + n, Kind: ui.Primary, Centered: true}
		if mark := s.course.Lessons[due.Name]; mark.Step > 1 {
			b.Label = "Continue lesson " + n + " at step " + strconv.Itoa(mark.Step)
		}
		rows = append(rows, pageRow{c.ControlHeight() + 10, func(r draw.Rect) { c.Button(cutTop(&r, c.ControlHeight()), b) }})
	}
	for i := range s.library.lessons {
		rows = append(rows, pageRow{c.ControlHeight(), func(r draw.Rect) { s.drawLessonRow(r, i) }})
	}
	return rows
}

func (s *Shell) drawLessonRow(r draw.Rect, i int) {
	c, l := &s.ctx, &s.library.lessons[i]
	mark, dot := s.course.Lessons[l.Name], draw.Point{X: r.X + 12, Y: r.Center().Y}
	b := ui.Button{ID: s.on("course/"+l.Name, openListed{l, savedStep}), Label: strconv.Itoa(i+1) + ". " + l.Heading(), Kind: ui.Quiet, IconOnly: true}
	if mark.Done {
		b.Value = "done"
	} else if mark.Step > 0 {
		b.Value = "step " + strconv.Itoa(mark.Step) + " of " + strconv.Itoa(mark.Steps)
	}
	c.Button(r, b)
	c.Text(draw.Point{X: r.X + 30, Y: dot.Y}, b.Label, draw.Sans, ui.SizeBody+1, draw.Left, r.W-34, c.Theme.Text)
	if mark.Done {
		draw.IconCheck.Draw(c.List, dot, 14, c.Theme.OK)
		return
	}
	c.List.Circle(dot, 5.5, 0, c.Theme.Dim, 1)
	if mark.Step > 0 && mark.Step <= mark.Steps {
		c.List.Arc(dot, 5.5, 0, float32(mark.Step)/float32(mark.Steps+1), c.Theme.Accent, 3)
	}
}

// runRows returns the user's earlier runs, and the ways to a new one.
func (s *Shell) runRows() []pageRow {
	c, rows := &s.ctx, []pageRow{s.headingRow("runs", "Your runs")}
	for i, run := range s.shelf {
		b := ui.Button{ID: s.on("earlier/"+strconv.Itoa(i), closing{run}), Label: cmp.Or(run.Name, freePlay) + " at " + clockText(run.At), Value: run.about, Kind: ui.Quiet}
		rows = append(rows, pageRow{c.ControlHeight() + 2, func(r draw.Rect) { c.Button(cutTop(&r, c.ControlHeight()), b) }})
	}
	return append(rows, pageRow{c.ControlHeight(), func(r draw.Rect) {
		w := r.W/2 - 4
		c.Button(cutLeft(&r, w), ui.Button{ID: s.on("library/free", closing{startFreePlay{}}), Label: freePlay, Centered: true})
		c.Button(cutRight(&r, w), ui.Button{ID: s.on("library/file", closing{chooseFile{}}), Label: "Open a file", Centered: true})
	}})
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
	c.Button(r, ui.Button{
		ID: s.on("scenario/"+sc.Name, openListed{Scenario: sc}), Label: sc.Heading(), Value: sc.Summary(),
		IconOnly: true, Selected: s.origin.listed && s.origin.file.Name == sc.Name,
	})
	picture := cutTop(&r, pictureHeight).Inset(2)
	c.List.Rect(picture, 5, c.Theme.Background)
	if v := s.library.pictures.view(sc); v != nil {
		scene.Thumbnail(c.List, c.Theme, v, picture)
	}
	r.X, r.W = r.X+tilePad, r.W-2*tilePad
	c.Text(draw.Point{X: r.X, Y: cutTop(&r, 31).Y + 17}, sc.Heading(), draw.SansBold, ui.SizeBody+1, draw.Left, r.W, c.Theme.Text)
	if sc.Summary() != "" && r.Y < s.size.Y {
		old := c.Clip(r)
		c.Paragraph(r, sc.Summary(), draw.Sans, ui.SizeBody, c.Theme.Dim)
		c.Unclip(old)
	}
}
