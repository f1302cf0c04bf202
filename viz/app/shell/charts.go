package shell

import (
	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/panel/charts"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// This file connects the charts with the shell. They are the views that show a whole run, and not one instant:
// Space-time, Histories and Two futures. In this file, a "window" is the range of virtual time that a chart shows.

// chart returns the chart of the open tab, or charts.None.
func (m *model) chart() charts.View { return views[m.screen.Tab()].chart }

// hasTimeAxis reports whether the view has a time axis.
func (m *model) hasTimeAxis() bool { return m.charts.HasTimeAxis(m.chart()) }

// drawChart draws a view of the whole run. If the chart is still incomplete, it requests another layout.
func (s *Shell) drawChart(f frame, r draw.Rect) {
	if s.place(s.model.charts.Receiver(s.model.chart()), r) && s.model.charts.Draw(s.surface(), f, r, s.chartsIn()) {
		s.dirty = true
	}
}

// chartsIn returns the input of the charts for this layout.
func (s *Shell) chartsIn() charts.In {
	m := &s.model
	p, filter := m.player, m.eventLog.Filter()
	whole := ui.Button{ID: command("whole").node, Label: "Whole run", Kind: ui.Quiet}
	in := charts.In{
		View:         m.chart(),
		Run:          m.travel,
		Playing:      p.Playing,
		Seeking:      p.Seeking(),
		InTransit:    p.InTransit(),
		Dragging:     p.Dragging,
		Holding:      s.gesture.Holds,
		Explained:    m.explanation.About(),
		CausesBudget: p.Budget,
		Filter:       charts.Filter{Label: filter.String(), Passes: filter.PassesEvent, Client: filter.Client()},
		Zoom:         [...]ui.Button{whole, s.commands.IconButton("zoomin", draw.IconPlus), s.commands.IconButton("zoomout", draw.IconMinus)},
		Fade:         m.settings.Speed.Lasting(lostMessageTime),
	}

	if in.View == charts.SpaceTime {
		in.Outline = p.Timeline(m.travel.Current())
		if h, ok := m.travel.Horizon(); ok { // an open question hides the events after it
			in.Outline = in.Outline.Until(h.Events, h.At)
		}
		in.Sides = chart.SidesOf(p.World.World)
	}
	if p.Alarm {
		in.Alarm = p.AlarmIndex + 1 // violations are numbered from 1
	}
	if m.guide.Questions.HasOpen() {
		in.FuturesHiddenReason = futuresHidden
	}
	if m.presenting {
		const slideWidth, slideHeight = 1280, 720 // the size at which the scale of the text is scene.HallType
		in.PresentationScale = max(scene.HallType*min(s.size.X/slideWidth, s.size.Y/slideHeight), 1)
	}
	return in
}

// updateCharts tells the charts about a new tab, and about the pointer over a plot.
func (s *Shell) updateCharts() {
	m := &s.model
	if m.enteredTab != m.screen.Tab() {
		m.enteredTab = m.screen.Tab()
		m.charts.Enter(len(m.view.Verdict.Violations) > 0)
		s.dirty = true
	}
	if m.charts.Hover(s.hoveredNode == charts.PlotID && s.gesture.Move == nil) {
		s.dirty = true
	}
}

// pinch passes the fingers on a plot to the charts. No node receives a pinch.
func (s *Shell) pinch(fingers []ui.Finger) {
	onStage := len(fingers) > 0 && s.model.screen.Dialog() == onscreen.NoDialog && s.areas.Stage.Contains(fingers[0].At)
	if !onStage || !s.model.hasTimeAxis() {
		fingers = nil
	}
	s.applyUnlessNil(s.model.charts.Pinch(fingers))
}

// onWindow returns a function that makes the intent for a change of the window.
func onWindow(change func(m *model, w scene.Window) scene.Window) func(*model) intent {
	return func(m *model) intent {
		if !m.hasTimeAxis() {
			return widget.Say{Text: "Open Space-time or Histories first."}
		}
		return charts.SetWindow(change(m, m.charts.Window()))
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

// pan moves the window by a share of its length. A negative share moves it to earlier times.
func pan(share float64) func(*model) intent {
	return onWindow(func(_ *model, w scene.Window) scene.Window { return w.Moved(share) })
}

// wholeRun returns the window from the start of the run to its end, with a small margin after the end.
func wholeRun(m *model, _ scene.Window) scene.Window {
	end := m.travel.End().At
	return scene.Window{To: end + end/32}
}

// showCauses opens the explanation of a violation, and a chart that emphasizes its causes.
type showCauses struct {
	violation int // from 1
	in        onscreen.Tab
}

func (i showCauses) apply(m *model) {
	m.showExplanation(story.Subject{Violation: i.violation})
	showTab{i.in}.apply(m)
	m.charts.FrameViolation()
}

// hideCauses ends the emphasis on the causes of a violation. It also dismisses the violation and closes its
// explanation.
func (m *model) hideCauses() {
	m.player.Alarm = false
	if m.explanation.About().Violation != 0 {
		m.explanation.Close()
	}
	m.charts.HideCauses()
}
