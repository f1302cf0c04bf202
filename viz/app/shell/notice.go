package shell

import (
	"strconv"

	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// drawNotice draws the most urgent notice beside the tabs. A toast uses the same place.
func (s *Shell) drawNotice(r draw.Rect) {
	_, task := s.task()
	switch {
	case s.longJump():
		s.drawProgress(r)
	case s.toast != nil:
	case s.guided() && !s.strayed() && len(s.view.Verdict.Violations) == 0:
	case s.travel.Past() && (!s.guided() || s.strayed() && !task):
		s.drawPast(r)
	default:
		s.drawViolation(r)
		s.reach("banner/violation", s.areas.tabs)
	}
}

// longJump reports whether a jump takes long enough to show its progress.
func (m *model) longJump() bool { return m.seek != nil && m.seek.ticks >= longWay && !m.timeline.held }

// drawProgress draws the progress of a jump, and its Cancel button.
func (s *Shell) drawProgress(r draw.Rect) {
	c, done := &s.ctx, min(s.progress(), 1)
	r = cutRight(&r, 340)
	cancel := ui.Button{ID: s.on("seek/cancel", cancelSeek{}), Label: "Cancel"}
	c.Button(cutRight(&r, c.ButtonWidth(cancel)), cancel)
	s.reach(cancel.ID, s.areas.tabs)
	cutRight(&r, 10)
	label := "Computing: " + strconv.Itoa(int(done*100)) + " %"
	c.Text(draw.Point{X: r.X, Y: r.Y + 9}, label, draw.Sans, ui.SizeSmall+1, draw.Left, r.W, c.Theme.Text)
	c.Add(ui.Node{ID: "seek/progress", Role: ui.RoleText, Label: label, Rect: r})
	bar := draw.Rect{X: r.X, Y: r.Y + r.H - 7, W: r.W, H: 4}
	c.List.Rect(bar, 2, c.Theme.Line)
	bar.W *= done
	c.List.Rect(bar, 2, c.Theme.Accent)
}

// drawPast tells the user that an action now starts another future.
func (s *Shell) drawPast(r draw.Rect) {
	if s.recording != nil {
		return
	}
	const title, size = "You are in the past", ui.SizeSmall + 1
	c, text := &s.ctx, "What you do here starts a second future."
	if len(s.travel.Futures()) > 1 {
		text = "What you do here starts another future."
	}
	if c.Width(draw.Sans, size, text)+12 > r.W {
		text = "An action starts a future."
	}
	if c.Width(draw.SansBold, size, title)+12 > r.W {
		c.Text(draw.Point{X: r.X + r.W, Y: r.Center().Y}, "In the past", draw.Sans, size, draw.Right, max(r.W, 1), c.Theme.Text)
		c.Add(ui.Node{ID: "past", Role: ui.RoleText, Label: title, Value: text, Rect: r})
		return
	}
	r = cutRight(&r, c.Width(draw.Sans, size, text)+12)
	c.List.Rect(draw.Rect{X: r.X, Y: r.Y, W: 3, H: r.H}, 1.5, c.Theme.Accent)
	mid := r.Y + r.H/2
	c.Text(draw.Point{X: r.X + 11, Y: mid - 8}, title, draw.SansBold, size, draw.Left, r.W-11, c.Theme.Text)
	c.Text(draw.Point{X: r.X + 11, Y: mid + 8}, text, draw.Sans, size, draw.Left, r.W-11, c.Theme.Dim)
	c.Add(ui.Node{ID: "past", Role: ui.RoleText, Label: title, Value: text, Rect: r})
}
