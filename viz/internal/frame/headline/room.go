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

// The height above the cluster must not depend on the present card, because each change of it moves and scales the
// servers. Free play therefore reserves the height of a plain caption, and a lesson that of its tallest card. This
// file measures the cards that a lesson can show, before it shows them.
//
// A stop's card has several "variants", for example one for each answer to its question. All heights are in points.

// Ruler measures cards as if they stood in the place of the one that is shown.
type Ruler struct {
	*Source
	Surface widget.Surface
	Shown   *In        // the present contents of the headline
	Window  draw.Point // the size of the window
	Width   float32    // the width of the headline
}

// RoomFor returns a height that suffices both for a plain caption and for a card.
func (r *Ruler) RoomFor(card Card) float32 {
	return max(r.Shown.SentenceHeight(), r.heightOf(card, ui.Node{}))
}

// rulesLink stands for the link beside a lesson's verdict, which can make the verdict wrap on a phone.
var rulesLink = []ui.Button{{Label: "Rules", Kind: ui.Link}}

// heightOf returns the height of a card, without a toast and without the links that come and go.
func (r *Ruler) heightOf(card Card, notice ui.Node) float32 {
	in := *r.Shown
	in.Card = r.OnDevice(card)
	in.Toast = Toast{}
	in.Links = nil
	if card.Replies && r.Narrow && r.Guide.InLesson() {
		in.Links = rulesLink
	}
	in.Notice = notice
	return in.Height(r.Surface, r.Width)
}

// Room remembers the tallest card of a scenario's stops, because each layout needs it.
type Room struct {
	conditions roomConditions // height holds for these conditions only
	measured   int            // the number of stops that height covers; the guide may find more later
	height     float32
}

// roomConditions has all that the height of the stops' cards depends on. If variantHeight comes to depend on another
// setting, add that here, or Room keeps a stale height.
type roomConditions struct {
	first                                               *lecture.Stop // identifies the list of stops
	window                                              draw.Point
	width                                               float32
	presenting, touch, barLeadsThroughStops, hidesTools bool
}

// Height returns the room for the caption and all cards of the stops.
func (room *Room) Height(r *Ruler) float32 {
	if !r.ShowsStops() {
		return r.Shown.SentenceHeight()
	}
	return max(r.Shown.SentenceHeight(), room.tallestStop(r), r.taskRoom())
}

// tallestStop returns the height of the tallest card that the stops can show.
// It needs at least one stop, which ShowsStops ensures.
func (room *Room) tallestStop(r *Ruler) float32 {
	stops := r.Guide.Stops()
	now := roomConditions{
		first: &stops[0], window: r.Window, width: r.Width,
		presenting: r.Presenting, touch: r.Touch, barLeadsThroughStops: r.barLeadsThroughStops(), hidesTools: r.HidesTools,
	}
	if now != room.conditions {
		*room = Room{conditions: now}
	}

	// A card is taller while the user can act, because it then has buttons and a notice. Two screens reserve no room
	// for that. A phone gets it only when it is needed, from taskRoom. A screen without tools changes anyway with the
	// user's first action, which brings the tools back.
	includesActions := !r.Narrow && !r.HidesTools
	for ; room.measured < len(stops); room.measured++ {
		for _, v := range r.Guide.Variants(room.measured) {
			if includesActions || !v.Acts {
				room.height = max(room.height, r.variantHeight(&v))
			}
		}
	}
	return room.height
}

// taskRoom returns the height of the next task with its longest hint on a phone, and otherwise 0. A phone cannot
// spare that room for a whole lesson, so its servers move once. That happens when the task begins, or earlier if
// the first client appears, because the client moves the servers anyway.
func (r *Ruler) taskRoom() float32 {
	_, inTask := r.Guide.Task()
	gainedClients := r.Base.Config.Clients == 0 && len(r.View.Clients) > 0
	isDue := inTask || gainedClients
	if !r.Narrow || !isDue {
		return 0
	}

	stops := r.Guide.Stops()
	// Current is negative before the first stop. A task with Turns has a screen of its own, and needs no room here.
	from := max(r.Guide.Current(), 0)
	stopsToTask := slices.IndexFunc(stops[from:], func(stop lecture.Stop) bool { return stop.Task && stop.Turns == nil })
	if stopsToTask < 0 {
		return 0
	}

	task := guide.Variant{Acts: true}
	task.Stop = from + stopsToTask
	task.Text = stops[task.Stop].Text
	height := r.variantHeight(&task)
	for _, hint := range r.File.Hints() {
		task.More = []string{hint}
		height = max(height, r.variantHeight(&task))
	}
	return height
}

// widestButtons stands for the buttons on the card of any stop. It is only measured, so it must be at least as wide
// as the real ones.
var widestButtons = []ui.Button{widget.CloseButton(""), {Label: "Next lesson", Icon: draw.IconChevronRight}, {Label: "Look again"}}

// variantHeight returns the height of a stop's card with one of its captions.
func (r *Ruler) variantHeight(v *guide.Variant) float32 {
	card := Card{Caption: v.Caption.Caption, Options: choiceButtons(v.Choices)}
	card.Title = r.Title + " · " + r.Count(v.Stop)
	for _, m := range pointing.Mentions(r.ForDevice(card.Text)) { // the run may have each of them by then
		card.Chips = append(card.Chips, Chip{From: m.From, To: m.To, Shape: Follower})
	}
	if v.Acts || !r.barLeadsThroughStops() {
		card.Buttons = widestButtons
	}

	// While the user can act (v.Acts), the card has one more line: a paragraph in a presentation, and otherwise the
	// notice in the foot line below the text.
	var notice ui.Node
	if v.Acts && r.Presenting {
		card.More = []string{r.backToLecture()} // or a hint
	} else if v.Acts {
		notice.ID = "past" // any ID reserves the foot line
	}
	return r.heightOf(card, notice)
}
