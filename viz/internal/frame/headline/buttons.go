package headline

import (
	"strconv"

	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// TryAgainLabel labels the button that restarts a task. Hints refer to it by this name.
const TryAgainLabel = "Try again"

// backToScenarioLabel labels the button that ends an experiment.
const backToScenarioLabel = "Back to the scenario"

// nextID is the Next button's node ID.
const nextID = "stops/next"

// LeaveButton returns the button that closes the stop card.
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

// choiceButtons returns unbound buttons for a question's choices.
func choiceButtons(choices []script.Choice) (buttons []ui.Button) {
	for i, choice := range choices {
		number := strconv.Itoa(i + 1)
		buttons = append(buttons, ui.Button{ID: "choice/" + number, Label: script.Caption(choice.Text), Key: number, IconOnly: true})
	}
	return buttons
}
