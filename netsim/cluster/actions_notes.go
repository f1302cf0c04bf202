package cluster

import "raftarium/netsim/cluster/script"

// noteVerbs are the actions that add a user's text to the narration or control a lesson's presentation.
var noteVerbs = []verb{nonFault(planNote), nonFault(planAsk), nonFault(planHide), nonFault(planPress)}

func planNote(_ *system, a script.Note) (actionFunc, error) {
	return func(w *World) string { return w.scriptState.addStop(&w.system, a.Text, nil) }, nil
}

func planAsk(_ *system, a script.Ask) (actionFunc, error) {
	return func(w *World) string { return w.scriptState.addStop(&w.system, a.Question, &a) }, nil
}

func planHide(_ *system, a script.Hide) (actionFunc, error) {
	return func(w *World) string {
		w.scriptState.hidden = a.Parts
		return "Hidden parts of the visualizer: " + a.Parts.String()
	}, nil
}

func planPress(_ *system, a script.Press) (actionFunc, error) {
	return func(*World) string { return "The student presses " + script.Caption(a.Label) }, nil
}
