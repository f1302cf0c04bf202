package cluster

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
)

// noteVerbs are the actions that add a user's sentence to the narration, or stage a lesson.
var noteVerbs = []verb{nonFault(planNote), nonFault(planAsk), nonFault(planHide), nonFault(planPress)}

// Stop is a note or a question of a run. A lecture pauses there.
type Stop struct {
	Event     netsim.EventID // equals World.Events directly after it
	At        netsim.Time
	Text      string       // the note or the question, through script.Caption
	Ask       *script.Ask  // nil for a note; read-only
	Triggered bool         // it is the action of a "when"
	Hidden    script.Parts // see View.Hidden
}

// Stops returns the notes and questions so far, with any Options. The slice is read-only.
func (w *World) Stops() []Stop { return slices.Clip(w.scriptState.stops) }

func planNote(w *World, a script.Note) (actionFunc, error) {
	return func() string { return w.addStop(a.Text, nil) }, nil
}

func planAsk(w *World, a script.Ask) (actionFunc, error) {
	return func() string { return w.addStop(a.Question, &a) }, nil
}

func planHide(w *World, a script.Hide) (actionFunc, error) {
	return func() string {
		w.scriptState.hidden = a.Parts
		return "Hidden parts of the visualizer: " + a.Parts.String()
	}, nil
}

func planPress(_ *World, a script.Press) (actionFunc, error) {
	return func() string { return "The learner presses " + script.Caption(a.Label) }, nil
}

// addStop records the current action as a stop, and returns its caption.
func (w *World) addStop(text string, ask *script.Ask) string {
	state := &w.scriptState
	text = script.Caption(text)
	state.stops = append(state.stops, Stop{Event: w.event, At: w.Now(), Text: text, Ask: ask, Triggered: state.cause != 0, Hidden: state.hidden})
	return text
}
