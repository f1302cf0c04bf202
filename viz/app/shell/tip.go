package shell

import (
	"slices"
	"strconv"
	"strings"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/headline"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// tip is a card that explains the effect of the user's action, and offers a next step.
type tip struct {
	title, text string
	more        string // a remark for wide screens
	brief       string // replaces text and more on a phone, unless it is ""
	tone        widget.Tone
	next, other menuItem // its buttons; each may be empty
	lesson      menuItem // the way to the course, at the end of a story
	shortNext   string   // the label of next where the lesson needs its room
}

// tips records the event that has a tip.
type tips struct {
	since netsim.EventID // the event; 0 if there is no tip
	// write returns the tip at the playhead. It is nil for a lost reply, whose tip holds in all futures.
	write func(*model) tip
	// hiddenIn is the phase of a lost reply in which a later action has left the place to the sentence.
	hiddenIn lossPhase
}

// lossPhase is the progress of the story of a lost reply.
type lossPhase uint8

const (
	noLossPending lossPhase = iota // there is no loss, or the fate of its retry is known
	lossArmed
	retryAwaited
)

func (m *model) lossPhase() lossPhase {
	switch l := m.player.World.LostReply(); {
	case m.player.World.LosesReply():
		return lossArmed
	case l.Waits && l.Recognized == 0 && l.Repeated == 0:
		return retryAwaited
	}
	return noLossPending
}

// closeTip closes the card of a tip.
type closeTip struct{}

func (closeTip) apply(m *model) {
	m.tips = tips{}
	m.player.Alarm = false
}

// followAction opens or closes the tip after an action. The tip of a lost reply survives further
// actions until the fate of the retry is known, but they hide it until its next phase.
func (m *model) followAction(a script.Action) {
	phase := m.lossPhase()
	pending := phase != noLossPending
	hasNoSequel := phase == retryAwaited && m.player.World.LostReply().Op.Kind == kv.Get
	if !pending || hasNoSequel || m.tips.write != nil {
		m.tips = tips{}
	}
	if m.tips.since != 0 {
		m.tips.hiddenIn = phase
	}
	switch a := a.(type) {
	case script.LoseReply:
		m.tips = tips{since: m.view.Events}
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
			m.tips = tips{since: m.view.Events, write: func(*model) tip { return *t }}
		} else if t != nil {
			m.toast.Text = t.title + ": they have heard from a leader recently"
			m.toast.silent = false
		}
	}
}

// showsTips reports whether no lesson, presentation or bug report needs the place of the card.
func (m *model) showsTips() bool {
	_, task := m.guide.Task()
	teaches := task || m.guide.InLesson() || m.player.AtQuestion() || m.lesson != nil
	return !teaches && !m.presenting && m.view.Bug == ""
}

// tipNow returns the tip at the playhead. Its title is empty if there is none.
func (m *model) tipNow() tip {
	switch t := &m.tips; {
	case t.since == 0 || m.view.Events < t.since || !m.showsTips():
		return tip{}
	case t.write != nil:
		return t.write(m)
	case m.tipYields():
		return tip{}
	}
	return m.retryTip()
}

// tipYields reports whether the tip of a lost reply is hidden, and will return.
func (m *model) tipYields() bool {
	return m.tips.hiddenIn != noLossPending && m.tips.hiddenIn == m.lossPhase()
}

// lessonOffer returns the button that opens the due lesson from free play, or the zero menuItem.
func (m *model) lessonOffer() menuItem {
	due := m.library.DueLesson(&m.course)
	if due == nil || m.embedded || m.scripted() {
		return menuItem{}
	}
	return menuItem{Label: "Lesson " + strconv.Itoa(m.library.LessonNumber(due.Name)), Intent: openListed{due, savedStep}}
}

// tipID is the ID of the card of a tip.
const tipID = "tip"

// roomForLessonOffer is the width from which the buttons of a tip with a lesson have their long labels.
const roomForLessonOffer = 388

// tipCard returns the card of the tip.
func (s *Shell) tipCard() headline.Card {
	t, wide := s.tipNow(), !narrow(s.size)
	c := headline.Card{ID: tipID, Caption: widget.Caption{Title: t.title, Lead: t.title, Tone: t.tone, Text: strings.ReplaceAll(t.text, "\n", " ")}}
	c.Buttons = []ui.Button{closeButton(s.on("tip/close", closeTip{}))}
	if t.lesson.Intent != nil && s.size.X < roomForLessonOffer {
		t.next.Label = t.shortNext
	} else {
		t.lesson.Label = "Go to " + strings.ToLower(t.lesson.Label)
	}
	if t.next.Intent != nil {
		c.Buttons = append(c.Buttons, ui.Button{ID: s.on("tip/next", t.next.Intent), Label: t.next.Label, Kind: ui.Primary})
	}
	hasRoom := wide
	if t.lesson.Intent != nil {
		c.Buttons = append(c.Buttons, ui.Button{ID: s.on("tip/lesson", t.lesson.Intent), Label: t.lesson.Label})
		hasRoom = s.size.X >= fullBar
	}
	if t.other.Intent != nil && hasRoom {
		c.Buttons = append(c.Buttons, ui.Button{ID: s.on("tip/other", t.other.Intent), Label: t.other.Label, Kind: ui.Link})
	}
	if t.more != "" && wide {
		c.More = []string{t.more}
	}
	if t.brief != "" && !wide {
		c.Text = t.brief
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

// ignoredTip explains a timeout if so many voters ignore vote requests that the other running ones
// are no majority. Otherwise it returns nil.
func (m *model) ignoredTip(a script.Timeout) *tip {
	voters, asking := m.view.Config.Voters, a.Servers.IDs
	willing, sticky := 0, 0
	for _, id := range voters {
		switch s := m.view.Server(id); {
		case s == nil || !s.Up || s.Paused:
		case !s.Raft.Sticky || slices.Contains(asking, id):
			willing++
		case m.view.Leader() == nil && s.Sticky.Left <= m.view.Network.Latency.Max:
			willing++ // its stickiness may end before the request arrives
		default:
			sticky++
		}
	}
	if len(asking) == 0 || sticky == 0 || willing >= raft.Quorum(len(voters)) {
		return nil
	}
	t := &tip{
		title: "Other servers ignore " + names.Servers(asking),
		text:  "A server ignores vote requests while it believes that a leader is alive. This rule, leader stickiness (§6), is not in Figure 2 of the paper.",
	}
	if off := except(m.beyondFigure2(), m.view.Without); len(off) > 0 {
		t.next = menuItem{Label: "Try it with Figure 2 only", Intent: andPlay{acts{[]script.Action{script.Without{Rules: off}, a}, figure2Text}}}
	}
	return t
}
