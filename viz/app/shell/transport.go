package shell

import (
	"strconv"
	"time"

	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// drawTransport fills r with the controls of time and with Details.
func (s *Shell) drawTransport(f frame, r draw.Rect) {
	c := &s.ctx
	c.Add(ui.Node{ID: "transport", Role: ui.RoleGroup, Label: "Time", Rect: r})
	step := s.iconButton("step", draw.IconStep)
	step.Disabled = s.full()
	c.Button(cutLeft(&r, r.H), s.iconButton("stepback", draw.IconStepBack))
	s.drawPlay(cutLeft(&r, r.H))
	c.Button(cutLeft(&r, r.H), step)
	details, width := s.button("details", "Details"), float32(88)
	details.Key, details.Centered, details.Strong, details.Selected = "", true, true, s.shownDrawer() == drawerDetails
	if s.areas.narrow {
		if details.IconOnly, details.Icon, width = true, draw.IconChevronUp, r.H; details.Selected {
			details.Icon = draw.IconChevronDown
		}
	}
	at := cutRight(&r, width) // a group of its own, because the arrows do not pass the track
	c.Tree.Find("transport").Rect.W -= width
	c.Add(ui.Node{ID: "drawer", Role: ui.RoleGroup, Label: "Details", Rect: at})
	c.Button(at, details)
	if r.W >= 280 {
		b := ui.Button{ID: s.on("speed", speedMenu()), Label: s.settings.Speed.String(), Value: "speed", Kind: ui.Quiet, Icon: draw.IconChevronDown, IconAfter: true}
		c.Button(cutLeft(&r, 98), b)
	}
	if w := c.Width(draw.Sans, ui.SizeBody, "00.00 s") + 10; r.W-w >= ui.TouchLeast {
		at := cutRight(&r, w)
		c.Label(draw.Point{X: at.X + 2, Y: at.Center().Y}, s.on("clock", showDialog{dialogTime}), shortClock(s.view.Now.Duration()), draw.Sans, ui.SizeBody, draw.Left, c.Theme.Dim, false)
	}
	s.place(trackPanel{&s.timeline}, f, r)
}

// drawPlay draws the round button that starts and stops time.
func (s *Shell) drawPlay(r draw.Rect) {
	c, b, icon := &s.ctx, s.iconButton("play", draw.NoIcon), draw.IconPlay
	if b.Label, b.Disabled = "Play", s.full() || s.asking(); s.playing || s.longJump() {
		b.Label, icon = "Pause", draw.IconPause
	}
	c.Button(r, b)
	fill := c.Theme.Text
	if b.Disabled {
		fill = c.Theme.Down
	}
	c.List.Circle(r.Center(), r.H/2-2, fill, 0, 0)
	icon.Draw(c.List, r.Center(), 16, c.Theme.Panel)
}

// shortClock formats a time in at most seven characters: "0.51 s", "12:30", "3:02 h".
func shortClock(d time.Duration) string {
	sixty := func(n time.Duration) string {
		return string(appendPadded(append(strconv.AppendInt(nil, int64(n/60), 10), ':'), int64(n%60), 2))
	}
	switch {
	case d < time.Minute:
		return strconv.FormatFloat(d.Truncate(10*time.Millisecond).Seconds(), 'f', 2, 64) + " s"
	case d < time.Hour:
		return sixty(d / time.Second)
	case d < 100*time.Hour:
		return sixty(d/time.Minute) + " h"
	}
	return strconv.Itoa(int(d/time.Hour)) + " h"
}

// menuSpeeds are the speeds in the menu. The keys also reach those in between.
var menuSpeeds = [...]speed{auto, slowest, 3, 5, 7, 9, 12, fastest}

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
