package shell

import (
	"slices"

	"raftarium/netsim/cluster/lecture"
	"raftarium/viz/draw"
	"raftarium/viz/internal/guide"
	"raftarium/viz/internal/headline"
	"raftarium/viz/internal/pointing"
	"raftarium/viz/internal/widget"
	"raftarium/viz/internal/window"
	"raftarium/viz/ui"
)

// The room above the stage does not depend on the card that is there now, because a change of it
// moves and scales the servers. Free play has the room of the sentence, and a lesson that of its
// tallest card. A taller card takes the rest from the logs.

// headroom returns the height of the room above the stage.
func (s *Shell) headroom(width float32) float32 {
	room := s.headlineIn.SentenceHeight()
	switch {
	case s.lesson != nil:
		return max(room, s.heightOf(s.lessonCard(), ui.Node{}, width))
	case s.showsStops():
		return max(room, s.tallestStop(width), s.taskRoom(width))
	}
	return room
}

// stopsRoom remembers the tallest card of a scenario's stops, because each layout needs it.
type stopsRoom struct {
	stopsLook
	measured int // the number of stops
	height   float32
}

// stopsLook has all that the height of the stops' cards depends on.
type stopsLook struct {
	first                         *lecture.Stop // identifies the list of stops
	size                          draw.Point
	width                         float32
	presenting, touch, bars, bare bool
}

// tallestStop returns the height of the tallest card that the stops can show.
func (s *Shell) tallestStop(width float32) float32 {
	stops, room := s.guide.Stops(), &s.stopsRoom
	look := stopsLook{&stops[0], s.size, width, s.presenting, s.ctx.Touch, s.readsInBar(), s.hidesTools()}
	if look != room.stopsLook {
		*room = stopsRoom{stopsLook: look}
	}
	for ; room.measured < len(stops); room.measured++ {
		for _, v := range s.guide.Variants(room.measured) {
			if !v.Acts || !window.Narrow(s.size) && !look.bare { // see taskRoom; an action brings the tools back
				room.height = max(room.height, s.variantHeight(&v, width))
			}
		}
	}
	return room.height
}

// taskRoom returns the height of a task with its longest hint on a phone, and otherwise 0. A phone
// cannot spare that room for a whole lesson, so its servers move once: when the task begins, or when
// the first client before it moves them anyway.
func (s *Shell) taskRoom(width float32) float32 {
	if !window.Narrow(s.size) || !s.needsTaskRoom() {
		return 0
	}
	from := max(s.guide.Current(), 0)
	later := slices.IndexFunc(s.guide.Stops()[from:], func(stop lecture.Stop) bool { return stop.Task && stop.Turns == nil })
	if later < 0 {
		return 0
	}
	task := guide.Variant{Acts: true}
	task.Stop = from + later
	task.Text = s.guide.Stops()[task.Stop].Text
	height := s.variantHeight(&task, width)
	for _, hint := range s.origin.file.Hints() {
		task.More = []string{hint}
		height = max(height, s.variantHeight(&task, width))
	}
	return height
}

// needsTaskRoom reports whether a task has begun, or a run without clients has got some.
func (m *model) needsTaskRoom() bool {
	_, inTask := m.guide.Task()
	return inTask || m.player.Base.Config.Clients == 0 && len(m.view.Clients) > 0
}

// variantHeight returns the height of a stop's card with one of its captions.
func (s *Shell) variantHeight(v *guide.Variant, width float32) float32 {
	c := headline.Card{Caption: v.Caption.Caption, Options: choiceButtons(v.Choices)}
	c.Title = s.stopsTitle() + " · " + s.stopCount(v.Stop)
	for _, m := range pointing.Mentions(s.forDevice(c.Text)) { // the run may have each of them by then
		c.Chips = append(c.Chips, headline.Chip{From: m.From, To: m.To, Shape: headline.Follower})
	}
	var notice ui.Node
	if v.Acts && !s.presenting {
		notice.ID = "past"
	}
	if v.Acts || !s.readsInBar() {
		c.Buttons = widestStopButtons
	}
	if v.Acts && s.presenting {
		c.More = []string{s.backToLecture()} // or a hint
	}
	return s.heightOf(c, notice, width)
}

// widestStopButtons stands for the buttons on the card of any stop.
var widestStopButtons = []ui.Button{widget.CloseButton(""), {Label: "Next lesson", Icon: draw.IconChevronRight}, {Label: "Look again"}}

// heightOf returns the height of a card above the stage, without a toast and links.
func (s *Shell) heightOf(c headline.Card, notice ui.Node, width float32) float32 {
	in := s.headlineIn
	in.Card = s.onDevice(c)
	in.Toast = headline.Toast{}
	in.Links = nil
	in.Notice = notice
	return in.Height(s.surface(), width)
}
