package shell

import (
	"cmp"
	"slices"
	"strings"

	"raftarium/viz/draw"
	"raftarium/viz/internal/guide"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// Screen is a [Host] that can fill the whole screen.
type Screen interface {
	Fullscreen(on bool)
}

// presentation is the state of the mode for a lecture hall.
type presentation struct {
	presenting bool
	embedded   bool // the presentation is a part of another page
	blank      bool // the lecturer has blanked the screen
}

// present starts or ends the presentation mode. The run and the playhead stay.
type present struct{ on bool }

func (i present) apply(m *model) {
	if m.embedded {
		return
	}
	if h, ok := m.host.(Screen); ok {
		h.Fullscreen(i.on)
	}
	starts := i.on && !m.presenting
	m.presenting = i.on
	m.blank = false
	if starts {
		m.dialog = noDialog
		m.menu = nil
		m.toast = nil
		m.selection = selection{}
		resumeStops{}.apply(m)
	}
	m.tell() // the page must know at once that F5 is no reload
}

// remoteKeys handles the keys of a remote control during a presentation, wherever the focus is. It
// reports whether the tick had one. A remote sends F5 and Escape from one button, so Escape must not
// end the presentation: the next B would then cut links.
func (s *Shell) remoteKeys(in *ui.Input) bool {
	if !s.presenting || s.dialog != noDialog {
		return false
	}
	// Remotes send the keys of an American keyboard, so both the key and the character count.
	blanks := slices.ContainsFunc(in.Runes, func(r rune) bool { return r == 'b' || r == 'B' || r == '.' })
	used := blanks
	for _, k := range in.Keys {
		if k.Ctrl || !slices.Contains([]string{"B", "Period", "PageDown", "PageUp", "F5", "Escape"}, k.Name) {
			continue
		}
		used = true
		switch {
		case k.Repeat:
			blanks = false
		case k.Name == "B" || k.Name == "Period":
			blanks = true
		case s.blank:
			s.blank = false
		case k.Name == "F5":
			s.Apply(present{true})
		case k.Name != "Escape":
			s.menu = nil
			s.Apply(closeCard{})
			s.Apply(pageKey(k.Name == "PageDown")(&s.model))
		case s.menu != nil || s.card != nil || s.armed() || s.showsOutlook():
			s.Apply(back{})
		case !s.embedded:
			s.say("F2 ends the presentation.", false)
		}
	}
	switch {
	case blanks && !s.embedded:
		s.blank = !s.blank
	case s.blank && !used && len(in.Keys) > 0: // no key acts on a cluster that the lecturer cannot see
		s.blank = false
		used = true
	}
	s.dirty = s.dirty || used
	return used
}

// backToLecture returns the remark of a slide after the lecturer's own action.
func (m *model) backToLecture() string {
	if m.lacksKeys() {
		return "Step back to return to the lecture." // an embed has no button for a step forward
	}
	return "Page Down returns to the lecture."
}

// backToAttempt returns the heading of a task whose attempt the lecturer has just left, or "".
func (m *model) backToAttempt() string {
	switch way := m.guide.WayToAttempt(); {
	case way == guide.NoDirection:
		return ""
	case m.lacksKeys() && m.embedded: // it has no button for a step forward
		return ""
	case m.lacksKeys() && way == guide.Forward:
		return "Step forward to return to your attempt."
	case m.lacksKeys():
		return "Step back to return to your attempt."
	case way == guide.Forward:
		return "Page Down returns to your attempt."
	}
	return "Page Up returns to your attempt."
}

// slideCaption returns the caption of a presentation. Where no stop describes the run, the sentence
// does.
func (m *model) slideCaption() guide.Caption {
	if !m.guide.Active() {
		return guide.Caption{Stop: guide.NoStop, Caption: widget.Caption{Text: m.sentenceNow().Text}}
	}
	c := m.guide.Caption()
	if _, task := m.guide.Task(); !task && m.guide.Strayed() {
		c.More = []string{m.backToLecture()}
	}
	c.Lead = cmp.Or(m.backToAttempt(), c.Lead)
	return c
}

// drawSlideBar draws the clock, the verdict and the buttons of a presentation.
func (s *Shell) drawSlideBar(r draw.Rect) {
	c := &s.ctx
	c.Add(ui.Node{ID: "transport", Role: ui.RoleGroup, Label: "Presentation", Rect: r})
	r = widget.MiddleRow(r, c.ControlHeight(), s.headlineIn.Margin())
	play := s.commands.IconButton("play", draw.IconPlay)
	play.Label = "Play"
	if s.player.Playing {
		play.Label = "Pause"
		play.Icon = draw.IconPause
	}
	if s.awaitsPlay() || s.proposesPlay() {
		play.Kind = ui.Primary
	}
	end := s.commands.IconButton("present", draw.IconCross)
	end.Label = "End the presentation"
	buttons := []ui.Button{end, s.commands.IconButton("theme", draw.IconTheme), s.commands.IconButton("later", draw.IconStep), play, s.commands.IconButton("earlier", draw.IconStepBack)}
	praise, task := s.guide.Task()
	if s.embedded {
		play.IconOnly = false
		if !s.showsCue() {
			play.Kind = ui.Primary
		}
		play.Key = ""
		play.Disabled = s.player.AtQuestion()
		if s.guide.Active() && !s.player.Playing && !s.guide.Strayed() && !task {
			play.ID = s.on("stops/next", nextStop{})
			if s.guide.Following() == guide.NoStop && !s.player.AtQuestion() {
				play.ID = s.on("stops/next", toStop(0))
				play.Label = "Again"
				play.Icon = draw.IconRestart
			}
		}
		buttons = []ui.Button{play, buttons[len(buttons)-1]}
		if s.guide.HintDue() {
			buttons = append(buttons, ui.Button{ID: s.on("stops/hint", showHint{}), Label: "Hint"})
		}
	} else if s.hidesTools() {
		buttons = slices.DeleteFunc(buttons, func(b ui.Button) bool { return b.ID == play.ID })
	} else if s.areas.Narrow {
		buttons = slices.Delete(buttons, 1, 2)
	}
	for _, b := range buttons {
		c.Button(widget.CutRight(&r, c.ButtonWidth(b)), b)
	}
	clock, size := names.Clock(s.view.Now.Duration()), min(ui.SizeSmall*s.areas.Scale, r.H*0.75)
	if s.guide.TaskOpen() && !s.guide.OnTheWay() {
		s.drawTryAgain(&r, size)
	}
	if s.hidesTools() {
		clock = ""
	}
	if s.guide.Active() {
		stop := s.guide.Caption().Stop
		counted := strings.TrimSpace(clock + "   " + s.stopCount(stop))
		if stop != guide.NoStop && c.Width(draw.Sans, size, counted) <= r.W {
			clock = counted
		}
	}
	c.Label(draw.Point{X: widget.CutLeft(&r, 11*size).X, Y: r.Center().Y}, "clock", clock, draw.Sans, size, draw.Left, c.Theme.Dim, false)
	text, color := "", c.Theme.Dim
	if broken := s.view.Verdict.Violations; len(broken) > 0 && !s.hidesTools() {
		text, color = "Violated: "+string(broken[0].Property), c.Theme.Danger
	} else if task && praise == "" {
		text = s.forDevice("Click a server for its actions.")
	}
	if text != "" && c.Width(draw.Sans, size, text) < r.W {
		c.Label(r.Center(), "present/note", text, draw.Sans, size, draw.Center, color, false)
	}
}

// drawTryAgain cuts the button Try again from the right of a presentation's bar. Hints name it, so the
// audience must be able to read its label, which has the given font size.
func (s *Shell) drawTryAgain(bar *draw.Rect, size float32) {
	c, stop := &s.ctx, s.guide.Current()
	b := ui.Button{ID: s.on("stops/again", toStop(stop)), Label: tryAgainLabel, IconOnly: true, Disabled: s.guide.At(stop)}
	r := widget.CutRight(bar, c.Width(draw.Sans, size, b.Label)+2*size)
	c.Button(r, b)
	ink := c.Theme.Text
	if b.Disabled {
		ink = c.Theme.Dim
	}
	c.List.Text(r.Center(), b.Label, draw.Sans, size, draw.Center, ink)
}
