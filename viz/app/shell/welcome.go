package shell

import (
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// SetTour shows or closes the card of a first visit, which leads to the first lesson.
type SetTour struct{ On bool }

func (i SetTour) apply(m *model) {
	m.welcome = i.On && len(m.library.lessons) > 0
	if !i.On && !m.settings.TourDone {
		m.settings.TourDone = true
		m.remember()
	}
}

const welcomeText = "These servers keep one log. The first lesson explains the picture, and lets you break the cluster."

func (s *Shell) welcomeHeight(width float32) float32 {
	return 72 + s.ctx.ParagraphHeight(width-48, welcomeText, draw.Sans, ui.SizeBody) + s.ctx.ControlHeight()
}

func (s *Shell) drawWelcome(r draw.Rect) {
	c, box := &s.ctx, r.Inset(10)
	c.List.Rect(r, 0, c.Theme.Panel)
	c.List.Box(box, 8, c.Theme.Panel.Mix(c.Theme.Accent, 0.1), c.Theme.Accent, 1.25)
	c.Add(ui.Node{ID: "tour", Role: ui.RoleGroup, Label: "First visit", Rect: box})
	in := draw.Rect{X: box.X + 14, Y: box.Y + 10, W: box.W - 28, H: box.H - 20}
	c.Label(draw.Point{X: in.X, Y: cutTop(&in, 24).Y + 10}, "tour/title", "New to Raft?", draw.SansBold, ui.SizeBody, draw.Left, c.Theme.Text, false)
	foot, size := cutBottom(&in, c.ControlHeight()), float32(ui.SizeBody)
	if c.ParagraphHeight(in.W, welcomeText, draw.Sans, size) > in.H { // on the smallest phones
		size = ui.SizeSmall
	}
	in.H = c.Paragraph(in, welcomeText, draw.Sans, size, c.Theme.Text)
	c.Add(ui.Node{ID: "tour/text", Role: ui.RoleText, Label: welcomeText, Rect: in})
	start := ui.Button{ID: s.on("tour/do", openListed{Scenario: &s.library.lessons[0]}), Label: "Start lesson 1", Kind: ui.Primary}
	skip := ui.Button{ID: s.on("tour/skip", SetTour{}), Label: "Not now", Kind: ui.Quiet}
	c.Button(cutLeft(&foot, c.ButtonWidth(start)), start)
	c.Button(cutRight(&foot, c.ButtonWidth(skip)), skip)
}
