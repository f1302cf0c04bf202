package shell

import (
	"strings"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/headline"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// tip is a card that explains the effect of the user's action, and offers a next step.
type tip struct {
	title, text string
	more        string // a remark for wide screens
	tone        widget.Tone
	next, other menuItem // its buttons; each may be empty
}

// tips records the action that has a tip.
type tips struct {
	since   netsim.EventID // the action; 0 if there is no tip
	timeout *tip           // nil for a lost reply, whose tip follows the run
}

// closeTip closes the card of a tip.
type closeTip struct{}

func (closeTip) apply(m *model) { m.tips, m.player.Alarm = tips{}, false }

// followAction opens or closes the tip after an action. The tip of a lost reply survives further
// actions until the fate of the retry is known.
func (m *model) followAction(a script.Action) {
	l := m.player.World.LostReply()
	pending := m.player.World.LosesReply() || l.Waits && l.Recognized == 0 && l.Repeated == 0
	if !pending || m.tips.timeout != nil {
		m.tips = tips{}
	}
	switch a := a.(type) {
	case script.LoseReply:
		m.tips = (tips{since: m.view.Events})
		if m.phone {
			m.drawer = noDrawer // the tip refers to the logs
		}
	case script.Drop:
		if msg := m.view.Message(a.Message); msg != nil && pending {
			if _, reply := msg.Payload.(*kv.Reply); reply {
				m.tips = tips{since: m.view.Events}
			}
		}
	case script.Timeout:
		if t := m.ignoredTip(a); t != nil && m.showsTips() {
			m.tips = tips{m.view.Events, t}
		} else if t != nil {
			m.toast.Text, m.toast.silent = t.title+": they have heard from a leader recently", false
		}
	}
}

// showsTips reports whether no lesson, presentation or bug report needs the place of the card.
func (m *model) showsTips() bool {
	_, task := m.guide.Task()
	return !task && !m.guide.InLesson() && !m.player.AtQuestion() && !m.presenting && m.lesson == nil && m.view.Bug == ""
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

// tipCard returns the card of the tip.
func (s *Shell) tipCard() headline.Card {
	t, wide := s.tipNow(), !narrow(s.size)
	c := headline.Card{ID: "tip", Caption: widget.Caption{Title: t.title, Lead: t.title, Tone: t.tone, Text: strings.ReplaceAll(t.text, "\n", " ")}}
	c.Buttons = []ui.Button{closeButton(s.on("tip/close", closeTip{}))}
	if t.next.Intent != nil {
		c.Buttons = append(c.Buttons, ui.Button{ID: s.on("tip/next", t.next.Intent), Label: t.next.Label, Kind: ui.Primary})
	}
	if t.other.Intent != nil && wide {
		c.Buttons = append(c.Buttons, ui.Button{ID: s.on("tip/other", t.other.Intent), Label: t.other.Label, Kind: ui.Link})
	}
	if t.more != "" && wide {
		c.More = []string{t.more}
	}
	return c
}

// andPlay applies an intent, and lets time run to show its effect.
type andPlay struct{ intent }

func (i andPlay) apply(m *model) {
	i.intent.apply(m)
	if !m.player.Playing && !m.player.Alarm {
		playPause{}.apply(m)
	}
}
