package shell

import (
	"strconv"

	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// stopCard returns the card of a scenario with stops: the caption, the choices of a question, and
// the way to the next stop.
func (s *Shell) stopCard() card {
	c := card{id: "caption", caption: s.captionNow()}
	if s.presenting {
		c.caption = s.slideCaption()
	}
	if c.title = s.talkTitle(); c.stop != noStop && !s.reading() && !s.presenting {
		c.title += " · " + s.stopCount(c.stop)
	}
	for i, choice := range c.choices {
		number := strconv.Itoa(i + 1)
		c.options = append(c.options, ui.Button{ID: s.on("choice/"+number, predict(i)), Label: script.Caption(choice.Text), Key: number, IconOnly: true})
	}
	if !s.reading() {
		c.buttons = append([]ui.Button{s.leaveButton()}, s.stopButtons(&c.caption)...)
	}
	return c
}

// reading reports whether the user only follows the stops. Their buttons then replace the actions in
// the bar, far from the choices, so that a second click on Next answers no question.
func (s *Shell) reading() bool {
	praise, task := s.task()
	return s.guided() && (s.inLesson() || narrow(s.size)) && (task && praise != "" || !task && !s.strayed())
}

func (s *Shell) leaveButton() ui.Button {
	b := closeButton(s.on("stops/leave", leaveStops{}))
	b.Label, b.Value = "Leave", "keeps the run"
	return b
}

func (m *model) stopCount(stop int) string {
	return strconv.Itoa(stop+1) + " of " + strconv.Itoa(len(m.talk.stops))
}

// stopButtons returns the buttons that move through the stops, the most important first.
func (s *Shell) stopButtons(now *caption) []ui.Button {
	next := ui.Button{ID: s.onFor("stops/next", nextStop{}, command("later")), Label: "Next", Kind: ui.Primary, Icon: draw.IconChevronRight, IconAfter: true}
	back := ui.Button{ID: s.onFor("stops/back", previousStop{}, command("earlier")), Label: "Back"}
	back.Disabled = now.stop == noStop || now.stop == 0 && s.atStop(0)
	if now.replies {
		back.Label, back.Disabled = "Look again", false
		s.on(back.ID, toStop(now.asked))
	}
	praise, task := s.task()
	switch {
	case s.talk.bound != noStop:
		next.Label = "Skip"
		return []ui.Button{next, back}
	case s.strayed() && !task:
		return []ui.Button{{ID: next.ID, Label: "Back to the scenario", Kind: ui.Primary}}
	case s.asking():
		next.Disabled = true
	case s.following() != noStop:
	case s.talk.demo != nil:
		next.Label = s.talk.demo.last.Label
	case s.neighbour(1) != nil:
		next.Label = "Next lesson"
	default:
		next.Label = "Library"
		s.on(next.ID, showDialog{dialogLibrary})
	}
	if task && !s.atStop(now.stop) {
		back.Label = "Try again"
		s.on(back.ID, toStop(now.stop))
	}
	if !task || praise != "" {
		return []ui.Button{next, back}
	}
	next.Label, next.Kind, next.Icon = "Skip", ui.Quiet, draw.NoIcon
	if hints := len(s.origin.file.Hints()); hints > 0 {
		return []ui.Button{{ID: s.on("stops/hint", showHint{}), Label: "Hint", Disabled: s.talk.hints >= hints}, next, back}
	}
	return []ui.Button{next, back}
}
