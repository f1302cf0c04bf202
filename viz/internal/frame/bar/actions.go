package bar

import (
	"raftarium/internal/words"
	"raftarium/raft"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The left part of the bar has the main actions, such as Fire and Crash. While the user only reads the stops of a
// lesson, it has Next and Back instead. Each button has a slot of a fixed width, so that no button moves under the
// pointer when a label changes from "Crash" to "Restart".
//
// Stops.HidesTools means that the lesson hides all controls except those that lead through its stops. The Value of a
// button is a text for screen readers.

// CounterID is the node with the number of the stop. It has a slot, but is no button.
const CounterID = "stops/count"

// slot is a button of the bar with its width in points.
type slot struct {
	ui.Button
	width float32
}

// The widths of the slots, in points.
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

	chapterWidth      = 160
	shortChapterWidth = 96
)

// widthOf returns the width of slots with the gaps between them.
func widthOf(slots []slot) float32 {
	width := float32(-widget.Gap)
	for _, s := range slots {
		width += s.width + widget.Gap
	}
	return width
}

// slots returns the buttons at the left of the bar. short selects the fewer and narrower buttons of a narrow bar.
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

// stopSlots returns the buttons that lead through the stops, and the number of the current stop.
func (in *In) stopSlots(c widget.Surface) []slot {
	now := in.Stops.Guide.Caption()
	buttons := in.Stops.Buttons(c, &now)
	// Buttons returns another list in an unsolved task or an experiment. The caller has checked OnlyReading, which
	// excludes a task that is not solved, and an experiment outside a task.
	next, back := buttons[0], buttons[1]
	counter := ui.Button{ID: CounterID, Label: in.Stops.Count(now.Stop)}
	slots := []slot{{next, nextWidth}, {back, backWidth}, {counter, counterWidth}}
	switch {
	case !in.Stops.HidesTools:
		return append(slots, slot{headline.LeaveButton(c), leaveWidth})
	case in.Stops.Chapter.Intent == nil: // no link to the book; the top bar leads to free play, so Leave is not needed
		return slots
	}

	chapter := ui.Button{ID: c.On("stops/chapter", in.Stops.Chapter.Intent), Label: in.Stops.Chapter.Label, Kind: ui.Link}
	if in.Stops.Narrow { // it takes the place of the counter
		chapter.Label = "Chapter"
		return append(slots[:2], slot{chapter, shortChapterWidth})
	}
	return append(slots, slot{chapter, chapterWidth})
}

// actionSlots returns the buttons of the main actions. In a short bar, Crash does not name its target, and "Lose a
// reply" moves to the drawer More.
func (in *In) actionSlots(short bool) []slot {
	fire, crash := slot{in.fireButton(), fireWidth}, in.crashButton()
	if short {
		return []slot{fire, {in.cutButton(), shortCutWidth}, {crash, shortCrashWidth}, in.moreSlot()}
	}
	// crashButton has put the target into Value. Here it becomes part of the label: "Crash S2".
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
	if !in.Alarm { // a violation has not stopped time yet
		b.Kind = ui.Primary
	}
	return b
}

func (in *In) fireButton() ui.Button {
	b := in.Commands.Button("fire", in.Targets.FireLabel())
	if in.Targets.View.Active == 0 { // the number of active clients
		b.Label = "No clients"
		b.Value = choices.NoClients
		b.Disabled = true
	}
	return b
}

// cutButton returns the button that cuts the network, or heals it if it is cut.
func (in *In) cutButton() ui.Button {
	v := in.Targets.View
	if len(v.Network.Cuts) > 0 {
		return in.Commands.Button("heal", "Heal")
	}
	b := in.Commands.Button("partition", "Partition")
	b.Disabled = len(v.Servers) < 2
	return b
}

// crashButton returns the button that crashes or restarts the selected server, or crashes the leader. Its
// value names the target. A server under the pointer changes no label.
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
