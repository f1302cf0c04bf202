package shell

import (
	"slices"
	"strconv"
	"strings"

	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/script/plain"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// fillBand gives the band its contents for this layout.
func (s *Shell) fillBand() {
	b, now := &s.band, s.cardNow()
	if b.toast = nil; s.toast.speaks() {
		b.toast = s.toast
	}
	now.text = s.forDevice(now.text)
	now.more = slices.Clone(now.more)
	for i := range now.more {
		now.more[i] = s.forDevice(now.more[i])
	}
	if s.presenting {
		now.buttons, now.inline = nil, ui.Button{}
	}
	b.card, b.links, b.notice = now, s.links(b.links[:0]), s.notice()
	b.narrow, b.low, b.hall, b.scale = narrow(s.size), isLandscape(s.size), s.presenting, stageScale(s.size, s.presenting)
}

// cardNow returns the open card with the highest priority, or else the sentence.
func (s *Shell) cardNow() card {
	switch {
	case s.alarm && !s.explainsAlarm():
		return s.alarmCard()
	case s.lesson != nil:
		return s.lessonCard()
	case s.clue:
		return s.clueCard()
	case s.tipNow().title != "":
		return s.tipCard()
	case s.guided() || s.talk.on() && !narrow(s.size): // a phone has no room for the buttons
		return s.stopCard()
	}
	now := s.sentenceNow()
	c := card{id: sentenceID, caption: caption{title: "Now", text: now.text, tone: now.tone}}
	if now.link != "" && !narrow(s.size) && s.acts > 0 {
		c.inline = ui.Button{ID: s.on("sentence/story", showStory{now.about}), Label: now.link, Kind: ui.Link}
	}
	return c
}

// closeButton returns the button that closes a card.
func closeButton(id string) ui.Button {
	return ui.Button{ID: id, Label: "Close", Icon: draw.IconCross, IconOnly: true, Kind: ui.Quiet}
}

// links appends the links of the band's foot line, from the right.
func (s *Shell) links(list []ui.Button) []ui.Button {
	add := func(id string, i intent, label, value string) {
		list = append(list, ui.Button{ID: s.on(id, i), Label: label, Value: value, Kind: ui.Link})
	}
	if s.presenting {
		return list
	}
	if s.longJump() {
		add("seek/cancel", cancelSeek{}, "Cancel", "")
		return list
	}
	if s.view.Bug != "" {
		add("answer/banner", openAnswer{}, "Answer", "")
		add("modified", findBugs{}, "Bug "+s.view.Bug, "find the first wrong event, and the missing rule")
	}
	if off := s.switchedOff(); len(off) == 1 {
		add("rules/on", act{Action: script.With{Rules: off}}, "Turn "+off[0]+" on", "")
	} else if off := s.view.Without; len(off) > 0 {
		add("rules/off", showDialog{dialogRules}, plain.Plural(len(off), "rule", "rules")+" off", "without "+strings.Join(off, ", "))
	}
	if t := s.toast; t != nil && (t.Undo > 0 || t.swap != nil) {
		add("toast/undo", undo{}, "Undo", t.Line)
	}
	return list
}

// notice returns the text of the band's foot line, or the zero Node.
func (s *Shell) notice() ui.Node {
	_, task := s.task()
	switch {
	case s.longJump():
		return ui.Node{ID: "seek/progress", Label: "Computing: " + strconv.Itoa(int(min(s.progress(), 1)*100)) + " %"}
	case !s.travel.Past() || s.recording != nil || s.presenting || s.guided() && (!s.strayed() || task):
		return ui.Node{}
	case len(s.travel.Futures()) > 1:
		return ui.Node{ID: "past", Label: "You are in the past. An action here starts another future.", Value: "An action here starts another future."}
	}
	return ui.Node{ID: "past", Label: "You are in the past. An action here starts a second future.", Value: "An action here starts a second future."}
}

// longJump reports whether a jump takes long enough to show its progress.
func (m *model) longJump() bool { return m.seek != nil && m.seek.ticks >= longWay && !m.timeline.held }
