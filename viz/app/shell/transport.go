package shell

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/playback"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// drawTransport fills r with the controls of time and with Details.
func (s *Shell) drawTransport(f frame, r draw.Rect) {
	c := &s.ctx
	c.Add(ui.Node{ID: "transport", Role: ui.RoleGroup, Label: "Time", Rect: r})
	step := s.commands.IconButton("step", draw.IconStep)
	step.Disabled = s.player.Full()
	c.Button(widget.CutLeft(&r, r.H), s.commands.IconButton("stepback", draw.IconStepBack))
	s.drawPlay(widget.CutLeft(&r, r.H))
	c.Button(widget.CutLeft(&r, r.H), step)
	details, width := s.commands.Button("details", "Details"), float32(88)
	details.Key = ""
	details.Centered = true
	details.Strong = true
	details.Selected = s.shownDrawer() == drawerDetails
	if s.areas.Narrow {
		details.IconOnly = true
		details.Icon = draw.IconChevronUp
		width = r.H
		if details.Selected {
			details.Icon = draw.IconChevronDown
		}
	}
	at := widget.CutRight(&r, width) // a group of its own, because the arrows do not pass the track
	c.Tree.Find("transport").Rect.W -= width
	c.Add(ui.Node{ID: "drawer", Role: ui.RoleGroup, Label: "Details", Rect: at})
	c.Button(at, details)
	if r.W >= 280 {
		b := ui.Button{ID: s.on("speed", speedMenu()), Label: s.settings.Speed.String(), Value: "speed", Kind: ui.Quiet, Icon: draw.IconChevronDown, IconAfter: true}
		c.Button(widget.CutLeft(&r, 98), b)
	}
	if w := c.Width(draw.Sans, ui.SizeBody, "00.00 s") + 10; r.W-w >= ui.TouchLeast {
		at := widget.CutRight(&r, w)
		c.Label(draw.Point{X: at.X + 2, Y: at.Center().Y}, s.on("clock", showDialog{dialogTime}), names.ShortClock(s.view.Now.Duration()), draw.Sans, ui.SizeBody, draw.Left, c.Theme.Dim, false)
	}
	if s.place(&s.timeline, r) { // the track shares the gestures of the lanes
		s.timeline.DrawTrack(f, r)
	}
}

// drawPlay draws the round button that starts and stops time.
func (s *Shell) drawPlay(r draw.Rect) {
	c, b, icon := &s.ctx, s.commands.IconButton("play", draw.NoIcon), draw.IconPlay
	b.Label = "Play"
	b.Disabled = s.player.Full() || s.player.AtQuestion()
	if s.player.Playing || s.player.SeekIsLong() {
		b.Label = "Pause"
		icon = draw.IconPause
	}
	c.Button(r, b)
	fill, ink := c.Theme.Text, c.Theme.Panel
	switch {
	case b.Disabled:
		fill = c.Theme.Down
	case s.awaitsPlay() && !s.cardHasFields():
		fill = c.Theme.Accent
		ink = c.Theme.OnAccent
		c.List.Circle(r.Center(), r.H/2+2, 0, fill, 2) // colour alone is no mark
	}
	c.List.Circle(r.Center(), r.H/2-2, fill, 0, 0)
	icon.Draw(c.List, r.Center(), 16, ink)
}

// menuSpeeds are the speeds in the menu. The keys also reach those in between.
var menuSpeeds = [...]playback.Speed{playback.Auto, playback.Slowest, 3, 5, 7, 9, 12, playback.Fastest}

// speedMenu returns the intent that opens the menu of speeds.
func speedMenu() intent {
	return buttonMenu("speed", "Speed", func(s *Shell) []menuItem {
		items := []menuItem{s.item("slower", ""), s.item("faster", "")}
		for _, v := range menuSpeeds {
			items = append(items, menuItem{Label: v.String(), Intent: setSpeed{v}, Chosen: v == s.settings.Speed})
		}
		return items
	})
}
