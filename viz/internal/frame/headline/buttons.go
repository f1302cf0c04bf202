package headline

import (
	"strconv"

	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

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

// choiceButtons returns the buttons for the choices of a question, without their intents.
func choiceButtons(choices []script.Choice) (buttons []ui.Button) {
	for i, choice := range choices {
		number := strconv.Itoa(i + 1)
		buttons = append(buttons, ui.Button{ID: "choice/" + number, Label: script.Caption(choice.Text), Key: number, IconOnly: true})
	}
	return buttons
}
