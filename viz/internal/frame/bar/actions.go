package bar

import (
	"raftarium/internal/words"
	"raftarium/raft"
	"raftarium/viz/internal/frame/navigation"
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The left side of the bar holds the main actions, such as Fire and Crash, or Next and Back while the user is just
// reading a lesson. Each button has a fixed-width slot, so nothing shifts under the pointer when a label changes from
// "Crash" to "Restart".
//
// Stops.HidesTools means that the lesson hides everything but its navigation controls. A button's Value is for screen
// readers.

// CounterID is the stop counter's node ID. The counter occupies a slot but isn't a button.
const CounterID = "stops/count"

// stepsLabelID identifies the text before the buttons of a case's steps, which isn't a button either.
const stepsLabelID = "stops/steps"

// slot is a button and its width in points.
type slot struct {
	ui.Button
	width float32
}

// Slot widths, in points.
const (
	fireWidth       = 150
	cutWidth        = 108
	shortCutWidth   = 96
	crashWidth      = 130
	shortCrashWidth = 88
	loseWidth       = 128
	moreWidth       = 72
	endWidth        = 160

	nextWidth    = 140
	backWidth    = 112
	counterWidth = 66
	leaveWidth   = 60

	otherFutureWidth = 130
	shortBackWidth   = 68

	stepWidth            = 104
	stepsLabelWidth      = 110
	shortStepsLabelWidth = 60
	caseBackWidth        = 58

	chapterWidth      = 160
	shortChapterWidth = 96
)

// widthOf returns the total width of slots, including gaps.
func widthOf(slots []slot) float32 {
	width := float32(-widget.Gap)
	for _, s := range slots {
		width += s.width + widget.Gap
	}
	return width
}

// slots returns the buttons for the left side of the bar. short selects the compact set.
func (in *In) slots(c widget.Surface, short bool) []slot {
	switch {
	case in.Recording != nil:
		return []slot{{in.endButton(c), endWidth}, in.moreSlot()}
	case in.Stops.OnlyReading():
		return in.stopSlots(c)
	}
	slots := in.actionSlots(short)
	for i := range slots {
		widget.Highlight(&slots[i].Button, in.Highlighted)
	}
	return slots
}

// stopSlots returns the navigation buttons and the stop counter.
func (in *In) stopSlots(c widget.Surface) []slot {
	caption := in.Stops.Guide.Caption()
	buttons := in.Stops.Buttons(c, &caption)
	// Buttons returns a different list during an unsolved task or an experiment, but the caller's OnlyReading check
	// rules out both.
	next, back := buttons[0], buttons[1]
	if in.Stops.Guide.InCase() {
		return in.caseSlots(c, next, back)
	}
	counter := ui.Button{ID: CounterID, Label: in.Stops.Count(caption.Stop)}
	slots := []slot{{next, nextWidth}, {back, backWidth}, {counter, counterWidth}}
	if other := in.Stops.OtherFuture; other.Intent != nil {
		if in.Stops.Narrow { // replace the counter
			slots = []slot{{next, nextWidth}, {back, shortBackWidth}}
		}
		slots = append(slots, slot{ui.Button{ID: c.On("lesson/switch", other.Intent), Label: other.Label}, otherFutureWidth})
	}
	switch {
	case !in.Stops.HidesTools:
		return append(slots, slot{navigation.LeaveButton(c), leaveWidth})
	case in.Stops.Chapter.Intent == nil: // no book link, and Leave isn't needed because the top bar offers free play
		return slots
	}

	chapter := ui.Button{ID: c.On("stops/chapter", in.Stops.Chapter.Intent), Label: in.Stops.Chapter.Label, Kind: ui.Link}
	if in.Stops.Narrow { // replace the counter
		chapter.Label = "Chapter"
		return append(slots[:2], slot{chapter, shortChapterWidth})
	}
	return append(slots, slot{chapter, chapterWidth})
}

// caseSlots returns a case's navigation buttons. It has no counter, because its headings count the steps. While the user
// is choosing, each step has a button. On a phone, these replace Next.
func (in *In) caseSlots(c widget.Surface, next, back ui.Button) []slot {
	slots := []slot{{next, nextWidth}, {back, backWidth}}
	steps := navigation.StepButtons(c, in.Stops)
	if steps == nil {
		return slots
	}

	if in.Stops.Narrow {
		slots = []slot{{ui.Button{ID: stepsLabelID, Label: "See step"}, shortStepsLabelWidth}}
		for _, b := range steps {
			slots = append(slots, slot{b, ui.TouchLeast})
		}
		return append(slots, slot{back, caseBackWidth})
	}
	slots = append(slots, slot{ui.Button{ID: stepsLabelID, Label: "Look again:"}, stepsLabelWidth})
	for _, b := range steps {
		slots = append(slots, slot{b, stepWidth})
	}
	return slots
}

// actionSlots returns the main action buttons. See [IsShort] for the effect of short.
func (in *In) actionSlots(short bool) []slot {
	fire, crash := slot{in.fireButton(), fireWidth}, in.crashButton()
	if short {
		return []slot{fire, {in.cutButton(), shortCutWidth}, {crash, shortCrashWidth}, in.moreSlot()}
	}
	// Move the target from Value into the label: "Crash S2".
	crash.Label += " " + crash.Value
	crash.Value = ""
	lose := choices.LoseButton(in.Commands, in.Targets.View)
	return []slot{fire, {in.cutButton(), cutWidth}, {crash, crashWidth}, {lose, loseWidth}, in.moreSlot()}
}

func (in *In) moreSlot() slot {
	b := in.Commands.Button("more", "More")
	b.Selected = in.MoreOpen
	return slot{b, moreWidth}
}

// endButton returns the button that goes to the end of a recording.
func (in *In) endButton(c widget.Surface) ui.Button {
	b := ui.Button{ID: c.On("recording/failure", GoToEnd{}), Label: "Go to the end"}
	if in.Recording.Failure == nil {
		return b
	}
	b.Label = "Go to the failure"
	if !in.Alarm { // not yet paused at a violation
		b.Kind = ui.Primary
	}
	return b
}

func (in *In) fireButton() ui.Button {
	b := in.Commands.Button("fire", in.Targets.FireLabel())
	if in.Targets.View.Active == 0 { // no active clients
		b.Label = "No clients"
		b.Value = choices.NoClients
		b.Disabled = true
	}
	return b
}

// cutButton returns the Partition button, or Heal if any link is cut.
func (in *In) cutButton() ui.Button {
	v := in.Targets.View
	if len(v.Network.Cuts) > 0 {
		return in.Commands.Button("heal", "Heal")
	}
	b := in.Commands.Button("partition", "Partition")
	b.Disabled = len(v.Servers) < 2
	return b
}

// crashButton returns a button that crashes or restarts the selected server or, if none is selected, crashes the
// leader. Its Value names the target. Hovering over a server doesn't affect the label.
func (in *In) crashButton() ui.Button {
	t := in.Targets
	b := in.Commands.Button("crash", "Crash")
	if t.Selected.Server == raft.None {
		b.Value = "leader"
		b.Disabled = t.Leader() == raft.None
		return b
	}

	b.Value = words.Name(t.Selected.Server)
	if server := t.View.Server(t.Server()); server == nil {
		b.Disabled = true
	} else if !server.Up {
		b.Label = "Restart"
	}
	return b
}
