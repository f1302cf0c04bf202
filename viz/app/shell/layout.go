package shell

import (
	"raftarium/viz/draw"
	"raftarium/viz/scene"
)

// Layout lays out the model for the window size of the last tick. It reports whether the picture
// has changed.
func (s *Shell) Layout() bool {
	s.dirty = false
	previous := s.list
	if s.list == &s.lists[0] {
		s.list = &s.lists[1]
	} else {
		s.list = &s.lists[0]
	}
	s.list.Reset()
	s.tree.Reset()
	s.placed = s.placed[:0]
	clear(s.bound)
	s.scratch.Begin()
	c, a := &s.ctx, &s.areas
	c.Theme = s.themeNow()
	c.Hover, c.Focus, c.Pressed, c.FocusVisible = s.under, s.focus, s.pressed, s.visible
	c.ReducedMotion = s.calm()
	c.Tick = s.tick
	c.Begin(s.list, &s.tree)

	f := scene.Frame{View: &s.view, List: s.list, Tree: &s.tree, Scratch: &s.scratch, Options: scene.Options{
		Theme: c.Theme, Selected: s.selected, Hover: s.hover, HoverID: s.under, Whole: s.guided(), Asking: s.asking(),
	}}
	c.Touch = narrow(s.size) || s.touch
	f.Options.Narrow, f.Options.Touch, f.Options.Causes = narrow(s.size), c.Touch, s.story.causes(&s.view)
	if !f.Options.Narrow {
		s.drawer = noDrawer
	}
	*a = s.arrange(&f.Options)
	s.widen(a)
	s.list.Rect(a.whole, 0, c.Theme.Background)
	switch {
	case s.browsing():
	case s.presenting:
		s.drawPresentation(&f)
		c.Ring()
	default:
		s.drawWindow(&f)
	}
	s.drawMenu()
	if s.dialog != noDialog {
		s.place(&s.dialogs, &f, a.whole)
	}
	if s.charts.saving != "" {
		s.savePicture()
	}
	if s.tree.Find(s.focus) == nil {
		s.focus = ""
	}
	return !same(previous, s.list)
}

// drawWindow draws the stage with all its panels.
func (s *Shell) drawWindow(f frame) {
	a, c := &s.areas, &s.ctx
	s.drawView(f)
	s.place(&s.logs, f, a.logs)
	s.place(&s.timeline, f, a.timeline)
	s.markWindow()
	s.drawSides(f)
	if a.narrow {
		s.drawTransport(a.transport)
		s.drawBar(a.bar)
	}
	s.drawTop(f)
	s.drawLines()
	c.Ring()
	s.drawToast()
	s.drawTooltip()
}

// drawSides draws the panels beside the stage of a wide window, or the open drawer.
func (s *Shell) drawSides(f frame) {
	a := &s.areas
	var detail panel = &s.inspector
	if s.story.open() {
		detail = &s.story
	}
	switch {
	case !a.narrow || s.drawer != drawerInspect:
		s.place(&s.sidebar, f, a.panel)
	case s.story.open() || s.selected.Kind != scene.Nothing:
		s.place(detail, f, a.panel)
	default:
		s.place(&s.feed, f, a.panel)
	}
	s.place(detail, f, a.inspector)
	s.place(&s.feed, f, a.narration)
	s.place(s.cardNow(), f, a.card)
}

// reach extends the touch target of a node to the height of its bar.
func (s *Shell) reach(id string, bar draw.Rect) {
	if n := s.tree.Find(id); n != nil && s.ctx.Touch {
		n.Rect.Y, n.Rect.H = bar.Y, bar.H
	}
}

// drawLines draws the lines between the parts of the window.
func (s *Shell) drawLines() {
	a, col := &s.areas, s.ctx.Theme.Line
	for _, r := range [...]draw.Rect{a.top, a.strip, a.transport} {
		if !r.Empty() {
			s.list.Rect(draw.Rect{X: r.X, Y: r.Y + r.H - 1, W: r.W, H: 1}, 0, col)
		}
	}
	for _, r := range [...]draw.Rect{a.logs, a.timeline, a.narration, a.bar, a.transport} {
		if !r.Empty() {
			s.list.Rect(draw.Rect{X: r.X, Y: r.Y, W: r.W, H: 1}, 0, col)
		}
	}
	if a.narrow {
		if !a.panel.Empty() {
			s.list.Rect(draw.Rect{X: a.panel.X, Y: a.panel.Y, W: a.panel.W, H: 1}, 0, col)
		}
		return
	}
	s.list.Rect(draw.Rect{X: a.panel.X + a.panel.W - 1, Y: a.panel.Y, W: 1, H: a.panel.H}, 0, col)
	s.list.Rect(draw.Rect{X: a.whole.W - a.side, Y: a.top.Y + a.top.H + a.strip.H, W: 1, H: a.card.H + a.inspector.H + a.narration.H}, 0, col)
}

// same reports whether two lists draw the same picture.
func same(a, b *draw.List) bool {
	if len(a.Cmds) != len(b.Cmds) {
		return false
	}
	for i := range a.Cmds {
		p, q := &a.Cmds[i], &b.Cmds[i]
		if *p != *q {
			return false
		}
		if p.Op == draw.OpLine || p.Op == draw.OpPolygon {
			pp, qq := a.Points(p), b.Points(q)
			for j := range pp {
				if pp[j] != qq[j] {
					return false
				}
			}
		}
	}
	return true
}
