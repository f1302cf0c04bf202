package headline

import (
	"strconv"

	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// This file makes the card of a stop. While the user only reads, Next and Back are in the bottom bar. While the user
// acts, in a task or an experiment, the bar needs its room for the actions, so these buttons move onto the card.
//
// A "task" asks the user to act. An "experiment" is an action outside a task. The "automatic caption" is the sentence
// that the program writes about the run, whereas the text of a stop comes from the scenario's author.

// HintID is the ID of the first hint on the card of a task. A phone and a presentation show only one hint at a
// time.
const HintID = "caption/more/1"

// ShowsStops reports whether the card of the stops replaces the automatic caption. A scenario that plays through
// its notes without pausing gets no such card on a phone, which has no room for the buttons.
func (in *Source) ShowsStops() bool {
	return in.Guide.PausesAtStops() || (in.Guide.Active() && !in.Narrow)
}

// OnlyReading reports whether the user only follows the stops. Their buttons then replace the actions in
// the bar, far from the choices, so that a second click on Next answers no question.
func (in *Source) OnlyReading() bool {
	onlyReads := !in.Guide.InUnscriptedFuture()
	if praise, inTask := in.Guide.Task(); inTask {
		onlyReads = praise != "" // only a solved task has praise
	}
	return onlyReads && in.barLeadsThroughStops()
}

// barLeadsThroughStops reports whether the bar has the buttons of the stops while the user only follows them.
// It depends on the scenario and the screen, whereas OnlyReading also depends on what the user is doing. In a wide
// window with tools, a scenario that is no lesson has these buttons on its card instead.
func (in *Source) barLeadsThroughStops() bool {
	return in.Guide.PausesAtStops() && (in.Guide.InLesson() || in.Narrow || in.HidesTools)
}

// inExperiment reports whether the user has left the script outside a task.
func (in *Source) inExperiment() bool {
	_, inTask := in.Guide.Task()
	return in.Guide.InUnscriptedFuture() && !inTask
}

// Count returns the position of a stop: "3 of 8".
func (in *Source) Count(stop int) string {
	return strconv.Itoa(stop+1) + " of " + strconv.Itoa(len(in.Guide.Stops()))
}

// CurrentCount returns the position of the stop that the card shows, or "" if it shows none.
func (in *Source) CurrentCount() string {
	if !in.Guide.Active() {
		return ""
	}
	if stop := in.Guide.Caption().Stop; stop != guide.NoStop {
		return in.Count(stop)
	}
	return ""
}

// StopCard returns the card of a scenario with stops: the caption, the choices of a question, and
// the way to the next stop.
func (in *Source) StopCard(c widget.Surface) Card {
	now := in.shownCaption()
	card := Card{ID: "caption", Caption: now.Caption}
	// Hints appear below the text one by one, and Grows keeps the size of the text constant meanwhile.
	card.Grows = in.Guide.TaskOpen() && len(in.File.Hints()) > 0
	if in.inExperiment() { // the text is then the automatic caption
		in.pointByCaption(&card)
	} else {
		in.pointByWords(&card, &now)
	}

	card.Title = in.Title
	barHasCount := in.OnlyReading() || in.Presenting
	if now.Stop != guide.NoStop && !barHasCount {
		card.Title += " · " + in.Count(now.Stop)
	}

	card.Options = choiceButtons(now.Choices)
	for i, option := range card.Options {
		c.On(option.ID, Predict(i))
	}
	if !in.OnlyReading() {
		card.Buttons = append([]ui.Button{LeaveButton(c)}, in.Buttons(c, &now)...)
	}
	return card
}

// shownCaption returns the caption for this screen.
func (in *Source) shownCaption() (now guide.Caption) {
	if in.Presenting {
		now = in.SlideCaption()
	} else {
		now = in.Guide.Caption()
	}
	hasRoomForOneHint := in.Presenting || in.Narrow
	if in.Guide.TaskOpen() && hasRoomForOneHint {
		now.More = now.More[max(len(now.More)-1, 0):] // More has the hints; keep the latest
	}
	return now
}

// choiceButtons returns the buttons for the choices of a question, without their intents.
func choiceButtons(choices []script.Choice) (buttons []ui.Button) {
	for i, choice := range choices {
		number := strconv.Itoa(i + 1)
		buttons = append(buttons, ui.Button{ID: "choice/" + number, Label: script.Caption(choice.Text), Key: number, IconOnly: true})
	}
	return buttons
}
