package shell

import (
	"slices"
	"strconv"

	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// captionPanel is the card of a scenario with stops: the caption, the choices of a question, and
// the way to the next stop.
type captionPanel struct {
	top float32 // the scroll position
}

func (p *captionPanel) scroll(_ *Shell, by draw.Point) { p.top += by.Y }

// cardType has the margin and the font sizes of the card, in points.
type cardType struct{ pad, text, body, gap float32 }

func (s *Shell) cardType() cardType {
	if narrow(s.size) || !s.guided() || s.size.Y < 700 || s.story.open() {
		return cardType{12, 15, 13, 5}
	}
	return cardType{20, 20, 15, 10}
}

// captionHeight returns the height of the card. Most stops have the same, so that Next stays in
// its place.
func (s *Shell) captionHeight(width float32) float32 {
	k, now := s.cardType(), s.captionNow()
	body := s.captionBody(&now, draw.Rect{W: width - 2*k.pad}, false)
	if narrow(s.size) { // one row has the stops and the buttons
		return max(body, 66) + s.ctx.ControlHeight() + 2*k.pad
	}
	least := float32(80)
	if s.guided() && !s.story.open() {
		least = 13 * k.text
	}
	return max(body, least) + 2*s.ctx.ControlHeight() + 2*k.pad + 2*k.gap + dotsHeight
}

func (p *captionPanel) draw(s *Shell, _ frame, r draw.Rect) {
	c, k, now := &s.ctx, s.cardType(), s.captionNow()
	c.Panel(r, "caption", s.talkTitle())
	in := draw.Rect{X: r.X + k.pad, Y: r.Y + k.pad*0.7, W: r.W - 2*k.pad, H: r.H - 1.4*k.pad}
	foot := cutBottom(&in, c.ControlHeight())
	cutBottom(&in, k.gap)
	leave := ui.Button{ID: s.on("stops/leave", leaveStops{}), Label: "Leave", Value: "keeps the run", Kind: ui.Quiet}
	if s.areas.narrow {
		leave.Icon, leave.IconOnly = draw.IconCross, true
		c.Button(cutLeft(&foot, foot.H), leave)
	} else {
		head := cutTop(&in, c.ControlHeight())
		c.Button(cutRight(&head, c.ButtonWidth(leave)), leave)
		c.Text(draw.Point{X: head.X, Y: head.Center().Y}, s.talkTitle(), draw.Sans, ui.SizeBody, draw.Left, head.W, c.Theme.Dim)
		s.drawDots(cutTop(&in, dotsHeight), now.stop)
		cutTop(&in, k.gap)
	}
	height := s.captionBody(&now, in, false)
	p.top = min(max(p.top, 0), max(height-in.H, 0))
	c.ScrollContent(draw.Rect{X: r.X, Y: in.Y, W: r.W, H: in.H}, height, p.top, func(top float32) {
		s.captionBody(&now, draw.Rect{X: in.X, Y: top, W: in.W}, true)
	})
	for _, b := range s.captionButtons(&now) {
		c.Button(cutRight(&foot, c.ButtonWidth(b)), b)
		cutRight(&foot, 4)
	}
	if s.areas.narrow && foot.W > 50 {
		s.drawDots(foot, now.stop)
	}
}

// captionBody returns the height of the texts and choices at the width of r. With paint, it draws
// them from the top of r.
func (s *Shell) captionBody(now *caption, r draw.Rect, paint bool) float32 {
	c, k, top := &s.ctx, s.cardType(), r.Y
	paragraph := func(id, text string, font draw.Font, size float32, color draw.Color) {
		if text == "" {
			return
		}
		text = s.forDevice(text)
		if r.H = c.ParagraphHeight(r.W, text, font, size); paint {
			c.Paragraph(r, text, font, size, color)
			c.Add(ui.Node{ID: id, Role: ui.RoleText, Label: text, Rect: r})
		}
		r.Y += r.H + k.gap
	}
	paragraph("caption/lead", now.lead, draw.SansBold, k.body, now.tone.color(c.Theme))
	more := func() {
		for i, text := range now.more {
			paragraph("caption/more/"+strconv.Itoa(i+1), text, draw.Sans, k.body, c.Theme.Text)
		}
	}
	if now.asked != noStop { // a reply follows its verdict
		more()
	}
	paragraph("caption/text", now.text, draw.SansBold, k.text, now.ink(c.Theme))
	if now.asked == noStop {
		more()
	}
	w := (r.W+k.gap)/float32(max(len(now.choices), 1)) - k.gap
	long := func(choice script.Choice) bool {
		return c.Width(draw.Sans, k.body, choice.Text) > w-choiceMargin*k.body
	}
	if now.choices != nil && narrow(s.size) && !slices.ContainsFunc(now.choices, long) { // one row leaves the stage more room
		for i := 0; paint && i < len(now.choices); i++ {
			s.drawChoice(draw.Rect{X: r.X + float32(i)*(w+k.gap), Y: r.Y, W: w, H: ui.TouchLeast}, i, now.choices[i], k.body)
		}
		return r.Y + ui.TouchLeast - top
	}
	for i := range now.choices {
		if r.H = s.choiceHeight(r.W, now.choices[i], k.body); paint {
			s.drawChoice(r, i, now.choices[i], k.body)
		}
		r.Y += r.H + k.gap
	}
	return r.Y - k.gap - top
}

// ink returns the colour of the caption's text.
func (c *caption) ink(th *ui.Theme) draw.Color {
	if c.stale {
		return th.Dim
	}
	return th.Text
}

// The room beside the text of a choice, in font sizes: for its number, and in all.
const (
	choiceIndent = 2.2
	choiceMargin = 2.8
)

func (s *Shell) choiceHeight(width float32, choice script.Choice, size float32) float32 {
	return max(s.ctx.ParagraphHeight(width-choiceMargin*size, script.Caption(choice.Text), draw.Sans, size)+0.8*size, ui.TouchLeast)
}

// drawChoice draws the button of a choice, with its number.
func (s *Shell) drawChoice(r draw.Rect, i int, choice script.Choice, size float32) {
	c, number, text := &s.ctx, strconv.Itoa(i+1), script.Caption(choice.Text)
	c.Button(r, ui.Button{ID: s.on("choice/"+number, predict(i)), Label: text, Key: number, IconOnly: true})
	c.Text(draw.Point{X: r.X + size*choiceIndent/2, Y: r.Center().Y}, number, draw.SansBold, size*1.15, draw.Center, 0, c.Theme.Accent)
	w := min(r.W-choiceMargin*size, c.Width(draw.Sans, size, text)+size/2) // right-to-left text stays beside its number
	c.Paragraph(draw.Rect{X: r.X + choiceIndent*size, Y: r.Center().Y - c.ParagraphHeight(w, text, draw.Sans, size)/2, W: w}, text, draw.Sans, size, c.Theme.Text)
}

// captionButtons returns the buttons of the card, from the right.
func (s *Shell) captionButtons(now *caption) []ui.Button {
	next := ui.Button{ID: s.onFor("stops/next", nextStop{}, command("later")), Label: "Next", Kind: ui.Primary, Icon: draw.IconChevronRight, IconAfter: true}
	back := ui.Button{ID: s.onFor("stops/back", previousStop{}, command("earlier")), Label: "Back", Kind: ui.Quiet}
	back.Disabled = now.stop == noStop || now.stop == 0 && s.atStop(0)
	if now.asked != noStop {
		back.Label, back.Disabled = "Look again", false
		s.on(back.ID, toStop(now.asked))
	}
	praise, task := s.task()
	switch {
	case s.talk.bound != noStop:
		next.Label = "Skip"
		return []ui.Button{next, back}
	case s.strayed() && !task:
		return []ui.Button{{ID: next.ID, Label: "Back to the scenario", Kind: ui.Primary}}
	case s.asking():
		next.Disabled = true
	case s.following() != noStop:
	case s.talk.demo != nil:
		next.Label = s.talk.demo.last.Label
	case s.neighbour(1) != nil:
		next.Label = "Next lesson"
	default:
		next.Label = "Library"
		s.on(next.ID, showDialog{dialogLibrary})
	}
	if task && !s.atStop(now.stop) {
		back.Label = "Try again"
		s.on(back.ID, toStop(now.stop))
	}
	if !task || praise != "" {
		return []ui.Button{next, back}
	}
	next.Label, next.Kind, next.Icon = "Skip", ui.Quiet, draw.NoIcon
	if hints := len(s.origin.file.Hints()); hints > 0 {
		return []ui.Button{{ID: s.on("stops/hint", showHint{}), Label: "Hint", Disabled: s.talk.hints >= hints}, next, back}
	}
	return []ui.Button{next, back}
}

const dotsHeight = 14

// drawDots draws a dot for each stop. Without room for them, it writes the number of the stop.
func (s *Shell) drawDots(r draw.Rect, at int) {
	const pitch, radius = 15, 4
	c, n, mid := &s.ctx, len(s.talk.stops), r.Center().Y
	count := strconv.Itoa(at+1) + " of " + strconv.Itoa(n)
	c.Add(ui.Node{ID: "stops/count", Role: ui.RoleText, Label: "Step " + count, Rect: r})
	if float32(n+1)*pitch > r.W || s.areas.narrow {
		c.Text(draw.Point{X: r.X, Y: mid}, count, draw.Sans, ui.SizeSmall+1, draw.Left, r.W, c.Theme.Dim)
		return
	}
	for i := range n {
		switch x := cutLeft(&r, pitch).X; {
		case i < at:
			c.List.Circle(draw.Point{X: x + radius, Y: mid}, radius, c.Theme.OK, 0, 0)
		case i == at:
			c.List.Rect(draw.Rect{X: x, Y: mid - radius, W: cutLeft(&r, pitch).W + 2*radius, H: 2 * radius}, radius, c.Theme.Accent)
		default:
			c.List.Circle(draw.Point{X: x + radius, Y: mid}, radius-0.5, 0, c.Theme.Dim, 1)
		}
	}
}
