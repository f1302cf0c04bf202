package navigation

import (
	"strconv"

	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// While a case's question is open, each of its steps has a button and a key that show it again.

// stepKey returns the key for the step with 0-based index i. It's a letter, because the digits answer the question.
func stepKey(i int) string { return string(rune('A' + i)) }

// StepForKey returns the intent of the key that shows a case's step again. ok is false if name isn't such a key now.
func StepForKey(g *guide.Guide, name string) (intent GoToStop, ok bool) {
	if !g.Case.Choosing() {
		return 0, false
	}
	for i, stop := range g.Case.Steps() {
		if name == stepKey(i) {
			return GoToStop(stop), true
		}
	}
	return 0, false
}

// StepButtons returns a button for each step of a case, or nil unless the user is choosing an answer.
func StepButtons(c widget.Surface, s *State) (buttons []ui.Button) {
	if !s.Guide.Case.Choosing() {
		return nil
	}
	for i, stop := range s.Guide.Case.Steps() {
		number := strconv.Itoa(i + 1)
		b := ui.Button{
			ID:       c.On("stops/step/"+number, GoToStop(stop)),
			Label:    number,
			Name:     "See step " + number + " again",
			Selected: s.Guide.Current() == stop,
		}
		if !s.Narrow {
			b.Label = "Step " + number
			b.Key = stepKey(i)
		}
		buttons = append(buttons, b)
	}
	return buttons
}
