package shell

import (
	"strconv"

	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// drawTop draws the bar at the top, and below it the banner for modified code.
func (s *Shell) drawTop(f frame) {
	a, c := &s.areas, &s.ctx
	c.List.Rect(a.top, 0, c.Theme.Panel)
	c.Add(ui.Node{ID: "top", Role: ui.RoleGroup, Label: "Time and verdict", Rect: a.top})
	s.on("verdict", showVerdict{})
	s.on(answerButton.ID, openAnswer{})
	if s.on("modified", showDialog{dialogRules}); s.view.Bug != "" {
		s.on("modified", findBugs{})
	}
	if a.narrow {
		s.drawTopNarrow(f)
	} else {
		s.drawTopWide(f)
	}
	if !a.strip.Empty() {
		c.List.Rect(a.strip, 0, c.Theme.Panel)
		in := draw.Rect{X: a.strip.X + 10, Y: a.strip.Y + 3, W: a.strip.W - 20, H: a.strip.H - 7}
		if s.view.Bug != "" && !a.aside { // the button is beside the text that it answers
			if a.narrow {
				in = a.strip.Inset(2)
			}
			c.Button(cutRight(&in, c.ButtonWidth(answerButton)), answerButton)
			in.W -= 6
		}
		f.Modified(in)
	}
}

// answerButton is the button beside the notice of a seeded bug.
var answerButton = ui.Button{ID: "answer/banner", Label: "Answer", Kind: ui.Primary}

// titleLeast is the room that the title of the run keeps, in points.
const titleLeast = 100

func (s *Shell) drawTopWide(f frame) {
	c, top := &s.ctx, s.areas.top
	r := draw.Rect{X: top.X + 16, Y: top.Y + (top.H-32)/2, W: top.W - 26, H: 32}
	s.glyphButton(cutRight(&r, 32), ui.Button{ID: "button/keys", Label: "All keys", Kind: ui.Quiet}, "?")
	theme := s.iconButton("theme", draw.IconTheme)
	theme.Label = "Theme: " + string(s.settings.Theme)
	c.Button(cutRight(&r, 32), theme)
	large := s.iconButton("large", draw.NoIcon)
	large.Selected = s.settings.Large
	s.glyphButton(cutRight(&r, 32), large, "Aa")
	cutRight(&r, 6)

	share := s.button("link", "")
	share.Icon, share.Key = draw.IconLink, ""
	clockW, endW := s.clockWidth(18), float32(0)
	if top.W < 1200 {
		share.IconOnly = true
	} else {
		share.Label, endW = "Copy link", 84
	}
	talk := ui.Button{ID: command("present").node, Label: "Present", Icon: draw.IconScreen, IconOnly: top.W < 1400}
	c.Button(cutRight(&r, c.ButtonWidth(talk)), talk)
	cutRight(&r, 6)
	c.Button(cutRight(&r, c.ButtonWidth(share)), share)
	cutRight(&r, 8)
	// The verdict changes its width. The time controls must not move with it.
	need := transportWidth + clockW + endW
	left := cutLeft(&r, max(min((top.W-need)/2-16, r.W-need-170), titleLeast+8))
	s.drawTimeButtons(cutLeft(&r, transportWidth), stepWidth)
	s.drawClock(cutLeft(&r, clockW), 18)
	if end := cutLeft(&r, endW); endW > 0 && s.travel.Past() && !s.secret() {
		c.Label(draw.Point{X: end.X, Y: end.Y + end.H/2 + 1}, "end", "of "+clockText(s.travel.End().At.Duration()), draw.Sans, ui.SizeSmall+1, draw.Left, c.Theme.Dim, false)
	}
	f.Pill(cutRight(&r, f.PillWidth()))
	cutRight(&left, 8)
	s.drawTitle(left)
}

// drawTitle draws the name of the program, the title of the run and its seed, as far as they have
// room. The title opens the library.
func (s *Shell) drawTitle(r draw.Rect) {
	c := &s.ctx
	if s.whose != "" || r.W > 2.8*titleLeast {
		cutLeft(&r, s.drawName(r.X, r.X+max(r.W-c.ControlHeight()-12, 2*ui.TouchLeast), r.Y+r.H/2)-r.X)
	}
	title := ui.Button{ID: command("library").node, Label: s.name, Value: "opens the library", Icon: draw.IconChevronDown, IconAfter: true}
	if s.areas.narrow {
		title.Kind = ui.Quiet
	}
	if r.W < titleLeast*0.7 {
		title.IconOnly = true
	}
	if r.W >= c.ControlHeight() {
		c.Button(cutLeft(&r, c.ButtonWidth(title)+1), title)
	}
	seed := s.button("seed", "seed "+strconv.FormatUint(s.view.Seed, 10))
	seed.Kind, seed.Key = ui.Quiet, ""
	if cutLeft(&r, 4); !s.areas.narrow && c.ButtonWidth(seed) <= r.W && !s.view.Playback.Real() {
		c.Button(cutLeft(&r, c.ButtonWidth(seed)), seed)
	}
}

func (s *Shell) clockWidth(size float32) float32 {
	return s.ctx.Width(draw.Sans, size, "00:00.000") + 8
}

// drawClock draws the time of the playhead. A click asks for another time.
func (s *Shell) drawClock(r draw.Rect, size float32) {
	c, text := &s.ctx, clockText(s.view.Now.Duration())
	c.Button(r, ui.Button{ID: s.onFor("clock", showDialog{dialogTime}, command("time")), Label: text, Value: "go to a time", Kind: ui.Quiet, IconOnly: true})
	c.Text(r.Center(), text, draw.Sans, size, draw.Center, 0, c.Theme.Text)
}

// glyphButton draws a button that shows a character and has a label in words for screen readers.
func (s *Shell) glyphButton(r draw.Rect, b ui.Button, glyph string) {
	b.IconOnly = true
	s.ctx.Button(r, b)
	s.ctx.Text(r.Center(), glyph, draw.SansBold, ui.SizeBody, draw.Center, 0, s.ctx.Theme.Text)
}

func (s *Shell) drawTopNarrow(f frame) {
	a, c := &s.areas, &s.ctx
	mid := a.top.Y + a.top.H/2
	right := a.top.X + a.top.W - 6
	high := min(ui.TouchLeast, a.top.H)
	right -= high
	s.glyphButton(draw.Rect{X: right, Y: mid - high/2, W: high, H: high}, ui.Button{ID: "button/keys", Label: "All actions", Kind: ui.Quiet}, "?")
	if a.aside && s.view.Bug != "" { // the banner is too low for a finger there
		w := c.ButtonWidth(answerButton)
		right -= w + 6
		c.Button(draw.Rect{X: right, Y: mid - 18, W: w, H: 36}, answerButton)
		s.reach(answerButton.ID, a.top)
	}
	r := draw.Rect{X: a.top.X + 4, Y: mid - high/2, W: right - a.top.X - 4, H: high}
	pill := cutRight(&r, max(min(f.PillWidth(), r.W-s.clockWidth(15)-titleLeast), 70))
	s.drawClock(cutRight(&r, s.clockWidth(15)), 15)
	s.drawTitle(r)
	f.Pill(draw.Rect{X: pill.X, Y: mid - 16, W: pill.W, H: 32})
	s.reach("verdict", a.top)
}
