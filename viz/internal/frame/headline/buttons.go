package headline

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// This file makes the buttons that lead through the stops of a lesson. The button Next keeps its ID in all states, but
// changes its label: it is Skip on the way to a stop, and names the next lesson at the end.
//
// In an "experiment", the user has left the lesson's script outside a task. A "cue" is a button amid the servers that
// performs the lesson's next action. c.On binds the effect of a press to an ID, and a later call for the same ID
// replaces that binding. c.OnFor also ties the button to a command, such as "later".

// TryAgainLabel is the label of the button that returns to the start of a task. Hints name it.
const TryAgainLabel = "Try again"

// backToScenarioLabel is the label of the button that ends an experiment.
const backToScenarioLabel = "Back to the scenario"

// nextID is the node of the button that takes the next step.
const nextID = "stops/next"

// LeaveButton returns the button that closes the card of the stops.
func LeaveButton(c widget.Surface) ui.Button {
	b := widget.CloseButton(c.On("stops/leave", Leave{}))
	b.Label = "Leave"
	b.Value = "keeps the run"
	return b
}

// HintButton returns the button that shows one more hint.
func HintButton(c widget.Surface) ui.Button {
	return ui.Button{ID: c.On("stops/hint", Hint{}), Label: "Hint"}
}

// Buttons returns the buttons that move through the stops, the most important first. These are usually Next and
// Back. An unsolved task may put Hint before them, and an experiment has only the way back to the scenario.
func (in *Source) Buttons(c widget.Surface, now *guide.Caption) []ui.Button {
	g := in.Guide
	next := ui.Button{ID: c.OnFor(nextID, Next{}, "later"), Label: "Next", Kind: ui.Primary, Icon: draw.IconChevronRight, IconAfter: true}
	back := in.backButton(c, now)
	// A lesson that hides the tools wants the user to watch the run on its way to the stop, so it offers no Skip.
	runIsSubject := g.PlaysToStop() && in.HidesTools
	isLastStop := g.Following() == guide.NoStop
	switch {
	case in.ShowsCue || runIsSubject: // Next is not highlighted, because the cluster must get the attention
		next.Kind = back.Kind
	case g.PlaysToStop():
		next.Label = "Skip"
		return []ui.Button{next, back}
	case in.inExperiment() && in.ClusterHasPrimaryButton(): // only one button is highlighted
		return []ui.Button{{ID: next.ID, Label: backToScenarioLabel}}
	case in.inExperiment():
		return []ui.Button{{ID: next.ID, Label: backToScenarioLabel, Kind: ui.Primary}}
	case in.AtQuestion: // the user must answer first
		next.Disabled = true
	case isLastStop && g.Demo() != nil: // the stops demonstrate an answer, and have their own last button
		next.Label = g.Demo().Last.Label
	case isLastStop: // Onward leads past the end, for example to the next lesson
		next.Label = in.Onward.Label
		c.On(next.ID, in.Onward.Intent)
	}

	praise, task := g.Task()     // praise is "" until the task is solved
	if task && !g.At(now.Stop) { // the playhead has left the start of the task
		back.Label = TryAgainLabel
		c.On(back.ID, GoToStop(now.Stop))
	}
	if task && praise == "" {
		return in.taskButtons(c, next, back)
	}
	return []ui.Button{next, back}
}

// backButton returns the button Back. After an answer, it returns to the instant of the question instead.
func (in *Source) backButton(c widget.Surface, now *guide.Caption) ui.Button {
	const id = "stops/back"
	if now.Replies { // the caption is the reply to an answer, and Asked is the stop of the question
		return ui.Button{ID: c.On(id, GoToStop(now.Asked)), Label: "Look again"}
	}
	atFirst := now.Stop == 0 && in.Guide.At(0)
	return ui.Button{ID: c.OnFor(id, Previous{}, "earlier"), Label: "Back", Disabled: atFirst || now.Stop == guide.NoStop}
}

// taskButtons returns the buttons of an unsolved task.
func (in *Source) taskButtons(c widget.Surface, next, back ui.Button) []ui.Button {
	next.Label = "Skip"
	next.Kind = ui.Quiet
	next.Icon = draw.NoIcon
	if len(in.File.Hints()) == 0 {
		return []ui.Button{next, back}
	}
	hint := HintButton(c)
	repeats := in.Narrow && in.Guide.TaskOpen() // a phone shows one hint at a time
	hint.Disabled = !in.Guide.HasMoreHints() && !repeats
	return []ui.Button{hint, next, back}
}
