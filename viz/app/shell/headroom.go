package shell

import (
	"slices"

	"raftarium/netsim/cluster/lecture"
	"raftarium/viz/draw"
	"raftarium/viz/internal/guide"
	"raftarium/viz/internal/headline"
	"raftarium/viz/internal/pointing"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The room above the stage does not depend on the card that is there now, because a change of it
// moves and scales the servers. Free play has the room of the sentence, and a lesson that of its
// tallest card. A taller card takes the rest from the logs.

// keepServersInPlace returns the areas with a constant room above the stage. If the window is too
// small for that, it returns grown, in which the whole card is above the stage.
func (s *Shell) keepServersInPlace(grown areas, n *needs) areas {
	room := s.headroom(grown.headline.W)
	n.headline = func(float32) float32 { return room }
	a := arrange(s.size, n)
	switch {
	case grown.headline.H <= a.headline.H:
		return a
	case s.headlineIn.ID == headline.SentenceID:
		return grown
	}
	logsBeside := !a.logs.Empty() && a.logs.X > a.stage.X
	if s.showsStops() && !logsBeside { // the logs have already given room
		squeezed := s.headlineIn.Squeezed()
		if squeezed.Height(s.surface(), a.headline.W) <= a.headline.H {
			s.cardParts[0] = squeezed
			return a
		}
	}
	divide := s.divideBelowLogs
	if logsBeside {
		divide = s.divideAboveLogs
	}
	parts := divide(&a)
	firstFits := parts[0].Height(s.surface(), a.headline.W) <= a.headline.H
	logsAreLegible := a.logs.H >= a.scale*(logsHeading+leastLogRow*float32(len(s.view.Servers)))
	if !firstFits || !logsAreLegible || !parts[1].ButtonsFit(s.surface(), a.logs.W) {
		return grown
	}
	s.cardParts = parts
	return a
}

// The heights at which the logs are still legible, at scale 1.
const (
	logsHeading = 22
	leastLogRow = 14.5
)

// divideAboveLogs leaves the first line of the card above the cluster, and puts the rest above the
// logs, which are beside it.
func (s *Shell) divideAboveLogs(a *areas) [2]headline.In {
	lead, rest := s.headlineIn.DivideAtLead()
	column := a.logs
	column.Y = a.headline.Y + widget.Gap
	column.H += a.logs.Y - column.Y
	a.cardRest = widget.CutTop(&column, rest.Height(s.surface(), column.W))
	widget.CutTop(&column, max(widget.Gap, a.logs.Y-column.Y))
	a.logs = column
	a.headline.W = column.X - a.headline.X
	return [2]headline.In{lead, rest}
}

// divideBelowLogs leaves the texts of the card above the cluster, and puts its buttons below the logs,
// next to the bar.
func (s *Shell) divideBelowLogs(a *areas) [2]headline.In {
	text, buttons := s.headlineIn.DivideAtButtons()
	if len(buttons.Buttons) > 0 || buttons.Notice.ID != "" {
		a.cardRest = widget.CutBottom(&a.logs, buttons.Height(s.surface(), a.logs.W))
	}
	return [2]headline.In{text, buttons}
}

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
			if !v.Acts || !narrow(s.size) && !look.bare { // see taskRoom; an action brings the tools back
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
	if !narrow(s.size) || !s.needsTaskRoom() {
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
var widestStopButtons = []ui.Button{closeButton(""), {Label: "Next lesson", Icon: draw.IconChevronRight}, {Label: "Look again"}}

// heightOf returns the height of a card above the stage, without a toast and links.
func (s *Shell) heightOf(c headline.Card, notice ui.Node, width float32) float32 {
	in := s.headlineIn
	in.Card = s.onDevice(c)
	in.Toast = headline.Toast{}
	in.Links = nil
	in.Notice = notice
	return in.Height(s.surface(), width)
}
