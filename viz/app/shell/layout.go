package shell

import (
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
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
	c.Hover = s.under
	c.Focus = s.focus
	c.Pressed = s.pressed
	c.FocusVisible = s.visible
	c.ReducedMotion = s.calm()
	c.Tick = s.tick
	c.Begin(s.list, &s.tree)

	f := scene.Frame{View: s.view, List: s.list, Tree: &s.tree, Scratch: &s.scratch, Options: scene.Options{
		Theme: c.Theme, Selected: s.selected, Hover: s.hover, HoverID: s.under, Whole: s.guide.Pauses(), Asking: s.player.AtQuestion(),
	}}
	c.Touch = narrow(s.size) || s.touch
	f.Options.Narrow = narrow(s.size)
	f.Options.Touch = c.Touch
	f.Options.Key = s.ownKey()
	f.Options.Acted = s.lastActionTime()
	f.Options.Still = !s.selectionOpensDetails()
	f.Options.Causes = s.story.Causes(s.view)
	f.Options.Hidden = s.hiddenParts()
	f.Options.Cue = s.cue()
	s.phone = f.Options.Narrow
	f.Options.LogsFirst = s.logsFirst()
	if !s.showsOutlook() {
		s.outlook = nil // it must not return when the playhead does
	}
	if s.inTurns() {
		*a = areas{whole: draw.Rect{W: s.size.X, H: s.size.Y}, narrow: s.phone, scale: stageScale(s.size, s.presenting)}
	} else {
		s.fillHeadline()
		f.Options.Subject = s.subject()
		*a = s.divideWindow(&f.Options)
	}
	s.list.Rect(a.whole, 0, c.Theme.Background)
	switch {
	case s.browsing():
	case s.blank:
		c.List.Rect(a.whole, 0, draw.RGB(0))
		c.Add(ui.Node{ID: s.on("present/blank", present{true}), Role: ui.RoleButton, Label: "Show the presentation", Rect: a.whole, Focusable: true})
	case s.inTurns():
		s.drawTurns(&f)
	default:
		s.drawWindow(&f)
	}
	s.drawMenu()
	s.drawDialog()
	if s.saving != "" {
		s.savePicture()
	}
	if s.tree.Find(s.focus) == nil {
		s.focus = ""
	}
	return !same(previous, s.list)
}

// divideWindow returns the areas for the contents of this layout.
func (s *Shell) divideWindow(o *scene.Options) areas {
	n := &needs{
		servers: len(s.view.Servers), view: s.tab, drawer: s.shownDrawer(), presenting: s.presenting, logsFirst: o.LogsFirst, hidden: o.Hidden,
		inspects: s.inspects() || s.player.Recording != nil, timeline: s.timeline.height(s, o), offer: s.offersIntro(),
		headline: func(width float32) float32 { return s.headlineIn.Height(s.surface(), width) },
	}
	if s.outlook != nil {
		n.answer = func(r draw.Rect) (answer, logs draw.Rect) { return s.outlook.Split(s.surface(), r, s.outlookIn()) }
	}
	s.cardParts[0] = s.headlineIn
	a := arrange(s.size, n)
	showsServers := !a.logs.Empty() || s.tab == tabKeys || o.Hidden.Has(script.PartLogs)
	tooLow := isLandscape(s.size) && s.showsStops() // to keep the room of a question free
	if showsServers && !a.stage.Empty() && !tooLow {
		return s.keepServersInPlace(a, n)
	}
	return a
}

// drawWindow draws the sentence, the view and the bars. Free play, lessons, presentations and embeds
// differ only in their bars and in the scale.
func (s *Shell) drawWindow(f frame) {
	a := &s.areas
	if !a.narrow { // Tab follows the order of drawing
		s.drawOffer(a.offer)
	}
	s.cardParts[0].AboveOffer = a.narrow && !a.offer.Empty()
	if s.place(&s.headline, a.headline) {
		s.headline.Draw(s.surface(), a.headline, s.cardParts[0])
	}
	if a.narrow {
		s.drawOffer(a.offer)
	}
	if s.place(&s.cardRest, a.cardRest) {
		s.cardRest.Draw(s.surface(), a.cardRest, s.cardParts[1])
	}
	if s.presenting {
		f.Options.Hover = scene.Thing{} // the ring of a resting pointer looks like a role
	}
	if s.tab < tabSpace {
		f.Options.Type = a.scale
	}
	if s.outlook != nil {
		s.drawOutlook(f)
	} else {
		s.drawView(f, a.stage)
		s.drawLogs(f, a.logs)
	}
	f.Options.Type = 0
	if s.presenting {
		s.drawSlideBar(a.bar)
	} else {
		s.drawDrawer(f)
		s.drawBar(f)
		s.drawTop(f)
		s.drawLines()
	}
	s.drawCard()
	s.ctx.Ring()
	s.drawTooltip()
}

// drawLines draws the lines between the parts of the window.
func (s *Shell) drawLines() {
	a, col := &s.areas, s.ctx.Theme.Line
	belowTop := a.headline
	belowTop.Y = a.top.Y + a.top.H // above the offer
	belowTop.W = a.whole.W         // a divided card has only a part of the width
	for _, r := range [...]draw.Rect{belowTop, a.timeline, a.panel, a.inspector, a.feed, a.bar} {
		if r.Empty() {
			continue
		}
		s.list.Rect(widget.CutTop(&r, 1), 0, col)
		if r.X > 0 {
			s.list.Rect(widget.CutLeft(&r, 1), 0, col)
		}
	}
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
