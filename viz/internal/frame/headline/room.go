package headline

import (
	"slices"

	"raftarium/netsim/cluster/lecture"
	"raftarium/viz/draw"
	"raftarium/viz/internal/caption/pointing"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The room above the stage does not depend on the card that is there now, because a change of it moves
// and scales the servers. Free play has the room of the sentence, and a lesson that of its tallest card.

// Ruler measures cards in the place of the one that is shown.
type Ruler struct {
	*Source
	Surface widget.Surface
	Shown   *In
	Window  draw.Point // its size
	Width   float32    // of the card
}

// RoomFor returns the room for the sentence or a card.
func (r *Ruler) RoomFor(card Card) float32 {
	return max(r.Shown.SentenceHeight(), r.heightOf(card, ui.Node{}))
}

// heightOf returns the height of a card, without a toast and links.
func (r *Ruler) heightOf(card Card, notice ui.Node) float32 {
	in := *r.Shown
	in.Card = r.OnDevice(card)
	in.Toast = Toast{}
	in.Links = nil
	in.Notice = notice
	return in.Height(r.Surface, r.Width)
}

// Room remembers the tallest card of a scenario's stops, because each layout needs it.
type Room struct {
	look     look
	measured int // the number of stops
	height   float32
}

// look has all that the height of the stops' cards depends on.
type look struct {
	first                                  *lecture.Stop // identifies the list of stops
	window                                 draw.Point
	width                                  float32
	presenting, touch, readsInBar, minimal bool
}

// Height returns the room for the sentence and all cards of the stops.
func (room *Room) Height(r *Ruler) float32 {
	if !r.ShowsStops() {
		return r.Shown.SentenceHeight()
	}
	return max(r.Shown.SentenceHeight(), room.tallestStop(r), r.taskRoom())
}

// tallestStop returns the height of the tallest card that the stops can show.
func (room *Room) tallestStop(r *Ruler) float32 {
	stops := r.Guide.Stops()
	now := look{&stops[0], r.Window, r.Width, r.Presenting, r.Touch, r.readsInBar(), r.Minimal}
	if now != room.look {
		*room = Room{look: now}
	}
	// A phone has taskRoom instead, and an action brings hidden tools back.
	includesActions := !r.Narrow && !r.Minimal
	for ; room.measured < len(stops); room.measured++ {
		for _, v := range r.Guide.Variants(room.measured) {
			if includesActions || !v.Acts {
				room.height = max(room.height, r.variantHeight(&v))
			}
		}
	}
	return room.height
}

// taskRoom returns the height of a task with its longest hint on a phone, and otherwise 0. A phone
// cannot spare that room for a whole lesson, so its servers move once: when the task begins, or when
// the first client before it moves them anyway.
func (r *Ruler) taskRoom() float32 {
	_, inTask := r.Guide.Task()
	gainedClients := r.Base.Config.Clients == 0 && len(r.View.Clients) > 0
	isDue := inTask || gainedClients
	if !r.Narrow || !isDue {
		return 0
	}
	stops, from := r.Guide.Stops(), max(r.Guide.Current(), 0)
	later := slices.IndexFunc(stops[from:], func(stop lecture.Stop) bool { return stop.Task && stop.Turns == nil })
	if later < 0 {
		return 0
	}

	task := guide.Variant{Acts: true}
	task.Stop = from + later
	task.Text = stops[task.Stop].Text
	height := r.variantHeight(&task)
	for _, hint := range r.File.Hints() {
		task.More = []string{hint}
		height = max(height, r.variantHeight(&task))
	}
	return height
}

// widestButtons stands for the buttons on the card of any stop.
var widestButtons = []ui.Button{widget.CloseButton(""), {Label: "Next lesson", Icon: draw.IconChevronRight}, {Label: "Look again"}}

// variantHeight returns the height of a stop's card with one of its captions.
func (r *Ruler) variantHeight(v *guide.Variant) float32 {
	card := Card{Caption: v.Caption.Caption, Options: choiceButtons(v.Choices)}
	card.Title = r.Title + " · " + r.Count(v.Stop)
	for _, m := range pointing.Mentions(r.ForDevice(card.Text)) { // the run may have each of them by then
		card.Chips = append(card.Chips, Chip{From: m.From, To: m.To, Shape: Follower})
	}
	if v.Acts || !r.readsInBar() {
		card.Buttons = widestButtons
	}

	var notice ui.Node
	if v.Acts && r.Presenting {
		card.More = []string{r.backToLecture()} // or a hint
	} else if v.Acts {
		notice.ID = "past"
	}
	return r.heightOf(card, notice)
}
