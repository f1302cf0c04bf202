package shell

import (
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// The widths of the time controls in a wide window, in points.
const (
	stepWidth      = 34
	playWidth      = 88
	speedWidth     = 72
	transportWidth = 4*stepWidth + playWidth + speedWidth + 8
)

// drawTimeButtons fills r with the buttons that control time. w is the width of a small one.
func (s *Shell) drawTimeButtons(r draw.Rect, w float32) {
	c := &s.ctx
	small := func(at draw.Rect, id string, icon draw.Icon, disabled bool) {
		b := s.iconButton(id, icon)
		b.Disabled = disabled
		c.Button(at, b)
	}
	at := cutRight(&r, speedWidth)
	c.Button(at, ui.Button{ID: s.on("speed", buttonMenu("speed", "Speed", (*Shell).speedItems)), Label: s.speed().String(), Value: "speed", Kind: ui.Quiet, IconOnly: true})
	c.Text(draw.Point{X: at.X + at.W - 20, Y: at.Y + at.H/2}, s.speed().String(), draw.Sans, ui.SizeBody, draw.Right, 0, c.Theme.Text)
	draw.IconChevronDown.Draw(c.List, draw.Point{X: at.X + at.W - 11, Y: at.Y + at.H/2}, 10, c.Theme.Dim)
	small(cutLeft(&r, w), "previous", draw.IconStart, false)
	small(cutLeft(&r, w), "stepback", draw.IconStepBack, false)
	small(cutRight(&r, w), "next", draw.IconEnd, s.full())
	small(cutRight(&r, w), "step", draw.IconStep, s.full())
	play := ui.Button{ID: command("play").node, Label: "Play", Kind: ui.Primary, Icon: draw.IconPlay, Centered: true, Disabled: s.full()}
	if _, task := s.task(); s.guided() && !task && !s.strayed() { // Next is the obvious step
		play.Kind, play.Disabled = ui.Quiet, play.Disabled || s.asking()
	}
	if s.playing || s.longJump() {
		play.Label, play.Icon = "Pause", draw.IconPause
	}
	r.X, r.W = r.X+4, r.W-8
	play.IconOnly = c.ButtonWidth(play) > r.W
	c.Button(r, play)
}

// menuSpeeds are the speeds in the menu. The keys also reach those in between.
var menuSpeeds = [...]speed{slowest, 3, initialSpeed, 7, 9, 12, fastest}

func (s *Shell) speedItems() []menuItem {
	items := []menuItem{s.item("slower", ""), s.item("faster", "")}
	for _, v := range menuSpeeds {
		items = append(items, menuItem{Label: v.String(), Intent: setSpeed{v}, Chosen: v == s.settings.Speed})
	}
	return items
}

// drawTransport draws the bar with the time controls of a narrow window.
func (s *Shell) drawTransport(r draw.Rect) {
	if r.Empty() {
		return
	}
	s.ctx.Panel(r, "transport", "Time")
	w, h := min(r.W-12, 440), min(ui.TouchLeast, r.H-8)
	s.drawTimeButtons(draw.Rect{X: r.X + (r.W-w)/2, Y: r.Y + (r.H-h)/2, W: w, H: h}, min(ui.TouchLeast, (w-speedWidth-8)/5))
}
