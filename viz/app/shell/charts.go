package shell

import (
	"math"

	"raftarium/netsim"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// charts is the state of the views of a whole run. They compute their data during the layout, which
// knows their size, and request further layouts until it is complete.
type charts struct {
	space     spacePanel
	histories historiesPanel
	written   writtenPanel
	pair      pairPanel

	// window is the range of time that space-time and histories share. If it is zero, the view picks one.
	window   scene.Window
	chosen   bool        // the user has moved the window, so it stays when the view changes
	linked   bool        // it comes from a link, so it stays when a violation is shown
	followed netsim.Time // the playhead in the last layout
	shown    tab         // the view of the last tick
	top      float32     // the scroll position of the lanes

	plot    scene.Plot // of the last layout
	pointed story.Subject
	pinched [2]draw.Point // the fingers in the last tick, or zero
	saving  string        // the extension of a requested picture
}

// plotNode is the node of a plot. The place of the pointer selects the element.
const plotNode = "plot"

// chartEvents is the number of events that a view replays in a frame in which it moves. It replays
// four times as many at rest.
const chartEvents = 512

// timed reports whether the view has a time axis.
func (m *model) timed() bool { return m.tab == tabSpace || m.tab == tabHistories && !m.showsWritten() }

// chartBudget returns the number of events that the view may replay in this frame.
func (m *model) chartBudget() int {
	if moves := m.timed() && m.charts.window != m.charts.plot.Window; moves || m.seek != nil || m.timeline.held || m.playing {
		return chartEvents
	}
	return 4 * chartEvents
}

// updateCharts handles the input of a tick that no node receives: a pinch, and the pointer over a plot.
func (s *Shell) updateCharts(fingers []ui.Finger) {
	c := &s.charts
	if c.shown != s.tab {
		if c.shown, c.top, c.plot = s.tab, 0, (scene.Plot{}); !c.chosen {
			c.window = scene.Window{}
		}
		c.space.enter(&s.model)
		s.dirty = true
	}
	var pointed story.Subject
	if s.under == plotNode && !s.touch && s.gesture.move == nil {
		pointed = s.pick()
	}
	if pointed != c.pointed {
		c.pointed, s.dirty = pointed, true
	}
	old := c.pinched
	if c.pinched = [2]draw.Point{}; len(fingers) != 2 || !s.timed() || s.dialog != noDialog || !s.areas.stage.Contains(fingers[0].At) {
		return
	}
	now := [2]draw.Point{fingers[0].At, fingers[1].At}
	if c.pinched = now; old != [2]draw.Point{} && old != now {
		const least = 20 // the distance of closer fingers is mostly noise
		from, to := (old[0].X+old[1].X)/2, (now[0].X+now[1].X)/2
		factor := max(distance(old[0], old[1]), least) / max(distance(now[0], now[1]), least)
		s.Apply(setWindow(c.window.Scaled(float64(factor), c.plot.TimeAt(from)).Moved(c.share(from - to))))
	}
}

// share converts a distance in points to a share of the window.
func (c *charts) share(by float32) float64 { return float64(by / max(c.plot.Area.W, 1)) }

// pick returns the story of the element at the pointer.
func (s *Shell) pick() story.Subject {
	if s.touch {
		return s.charts.plot.Pick(s.ctx.Pointer, ui.TouchLeast/2)
	}
	return s.charts.plot.Pick(s.ctx.Pointer, 9)
}

// pointedAt returns the element under the pointer, or else the one with the keyboard's focus.
func (s *Shell) pointedAt() story.Subject {
	for i := 0; s.focus != "" && s.charts.pointed == (story.Subject{}) && i < len(s.charts.plot.Targets); i++ {
		if t := &s.charts.plot.Targets[i]; t.ID == s.focus {
			return t.About
		}
	}
	return s.charts.pointed
}

// plotPress opens the story of the element at the pointer. A press beside all elements closes it.
type plotPress struct{ s *Shell }

func (i plotPress) apply(m *model) {
	about := i.s.pick()
	if entry := m.charts.space.in.Events.Stored(about.Event); entry != nil {
		about = story.Subject{Index: entry.Index, Term: entry.Term}
	}
	showStory{about}.apply(m)
}

// bindPlot gives the elements of a plot with a time axis their intents.
func (s *Shell) bindPlot() {
	p := &s.charts.plot
	for i := range p.Targets {
		if t := &p.Targets[i]; t.ID != "" {
			s.on(t.ID, showStory{t.About})
		}
	}
	if !p.Area.Empty() {
		s.ctx.Add(ui.Node{ID: s.on(plotNode, plotPress{s}), Role: ui.RoleImage, Label: "Range of time", Rect: p.Area,
			Value: clockText(p.From.Duration()) + " to " + clockText(p.To.Duration())})
	}
}

// keepPlayhead moves the window if the playhead has left it.
func (m *model) keepPlayhead() {
	c, now := &m.charts, m.view.Now
	if now == c.followed || m.seek != nil && !m.timeline.held || m.seek != nil && m.seek.ticks > 1 {
		return
	}
	const lead = 0.8 // the place of a moving playhead
	switch at := float64(now-c.window.From) / float64(max(c.window.Length(), 1)); {
	case m.playing && !c.window.Contains(c.followed) && c.chosen: // the user looks elsewhere
	case m.playing && at > lead && !c.window.Contains(m.travel.End().At+c.window.Length()/5):
		c.window = c.window.Moved(at - lead)
	case at < 0 || at > 1:
		c.window = c.window.Moved(at - 0.5).Within(m.travel.End().At)
	}
	c.followed = now
}

// setWindow shows a range of time.
type setWindow scene.Window

func (i setWindow) apply(m *model) {
	m.charts.window, m.charts.chosen, m.charts.linked = scene.Window(i).Within(m.travel.End().At), true, false
}

// onWindow returns a function that makes the intent for a change of the window.
func onWindow(change func(m *model, w scene.Window) scene.Window) func(*model) intent {
	return func(m *model) intent {
		if !m.timed() {
			return Say{"Open Space-time or Histories first."}
		}
		return setWindow(change(m, m.charts.window))
	}
}

// zoom scales the window around the playhead or, if that is not in view, around its middle.
func zoom(factor float64) func(*model) intent {
	return onWindow(func(m *model, w scene.Window) scene.Window {
		if w.Contains(m.view.Now) {
			return w.Scaled(factor, m.view.Now)
		}
		return w.Scaled(factor, w.From+w.Length()/2)
	})
}

func pan(share float64) func(*model) intent {
	return onWindow(func(_ *model, w scene.Window) scene.Window { return w.Moved(share) })
}

func wholeRun(m *model, _ scene.Window) scene.Window {
	end := m.travel.End().At
	return scene.Window{To: end + end/32}
}

// timeAxis gives a panel with a time axis its gestures.
type timeAxis struct{}

// wheelOctave is the distance of the wheel, in points, that doubles the window.
const wheelOctave = 160

// wheel zooms at the pointer. It moves the window with Shift or sideways, and the lanes over their
// names.
func (timeAxis) wheel(s *Shell, in *ui.Input) {
	switch c := &s.charts; {
	case c.plot.Area.Empty():
	case in.Pointer.X < c.plot.Area.X:
		c.top += in.Wheel.Y
	case in.Wheel.Y == 0 || s.shift:
		s.Apply(setWindow(c.window.Moved(c.share(in.Wheel.X + in.Wheel.Y))))
	default:
		s.Apply(setWindow(c.window.Scaled(math.Exp2(float64(in.Wheel.Y)/wheelOctave), c.plot.TimeAt(in.Pointer.X))))
	}
}

// grab moves the window and the lanes with the pointer. On the axis, it moves the playhead.
func (timeAxis) grab(s *Shell, in *ui.Input, n *ui.Node) gesture {
	c, last := &s.charts, in.Start
	a := c.plot.Area
	switch {
	case isControl(n) || a.Empty():
		return gesture{}
	case (draw.Rect{X: a.X, Y: a.Y - 26, W: a.W, H: 26}).Contains(last):
		last.X = -1
		return gesture{holds: true, move: func(in *ui.Input) {
			if in.Pointer.X != last.X {
				last = in.Pointer
				s.scrub(min(max(c.plot.TimeAt(last.X), c.window.From), c.window.To))
			}
		}}
	}
	return gesture{move: func(in *ui.Input) {
		s.Apply(setWindow(c.window.Moved(c.share(last.X - in.Pointer.X))))
		c.top, last = c.top+last.Y-in.Pointer.Y, in.Pointer
	}}
}

// chartFrame returns the frame for a view of a whole run, and takes the room of its tools from r. A
// presentation has large text and no tools.
func (s *Shell) chartFrame(f frame, r *draw.Rect) (own scene.Frame, tools draw.Rect) {
	own = *f
	own.Options.Type = 1
	if s.presenting {
		own.Options.Type = max(scene.HallType*min(s.size.X/1280, s.size.Y/720), 1)
	} else if r.H > 5*s.ctx.ControlHeight() {
		tools = cutBottom(r, s.ctx.ControlHeight()+4).Inset(2)
	}
	return own, tools
}

// drawTools draws the buttons of a view at the left of r, and those for its window at the right. It
// returns the room between them.
func (s *Shell) drawTools(r draw.Rect, own ...ui.Button) draw.Rect {
	c := &s.ctx
	if r.Empty() {
		return r
	}
	c.Add(ui.Node{ID: "tools", Role: ui.RoleGroup, Label: "Tools of the view", Rect: r})
	whole := ui.Button{ID: command("whole").node, Label: "Whole run", Kind: ui.Quiet}
	for _, b := range [...]ui.Button{whole, s.iconButton("zoomin", draw.IconPlus), s.iconButton("zoomout", draw.IconMinus)} {
		if s.timed() {
			c.Button(cutRight(&r, c.ButtonWidth(b)), b)
		}
	}
	for _, b := range own {
		c.Button(cutLeft(&r, c.ButtonWidth(b)), b)
	}
	cutLeft(&r, 10)
	return r
}

// drawHint writes a text at the left of r if it has room, after a sample of a colour unless that is 0.
func (s *Shell) drawHint(r *draw.Rect, sample draw.Color, text string) {
	const size = ui.SizeSmall
	c, y := &s.ctx, r.Center().Y
	if w := c.Width(draw.Sans, size, text) + 16; w+8 <= r.W {
		if sample != 0 {
			c.List.Rect(draw.Rect{X: cutLeft(r, 20).X, Y: y - 6, W: 15, H: 12}, 3, sample)
		}
		c.Text(draw.Point{X: cutLeft(r, w).X, Y: y}, text, draw.Sans, size, draw.Left, 0, c.Theme.Dim)
	}
}

// drawGestures names the gestures of a plot.
func (s *Shell) drawGestures(r draw.Rect) {
	if s.ctx.Touch {
		s.drawHint(&r, 0, "pinch, drag or tap")
		return
	}
	s.drawHint(&r, 0, "wheel zooms · drag moves · click opens a story")
}

// chooser returns a button that opens a menu. The menu has the choices around the present one.
func (s *Shell) chooser(id, title, label string, n, chosen int, item func(i int) (string, intent)) ui.Button {
	const most = 11
	list := func(*Shell) (items []menuItem) {
		for i := max(min(chosen-most/2, n-most), 0); i < n && len(items) < most; i++ {
			label, choose := item(i)
			items = append(items, menuItem{Label: label, Intent: choose, Chosen: i == chosen})
		}
		return items
	}
	s.on(id, showMenu{menu{Centered: true, title: title, button: id, list: list}})
	return ui.Button{ID: id, Label: label, Kind: ui.Link, Icon: draw.IconChevronDown, IconAfter: true}
}

// markWindow frames the window of the view on the timeline.
func (s *Shell) markWindow() {
	if scale, p := &s.timeline.scale, &s.charts.plot; s.timed() && !s.areas.timeline.Empty() && !p.Area.Empty() {
		from, to := scale.X(min(p.From, scale.End)), scale.X(min(p.To, scale.End))
		s.list.Box(draw.Rect{X: from - 2, Y: scale.Strip.Y - 2, W: to - from + 4, H: scale.Strip.H + 4}, 3, 0, s.ctx.Theme.Accent, 1.5)
	}
}
