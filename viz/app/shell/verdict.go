package shell

import (
	"strings"

	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// alarmText returns the texts on the card of a violation: the property, the event, its meaning and
// the next steps for the user.
func (s *Shell) alarmText() (title, text, means, after string) {
	v := s.broken()
	if s.recording != nil {
		if means = scene.Defence(v.Property); s.view.Playback.Contradiction != nil {
			means = "Select an operation in Histories for its tries and entries."
		}
		return "Failed: " + string(v.Property), v.Text, means, "The recording ends here. Go back in time from it."
	}
	return "Violated: " + string(v.Property), v.Text + contradiction("\n", &v.Against), scene.Defence(v.Property), scene.AfterViolation(s.ctx.Touch)
}

// contradiction describes the event that a violation contradicts. The description starts with before. It
// is empty if there is no such event.
func contradiction(before string, a *check.Against) string {
	if a.Event == 0 {
		return ""
	}
	return before + "This contradicts the event at " + clockText(a.At.Duration()) + ": " + a.Text
}

// alarmHeight returns the height of a violation's card at the given width.
func (s *Shell) alarmHeight(width float32) float32 {
	title, text, means, after := s.alarmText()
	w := width - 48
	note := func(text string) float32 { return s.ctx.ParagraphHeight(w, text, draw.Sans, ui.SizeSmall+1) }
	return s.ctx.ParagraphHeight(w-48, title, draw.SansBold, 15) + s.ctx.ParagraphHeight(w, text, draw.Sans, ui.SizeBody) +
		note(means) + note(after) + s.alarmFoot() + 60
}

// alarmFoot returns the height of the buttons on a violation's card.
func (s *Shell) alarmFoot() float32 {
	return s.ctx.ControlHeight() + 8
}

// drawAlarm draws the card of a violation. The card is beside the stage, so that the event stays
// visible.
func (s *Shell) drawAlarm(r draw.Rect) {
	c := &s.ctx
	title, text, means, after := s.alarmText()
	if s.areas.narrow && s.areas.logs.Empty() && s.tab < tabSpace { // the text may refer to the logs
		after = "Tap to close and see the logs."
	}
	c.List.Rect(r, 0, c.Theme.Panel)
	box := draw.Rect{X: r.X + 10, Y: r.Y + 10, W: r.W - 20, H: r.H - 20}
	c.List.Box(box, 8, c.Theme.Panel.Mix(c.Theme.Danger, 0.16), c.Theme.Danger, 1.75)
	c.Add(ui.Node{ID: s.on("violation", hideAlarm{}), Role: ui.RoleStatus, Label: title, Value: text + "\n" + means + " " + after, Rect: box})
	in := draw.Rect{X: box.X + 14, Y: box.Y + 12, W: box.W - 28, H: box.H}
	draw.IconWarning.Draw(c.List, draw.Point{X: in.X + 9, Y: in.Y + 10}, 18, c.Theme.Danger)
	y := in.Y + c.Paragraph(draw.Rect{X: in.X + 28, Y: in.Y, W: in.W - 48}, title, draw.SansBold, 15, c.Theme.Danger) + 6
	// If the room is too small, as on a small phone in landscape orientation, the text is smaller.
	// The meaning is then omitted; the dialog of the verdict contains it.
	foot := box.Y + box.H - 6 - s.alarmFoot()
	size, noteSize := float32(ui.SizeBody), float32(ui.SizeSmall+1)
	note := func(text string) float32 { return c.ParagraphHeight(in.W, text, draw.Sans, noteSize) }
	if y+c.ParagraphHeight(in.W, text, draw.Sans, size)+6+note(means)+note(after) > foot {
		size, noteSize = ui.SizeSmall, ui.SizeSmall
	}
	old := c.Clip(draw.Rect{X: in.X, Y: y, W: in.W, H: foot - note(after) - y})
	y += c.Paragraph(draw.Rect{X: in.X, Y: y, W: in.W}, text, draw.Sans, size, c.Theme.Text) + 6
	c.Unclip(old)
	dim := c.Theme.Text.Mix(c.Theme.Panel, 0.2)
	draw.IconCross.Draw(c.List, draw.Point{X: in.X + in.W - 5, Y: in.Y + 9}, 12, dim)
	if y+note(means)+note(after) <= foot {
		y += c.Paragraph(draw.Rect{X: in.X, Y: y, W: in.W}, means, draw.Sans, noteSize, dim)
	} else {
		y = foot - note(after)
	}
	c.Paragraph(draw.Rect{X: in.X, Y: y, W: in.W}, after, draw.Sans, noteSize, dim)
	row := draw.Rect{X: in.X, Y: box.Y + box.H - 10 - c.ControlHeight(), W: in.W, H: c.ControlHeight()}
	why := ui.Button{ID: s.on("violation/why", showStory{story.Subject{Violation: s.fired + 1}}), Label: "Show the causes", Kind: ui.Primary}
	if s.lesson != nil {
		b := s.lessonSwitch("lesson/switch")
		c.Button(cutLeft(&row, c.ButtonWidth(b)), b)
		why.Label, why.Kind = "Causes", ui.Link
	}
	if s.seen > 0 {
		c.Button(cutLeft(&row, c.ButtonWidth(why)), why)
		in := tabSpace
		if s.broken().Property == check.Linearizability {
			in = tabHistories
		}
		if b := s.causesButton("violation/", s.fired+1, in); c.ButtonWidth(b) <= row.W {
			c.Button(cutRight(&row, c.ButtonWidth(b)), b)
		}
	}
}

// causesButton returns a button that opens a view on a violation. prefix begins its ID.
func (s *Shell) causesButton(prefix string, violation int, in tab) ui.Button {
	return ui.Button{ID: s.on(prefix+views[in].name, showCauses{violation, in}), Label: views[in].label, Value: "shows the causes", Kind: ui.Link}
}

// hideAlarm closes the card of a violation. The verdict stays.
type hideAlarm struct{}

func (hideAlarm) apply(m *model) { m.alarm = false }

// drawViolation names the first violation above the stage until the run ends. A toast uses the same
// place and has priority.
func (s *Shell) drawViolation(r draw.Rect) {
	v := s.view.Verdict.Violations
	if len(v) == 0 || s.alarm || s.toast != nil {
		return
	}
	c := &s.ctx
	label := string(v[0].Property) + ": " + v[0].Text
	r.W = min(r.W, c.BadgeWidth(ui.Badge{Label: label, Icon: draw.IconCross}))
	c.Badge(r, ui.Badge{ID: s.on("banner/violation", showVerdict{}), Label: label, Icon: draw.IconCross, Color: c.Theme.Danger, Button: true})
}

// showVerdict shows the whole verdict of the checkers.
type showVerdict struct{}

func (showVerdict) apply(m *model) {
	if m.recording != nil {
		m.showError("Verdict", recordedVerdict(m.recording))
		return
	}
	v := &m.view.Verdict
	var b strings.Builder
	word := func(ok bool) string {
		if ok {
			return "yes"
		}
		return "no"
	}
	if len(m.view.Without) > 0 {
		b.WriteString("Rules off: " + strings.Join(m.view.Without, ", ") + "\n\n")
	}
	b.WriteString("Safety: " + word(v.Safety) + "\n")
	if v.Judges(check.ExactlyOnce) {
		b.WriteString("Exactly once: " + word(v.ExactlyOnce) + "\n")
	}
	if v.Judges(check.Linearizability) {
		b.WriteString("Linearizable: " + string(v.Linearizable) + "\n")
	}
	if v.Judges(check.Progress) {
		b.WriteString("Progress: " + string(v.Progress) + "\n")
	}
	if v.Judged != nil {
		b.WriteString("\nJudged here: " + check.List(v.Judged) + ", and the contract. The other properties are not, yet.\n")
	}
	for i := range v.Violations {
		x := &v.Violations[i]
		b.WriteString("\n" + clockText(x.At.Duration()) + "  " + string(x.Property) + "\n" + x.Text + contradiction("\n", &x.Against) + "\n" + scene.Defence(x.Property) + "\n")
	}
	const title = "Verdict"
	if text := strings.TrimSpace(b.String()); len(v.Violations) == 0 {
		m.showError(title, text)
	} else {
		m.offer(title, text, "Go to the first violation", visit{event: v.Violations[0].Event})
	}
}
