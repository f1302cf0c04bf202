package shell

import (
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// tip is a card that explains the effect of the user's action, and offers a next step.
type tip struct {
	title, text string
	more        string // a remark for wide screens
	tone        tone
	next, other menuItem // its buttons; each may be empty
}

// tips records the action that has a tip.
type tips struct {
	since   netsim.EventID // the action; 0 if there is no tip
	timeout *tip           // nil for a lost reply, whose tip follows the run
}

// closeTip closes the card of a tip.
type closeTip struct{}

func (closeTip) apply(m *model) { m.tips, m.alarm = tips{}, false }

// followAction opens or closes the tip after an action. The tip of a lost reply survives further
// actions until the fate of the retry is known.
func (m *model) followAction(a script.Action) {
	l := m.world.LostReply()
	pending := m.world.LosesReply() || l.Waits && l.Recognized == 0 && l.Repeated == 0
	if !pending || m.tips.timeout != nil {
		m.tips = tips{}
	}
	switch a := a.(type) {
	case script.LoseReply:
		m.tips = tips{since: m.view.Events}
	case script.Drop:
		if msg := m.message(a.Message); msg != nil && pending {
			if _, reply := msg.Payload.(*kv.Reply); reply {
				m.tips = tips{since: m.view.Events}
			}
		}
	case script.Timeout:
		if t := m.ignoredTip(a); t != nil && m.showsTips() {
			m.tips = tips{m.view.Events, t}
		} else if t != nil {
			m.toast.Text = t.title + ": they have heard from a leader recently"
		}
	}
	if m.tips.since == m.view.Events && m.showsTips() {
		m.drawer = noDrawer           // it would hide the card
		m.toast.left = toastTicks / 4 // the card takes over
	}
}

// showsTips reports whether no lesson, presentation or bug report needs the place of the card.
func (m *model) showsTips() bool {
	_, task := m.task()
	return !task && !m.inLesson() && !m.asking() && !m.presenting && m.lesson == nil && m.view.Bug == ""
}

// tipNow returns the tip at the playhead. Its title is empty if there is none.
func (m *model) tipNow() tip {
	switch t := &m.tips; {
	case t.since == 0 || m.view.Events < t.since || !m.showsTips():
		return tip{}
	case t.timeout != nil:
		return *t.timeout
	}
	return m.retryTip()
}

// The space inside the card of a tip, and the height of its title, in points.
const (
	tipPad   = 10
	tipTitle = 22
)

// tipType returns the margin of the card and the size of its text.
func (s *Shell) tipType() (margin, size float32) {
	if narrow(s.size) {
		return 4, ui.SizeSmall + 1
	}
	return 10, ui.SizeBody
}

// shownTip returns the tip with as much text as the screen has room for.
func (s *Shell) shownTip() tip {
	t := s.tipNow()
	if t.more != "" && !narrow(s.size) {
		t.text += "\n" + t.more
	}
	return t
}

// tipHeight returns the height of the card. It always has room for a button and three lines, so
// that the stage of a phone keeps its size from one tip to the next.
func (s *Shell) tipHeight(width float32) float32 {
	c, t := &s.ctx, s.shownTip()
	margin, size := s.tipType()
	width -= 2 * (margin + tipPad)
	text := max(c.ParagraphHeight(width, t.text, draw.Sans, size), 3*c.ParagraphHeight(width, "x", draw.Sans, size))
	if t.other.Intent != nil && !narrow(s.size) {
		text += c.ControlHeight() + 4
	}
	return tipTitle + text + c.ControlHeight() + 3*margin + 2*tipPad - 6
}

func (s *Shell) drawTip(r draw.Rect) {
	c, t := &s.ctx, s.shownTip()
	margin, size := s.tipType()
	box, color := r.Inset(margin), t.tone.color(c.Theme)
	c.List.Rect(r, 0, c.Theme.Panel)
	c.List.Box(box, 8, c.Theme.Panel.Mix(color, 0.1), color, 1.25)
	c.Add(ui.Node{ID: "tip", Role: ui.RoleStatus, Label: t.title, Value: t.text, Rect: box})
	in, high := draw.Rect{X: box.X + tipPad, Y: box.Y + tipPad - 4, W: box.W - 2*tipPad, H: box.H - 2*tipPad + 6}, c.ControlHeight()
	head := cutTop(&in, tipTitle)
	c.Text(draw.Point{X: head.X, Y: head.Center().Y}, t.title, draw.SansBold, ui.SizeBody, draw.Left, head.W-16, c.Theme.Text)
	cross := draw.Rect{X: box.X + box.W - high, Y: box.Y, W: high, H: high}
	if t.other.Intent != nil && !s.areas.narrow {
		c.Button(cutBottom(&in, high), ui.Button{ID: s.on("tip/other", t.other.Intent), Label: t.other.Label, Kind: ui.Link, Centered: true})
		cutBottom(&in, 4)
	}
	foot := cutBottom(&in, high)
	if s.areas.narrow { // a finger needs more room than the title has
		cross = cutRight(&foot, high)
	}
	if t.next.Intent != nil {
		c.Button(foot, ui.Button{ID: s.on("tip/next", t.next.Intent), Label: t.next.Label, Kind: ui.Primary, Centered: true})
	}
	c.Button(cross, ui.Button{ID: s.on("tip/close", closeTip{}), Label: "Close", Icon: draw.IconCross, IconOnly: true, Kind: ui.Quiet})
	old := c.Clip(in)
	c.Paragraph(in, t.text, draw.Sans, size, c.Theme.Text)
	c.Unclip(old)
}

// andPlay applies an intent, and lets time run to show its effect.
type andPlay struct{ intent }

func (i andPlay) apply(m *model) {
	if i.intent.apply(m); !m.playing && !m.alarm {
		playPause{}.apply(m)
	}
}
