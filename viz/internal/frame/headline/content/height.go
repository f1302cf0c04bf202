package content

import (
	"slices"

	"raftarium/internal/teach/lecture"
	"raftarium/viz/internal/caption/pointing"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/frame/navigation"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// HeightCache finds the height to reserve for the headline. That height must not depend on the current card, because
// every change moves and rescales the servers. So a lesson reserves enough for its tallest card.
type HeightCache struct {
	ruler    ruler // tallest is valid only for this ruler
	measured int   // stops measured so far; the guide may find more later
	tallest  float32
}

// Height returns a height, in points, that fits a plain caption and each of the stop cards.
func (cache *HeightCache) Height(c widget.Surface, in *Source, screen headline.Screen, width float32) float32 {
	if !in.ShowsStops() {
		return screen.PlainCaptionHeight()
	}
	stops := in.Guide.Stops() // not empty, because they're shown
	r := ruler{
		screen: screen, width: width, controlHeight: c.ControlHeight(),
		firstStop: &stops[0], title: in.Title,
		touch: in.Touch, inLesson: in.Guide.InLesson(), navigationInBar: in.UsesBar(),
	}
	if r != cache.ruler {
		*cache = HeightCache{ruler: r}
	}

	// A card is taller while the user can act, because it gains buttons and a notice. Two layouts don't reserve space
	// for that. A phone adds it on demand in taskHeight, and a screen with hidden tools changes anyway when the first
	// action brings them back.
	includesActions := !screen.Narrow && !screen.HidesTitle
	for ; cache.measured < len(stops); cache.measured++ {
		for _, v := range in.Guide.Variants(cache.measured) {
			if includesActions || !v.AllowsActions {
				cache.tallest = max(cache.tallest, r.height(c, &v, in.Count(v.Stop)))
			}
		}
	}
	return max(screen.PlainCaptionHeight(), cache.tallest, taskHeight(c, in, r))
}

// taskHeight returns the height of the next task with its longest hint, or 0 if this isn't a phone. A phone can't spare
// that space for the whole lesson, so its servers move once: when the task begins, or earlier when the first client
// appears, since that moves them anyway.
func taskHeight(c widget.Surface, in *Source, r ruler) float32 {
	gainedClients := in.Base.Config.Clients == 0 && len(in.View.Clients) > 0
	isDue := in.Guide.InTask() || gainedClients
	if !in.Narrow || !isDue {
		return 0
	}

	stops := in.Guide.Stops()
	// Current is negative before the first stop. Turn-based tasks have their own screen, so skip them.
	from := max(in.Guide.Current(), 0)
	stopsToTask := slices.IndexFunc(stops[from:], func(stop lecture.Stop) bool { return stop.Task && stop.Turns == nil })
	if stopsToTask < 0 {
		return 0
	}

	task := guide.Variant{AllowsActions: true}
	task.Stop = from + stopsToTask
	task.Text = stops[task.Stop].Text
	count := in.Count(task.Stop)
	height := r.height(c, &task, count)
	for _, hint := range in.File.Hints() {
		task.More = []string{hint}
		height = max(height, r.height(c, &task, count))
	}
	return height
}

// ruler measures stop cards before they're shown. It's also the key of a [HeightCache], so a change to any field
// discards the cached height. That's why it gets its inputs as fields, and never sees the Source.
type ruler struct {
	screen        headline.Screen
	width         float32
	controlHeight float32       // larger on a touch screen
	firstStop     *lecture.Stop // identifies the list of stops
	title         string

	touch, inLesson, navigationInBar bool
}

// rulesLink stands in for the link beside a lesson's verdict, which can make the verdict wrap on a phone.
var rulesLink = []ui.Button{{Label: "Rules", Kind: ui.Link}}

// height measures one variant of a stop's card, such as the feedback on one answer. count is the stop's position, as in
// "3 of 8". Toasts and transient links don't count.
func (r ruler) height(c widget.Surface, v *guide.Variant, count string) float32 {
	in := headline.In{Screen: r.screen}
	in.Caption = forDevice(v.Caption.Caption, r.touch)
	in.Title = r.title + " · " + count
	in.Options = choiceButtons(v.Choices)
	for _, m := range pointing.Mentions(in.Text) { // any of these servers may exist by then
		in.Chips = append(in.Chips, headline.Chip{From: m.From, To: m.To, Shape: headline.Follower})
	}

	hasButtons := v.AllowsActions || !r.navigationInBar
	if hasButtons && !r.screen.Presenting {
		in.Buttons = navigation.WidestButtons
	}
	if in.Replies && r.screen.Narrow && r.inLesson {
		in.Links = rulesLink
	}

	// While the user can act, the card gains a line: a paragraph in a presentation, or the footer notice otherwise.
	if v.AllowsActions && r.screen.Presenting {
		in.More = []string{navigation.BackToLecture(r.touch)} // or a hint
	} else if v.AllowsActions {
		in.Notice.ID = "past" // any ID reserves the footer
	}
	return in.Height(c, r.width)
}
