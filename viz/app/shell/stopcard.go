package shell

import (
	"strconv"

	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/guide"
	"raftarium/viz/internal/headline"
	"raftarium/viz/internal/widget"
	"raftarium/viz/internal/window"
	"raftarium/viz/ui"
)

// showsStops reports whether the stops speak in place of the sentence. If the run plays through them,
// a phone has no room for their buttons.
func (s *Shell) showsStops() bool {
	return s.guide.Pauses() || s.guide.Active() && !window.Narrow(s.size)
}

// hintID is the node of the hint of an open task, where there is room for one only.
const hintID = "caption/more/1"

// stopCard returns the card of a scenario with stops: the caption, the choices of a question, and
// the way to the next stop.
func (s *Shell) stopCard() headline.Card {
	now := s.guide.Caption()
	if s.presenting {
		now = s.slideCaption()
	}
	if s.guide.TaskOpen() && (s.presenting || window.Narrow(s.size)) {
		now.More = now.More[max(len(now.More)-1, 0):] // there is room for one hint
	}
	c := headline.Card{ID: "caption", Caption: now.Caption}
	c.Grows = s.guide.TaskOpen() && len(s.origin.file.Hints()) > 0
	if _, task := s.guide.Task(); s.guide.Strayed() && !task { // the caption has the sentence
		s.pointAt(&c, s.sentenceNow())
	} else {
		s.pointByWords(&c, &now)
	}
	c.Title = s.stopsTitle()
	if now.Stop != guide.NoStop && !s.reading() && !s.presenting {
		c.Title += " · " + s.stopCount(now.Stop)
	}
	c.Options = choiceButtons(now.Choices)
	for i, option := range c.Options {
		s.on(option.ID, predict(i))
	}
	if !s.reading() {
		c.Buttons = append([]ui.Button{s.leaveButton()}, s.stopButtons(&now)...)
	}
	return c
}

// choiceButtons returns the buttons for the choices of a question, without their intents.
func choiceButtons(choices []script.Choice) (buttons []ui.Button) {
	for i, choice := range choices {
		number := strconv.Itoa(i + 1)
		buttons = append(buttons, ui.Button{ID: "choice/" + number, Label: script.Caption(choice.Text), Key: number, IconOnly: true})
	}
	return buttons
}

// reading reports whether the user only follows the stops. Their buttons then replace the actions in
// the bar, far from the choices, so that a second click on Next answers no question.
func (s *Shell) reading() bool {
	praise, task := s.guide.Task()
	onlyReads := !s.guide.Strayed()
	if task {
		onlyReads = praise != ""
	}
	return onlyReads && s.readsInBar()
}

// readsInBar reports whether the bar has the buttons of the stops while the user only follows them.
func (s *Shell) readsInBar() bool {
	return s.guide.Pauses() && (s.guide.InLesson() || window.Narrow(s.size) || s.hidesTools())
}

func (s *Shell) leaveButton() ui.Button {
	b := widget.CloseButton(s.on("stops/leave", leaveStops{}))
	b.Label = "Leave"
	b.Value = "keeps the run"
	return b
}

func (m *model) stopCount(stop int) string {
	return strconv.Itoa(stop+1) + " of " + strconv.Itoa(len(m.guide.Stops()))
}

// tryAgainLabel is the label of the button that returns to the start of a task. Hints name it.
const tryAgainLabel = "Try again"

// stopButtons returns the buttons that move through the stops, the most important first.
func (s *Shell) stopButtons(now *guide.Caption) []ui.Button {
	next := ui.Button{ID: s.surface().OnFor("stops/next", nextStop{}, "later"), Label: "Next", Kind: ui.Primary, Icon: draw.IconChevronRight, IconAfter: true}
	back := ui.Button{ID: s.surface().OnFor("stops/back", previousStop{}, "earlier"), Label: "Back"}
	back.Disabled = now.Stop == guide.NoStop || now.Stop == 0 && s.guide.At(0)
	if now.Replies {
		back.Label = "Look again"
		back.Disabled = false
		s.on(back.ID, toStop(now.Asked))
	}
	praise, task := s.guide.Task()
	switch {
	case s.showsCue() || s.guide.OnTheWay() && s.hidesTools(): // the highlight is in the cluster, or the run is the subject
		next.Kind = back.Kind
	case s.guide.OnTheWay():
		next.Label = "Skip"
		return []ui.Button{next, back}
	case s.guide.Strayed() && !task:
		return []ui.Button{{ID: next.ID, Label: "Back to the scenario", Kind: ui.Primary}}
	case s.player.AtQuestion():
		next.Disabled = true
	case s.guide.Following() != guide.NoStop:
	case s.guide.Demo() != nil:
		next.Label = s.guide.Demo().Last.Label
	default:
		onward := s.onward()
		next.Label = onward.Label
		s.surface().On(next.ID, onward.Intent)
	}
	if task && !s.guide.At(now.Stop) {
		back.Label = tryAgainLabel
		s.on(back.ID, toStop(now.Stop))
	}
	if !task || praise != "" {
		return []ui.Button{next, back}
	}
	next.Label = "Skip"
	next.Kind = ui.Quiet
	next.Icon = draw.NoIcon
	if len(s.origin.file.Hints()) > 0 {
		repeats := window.Narrow(s.size) && s.guide.TaskOpen() // a phone shows one hint at a time
		hint := ui.Button{ID: s.on("stops/hint", showHint{}), Label: "Hint", Disabled: !s.guide.HintDue() && !repeats}
		return []ui.Button{hint, next, back}
	}
	return []ui.Button{next, back}
}
