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

// The headline's height must not depend on the current card, because every change moves and rescales the servers. Free
// play therefore reserves enough for a plain caption, and a lesson reserves enough for its tallest card. This file
// measures a lesson's cards in advance.
//
// A stop's card has several variants, such as one per answer to its question. All heights are in points.

// Ruler measures cards as if they replaced the one on screen.
type Ruler struct {
	*Source
	Surface widget.Surface
	Shown   *In        // the headline's current contents
	Window  draw.Point // window size
	Width   float32    // headline width
}

// HeightFor returns a height that fits both the given card and a plain caption.
func (r *Ruler) HeightFor(card Card) float32 {
	return max(r.Shown.PlainCaptionHeight(), r.heightOf(card, ui.Node{}))
}

// rulesLink is a placeholder for the link beside a lesson's verdict, which can make the verdict wrap on a phone.
var rulesLink = []ui.Button{{Label: "Rules", Kind: ui.Link}}

// heightOf returns card's height, ignoring toasts and transient links.
func (r *Ruler) heightOf(card Card, notice ui.Node) float32 {
	in := *r.Shown
	in.Card = r.AdaptCard(card)
	in.Toast = Toast{}
	in.Links = nil
	if card.Replies && r.Narrow && r.Guide.InLesson() {
		in.Links = rulesLink
	}
	in.Notice = notice
	return in.Height(r.Surface, r.Width)
}

// HeightCache caches the height of a scenario's tallest stop card, which every layout pass needs.
type HeightCache struct {
	key      heightKey // height is valid only for this key
	measured int       // stops measured so far; the guide may find more later
	height   float32
}

// heightKey holds the settings that invalidate the cached height when they change. The height also depends on Scale and
// Narrow, which follow from window and presenting, and on the title, which isn't tracked. If variantHeight starts to
// depend on another setting, add it here, or the cache will go stale.
type heightKey struct {
	first                                          *lecture.Stop // identifies the list of stops
	window                                         draw.Point
	width                                          float32
	presenting, touch, navigationInBar, hidesTools bool
}

// Height returns the height to reserve for the caption and all the stop cards.
func (cache *HeightCache) Height(r *Ruler) float32 {
	if !r.ShowsStops() {
		return r.Shown.PlainCaptionHeight()
	}
	return max(r.Shown.PlainCaptionHeight(), cache.tallestStop(r), r.taskHeight())
}

// tallestStop returns the height of the tallest stop card. It requires at least one stop, which ShowsStops guarantees.
func (cache *HeightCache) tallestStop(r *Ruler) float32 {
	stops := r.Guide.Stops()
	key := heightKey{
		first: &stops[0], window: r.Window, width: r.Width,
		presenting: r.Presenting, touch: r.Touch, navigationInBar: r.navigationInBar(), hidesTools: r.HidesTools,
	}
	if key != cache.key {
		*cache = HeightCache{key: key}
	}

	// A card is taller while the user can act, because it gains buttons and a notice. Two layouts don't reserve space
	// for that. A phone adds it on demand in taskHeight, and a screen with hidden tools changes anyway when the first
	// action brings them back.
	includesActions := !r.Narrow && !r.HidesTools
	for ; cache.measured < len(stops); cache.measured++ {
		for _, v := range r.Guide.Variants(cache.measured) {
			if includesActions || !v.AllowsActions {
				cache.height = max(cache.height, r.variantHeight(&v))
			}
		}
	}
	return cache.height
}

// taskHeight returns the height of the next task with its longest hint, or 0 if this isn't a phone. A phone can't spare
// that space for the whole lesson, so its servers move once: when the task begins, or earlier when the first client
// appears, since that moves them anyway.
func (r *Ruler) taskHeight() float32 {
	_, inTask := r.Guide.Task()
	gainedClients := r.Base.Config.Clients == 0 && len(r.View.Clients) > 0
	isDue := inTask || gainedClients
	if !r.Narrow || !isDue {
		return 0
	}

	stops := r.Guide.Stops()
	// Current is negative before the first stop. Turn-based tasks have their own screen, so skip them.
	from := max(r.Guide.Current(), 0)
	stopsToTask := slices.IndexFunc(stops[from:], func(stop lecture.Stop) bool { return stop.Task && stop.Turns == nil })
	if stopsToTask < 0 {
		return 0
	}

	task := guide.Variant{AllowsActions: true}
	task.Stop = from + stopsToTask
	task.Text = stops[task.Stop].Text
	height := r.variantHeight(&task)
	for _, hint := range r.File.Hints() {
		task.More = []string{hint}
		height = max(height, r.variantHeight(&task))
	}
	return height
}

// widestButtons stands in for any stop card's buttons during measurement. It must be at least as wide as the real ones.
var widestButtons = []ui.Button{widget.CloseButton(""), {Label: "Next lesson", Icon: draw.IconChevronRight}, {Label: "Look again"}}

// variantHeight returns the height of one variant of a stop's card.
func (r *Ruler) variantHeight(v *guide.Variant) float32 {
	card := Card{Caption: v.Caption.Caption, Options: choiceButtons(v.Choices)}
	card.Title = r.Title + " · " + r.Count(v.Stop)
	for _, m := range pointing.Mentions(r.ForDevice(card.Text)) { // any of these servers may exist by then
		card.Chips = append(card.Chips, Chip{From: m.From, To: m.To, Shape: Follower})
	}
	if v.AllowsActions || !r.navigationInBar() {
		card.Buttons = widestButtons
	}

	// While the user can act, the card gains a line: a paragraph in a presentation, or the footer notice otherwise.
	var notice ui.Node
	if v.AllowsActions && r.Presenting {
		card.More = []string{r.backToLecture()} // or a hint
	} else if v.AllowsActions {
		notice.ID = "past" // any ID reserves the footer
	}
	return r.heightOf(card, notice)
}
