package cluster

import (
	"slices"

	"raftarium/netsim/cluster/script"
)

// noteVerbs are the actions that add a user's sentence to the narration, or stage a lesson.
var noteVerbs = []verb{nonFault(planNote), nonFault(planAsk), nonFault(planHide), nonFault(planPress)}

// Stops returns the notes and questions so far, with any Options. The slice is read-only.
func (w *World) Stops() []Stop { return slices.Clip(w.scriptState.stops) }

func planNote(w *World, a script.Note) (actionFunc, error) {
	return func() string { return w.scriptState.addStop(&w.system, a.Text, nil) }, nil
}

func planAsk(w *World, a script.Ask) (actionFunc, error) {
	return func() string { return w.scriptState.addStop(&w.system, a.Question, &a) }, nil
}

func planHide(w *World, a script.Hide) (actionFunc, error) {
	return func() string {
		w.scriptState.hide(a.Parts)
		return "Hidden parts of the visualizer: " + a.Parts.String()
	}, nil
}

func planPress(_ *World, a script.Press) (actionFunc, error) {
	return func() string { return "The learner presses " + script.Caption(a.Label) }, nil
}
