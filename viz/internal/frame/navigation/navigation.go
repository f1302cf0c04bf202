// Package navigation decides which buttons lead through a scenario's stops, and whether they go on the stop's card or
// in the bottom bar. It only reads from the guide, which tracks the current stop, so the buttons act through intents.
//
//   - A stop is a point where a lesson pauses.
//   - A task asks the user to act, while an experiment is an action taken outside a task.
//   - A cue is a button in the cluster view that performs the lesson's next action.
//   - An embed is a presentation inside another page.
package navigation

import (
	"strconv"

	"raftarium/internal/teach/scenarios"
	"raftarium/viz/draw"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

const (
	nextID              = "stops/next"
	tryAgainLabel       = "Try again" // hints refer to the button by this name
	backToScenarioLabel = "Back to the scenario"
)

// State is the user's place among the stops, and the kind of screen that shows them.
type State struct {
	Guide   *guide.Guide
	File    *scenarios.Scenario // supplies the hints
	Onward  widget.Item         // where to go after the last stop
	Chapter widget.Item         // optional link to the book, shown at the last stop
	// OtherFuture, if set, jumps between the two futures of a rule's demonstration.
	OtherFuture widget.Item

	Narrow          bool // use the phone layout
	Touch           bool // there may be no mouse or keyboard
	Presenting      bool
	Embedded        bool
	HidesTools      bool // the bars show only the controls for navigating stops
	ShowsCue        bool
	SuggestsTimeout bool // the caption points to a Time out button in the cluster view
	AtQuestion      bool // the run is waiting for the user to answer a question
}

// ClusterHasPrimaryButton reports whether the highlighted button is in the cluster view.
func (s *State) ClusterHasPrimaryButton() bool { return s.ShowsCue || s.SuggestsTimeout }

// OnlyReading reports whether the user is just following the stops. If so, the navigation buttons replace the bar's
// actions. That keeps them far from the choices, so a second click on Next can't answer a question. During a task or an
// experiment the bar is needed for actions, so they move onto the card.
func (s *State) OnlyReading() bool { return s.UsesBar() && !s.Guide.TaskOpen() && !s.InExperiment() }

// UsesBar reports whether the navigation buttons go in the bar while the user is just reading. Unlike
// OnlyReading, it depends only on the scenario and the screen. In a wide window with tools, scenarios other than
// lessons keep these buttons on the card.
func (s *State) UsesBar() bool {
	return s.Guide.PausesAtStops() && (s.Guide.InLesson() || s.Narrow || s.HidesTools)
}

// InExperiment reports whether the user has left the script outside a task.
func (s *State) InExperiment() bool {
	return s.Guide.InUnscriptedFuture() && !s.Guide.InTask()
}

// Count formats a stop's position, as in "3 of 8".
func (s *State) Count(stop int) string {
	return strconv.Itoa(stop+1) + " of " + strconv.Itoa(len(s.Guide.Stops()))
}

// CurrentCount returns Count for the stop on the card, or "" if there is none.
func (s *State) CurrentCount() string {
	if !s.Guide.Active() || s.Guide.Caption().Stop == guide.NoStop {
		return ""
	}
	return s.Count(s.Guide.Caption().Stop)
}

// WidestButtons stands in for [LeaveButton] and [State.Buttons] when a card is measured, so widen it if you add a button.
var WidestButtons = []ui.Button{widget.CloseButton(""), {Label: "Next lesson", Icon: draw.IconChevronRight}, {Label: "Look again"}}

// Buttons returns the navigation buttons, most important first. These are usually Next and Back. An unsolved task may
// put Hint before them, and an experiment has only "Back to the scenario". Next always has the same ID, and calling c.On
// again with that ID replaces the earlier binding.
func (s *State) Buttons(c widget.Surface, caption *guide.Caption) []ui.Button {
	g := s.Guide
	next := ui.Button{ID: c.OnFor(nextID, Next{}, "later"), Label: "Next", Kind: ui.Primary, Icon: draw.IconChevronRight, IconAfter: true}
	back := s.backButton(c, caption)
	// A lesson that hides the tools wants the user to watch the run between stops, so it doesn't offer Skip.
	runIsSubject := g.PlaysToStop() && s.HidesTools
	isLastStop := g.Following() == guide.NoStop
	switch {
	case s.ShowsCue || runIsSubject: // don't draw attention away from the cluster
		next.Kind = back.Kind
	case g.PlaysToStop():
		next.Label = "Skip"
		return []ui.Button{next, back}
	case s.InExperiment() && s.ClusterHasPrimaryButton(): // only one button is highlighted
		return []ui.Button{{ID: next.ID, Label: backToScenarioLabel}}
	case s.InExperiment():
		return []ui.Button{{ID: next.ID, Label: backToScenarioLabel, Kind: ui.Primary}}
	case s.AtQuestion: // the user must answer first
		next.Disabled = true
	case g.Case.Choosing(): // the next thing to do is to answer
		next.Kind = back.Kind
	case isLastStop && g.Demo() != nil: // an answer's demo supplies its own final label
		next.Label = g.Demo().Last.Label
	case isLastStop: // Onward leads past the end, for example to the next lesson
		next.Label = s.Onward.Label
		c.On(next.ID, s.Onward.Intent)
	}

	if g.InTask() && !g.At(caption.Stop) { // the playhead has left the start of the task
		back.Label = tryAgainLabel
		c.On(back.ID, GoToStop(caption.Stop))
	}
	if g.TaskOpen() {
		return s.taskButtons(c, next, back)
	}
	return []ui.Button{next, back}
}

// backButton returns the Back button or, after an answer, a button that rewinds to the question.
func (s *State) backButton(c widget.Surface, caption *guide.Caption) ui.Button {
	const id = "stops/back"
	if caption.Replies { // caption.Asked is the stop whose question was just answered
		return ui.Button{ID: c.On(id, GoToStop(caption.Asked)), Label: "Look again"}
	}
	atFirst := caption.Stop == 0 && s.Guide.At(0)
	return ui.Button{ID: c.OnFor(id, Previous{}, "earlier"), Label: "Back", Disabled: atFirst || caption.Stop == guide.NoStop}
}

// taskButtons returns the buttons for an unsolved task.
func (s *State) taskButtons(c widget.Surface, next, back ui.Button) []ui.Button {
	next.Label = "Skip"
	next.Kind = ui.Quiet
	next.Icon = draw.NoIcon
	if len(s.File.Hints()) == 0 {
		return []ui.Button{next, back}
	}
	hint := HintButton(c)
	hint.Disabled = !s.Guide.HasMoreHints() && !s.Narrow // a phone shows one hint at a time, and then starts over
	return []ui.Button{hint, next, back}
}

// In a presentation the card has no buttons, because the lecturer uses a remote control or the bar. The functions below
// supply that bar's buttons, and the instructions for getting back after an experiment or an attempt at a task.

// BackToLecture tells the lecturer how to resume after an experiment.
func BackToLecture(touch bool) string {
	if touch {
		return "Step back to return to the lecture." // embeds have no forward button
	}
	return "Page Down returns to the lecture."
}

// BackToAttempt returns a heading that says how to get back to the attempt that the lecturer just left, or "".
func (s *State) BackToAttempt() string {
	direction := s.Guide.DirectionToAttempt()
	switch {
	case direction == guide.NoDirection, s.Touch && s.Embedded: // embeds have no forward button
		return ""
	case s.Touch && direction == guide.Forward:
		return "Step forward to return to your attempt."
	case s.Touch:
		return "Step back to return to your attempt."
	case direction == guide.Forward:
		return "Page Down returns to your attempt."
	}
	return "Page Up returns to your attempt."
}

// AdaptPlayButton makes a paused embed's Play button play up to the next stop. After the last stop it becomes Again,
// which returns to the first. The button is unchanged during a task or an experiment.
func (s *State) AdaptPlayButton(c widget.Surface, play *ui.Button) {
	g := s.Guide
	if g.InTask() || !g.Active() || g.InUnscriptedFuture() {
		return
	}

	// If the last stop's question is still unanswered, we aren't at the end yet.
	if g.Following() != guide.NoStop || s.AtQuestion {
		play.ID = c.On(nextID, Next{})
		return
	}
	play.ID = c.On(nextID, GoToStop(0))
	play.Label = "Again"
	play.Icon = draw.IconRestart
}

// TryAgainButton returns the presentation button that restarts an unsolved task. It's disabled at the start of the
// task. ok is false if there is no such task, or if the run is playing towards a stop.
func (s *State) TryAgainButton(c widget.Surface) (b ui.Button, ok bool) {
	g := s.Guide
	if !g.TaskOpen() || g.PlaysToStop() {
		return ui.Button{}, false
	}
	stop := g.Current()
	return ui.Button{ID: c.On("stops/again", GoToStop(stop)), Label: tryAgainLabel, Disabled: g.At(stop)}, true
}

// TaskNote tells the lecturer how to work on an unsolved task. It returns "" if there is none.
func (s *State) TaskNote() string {
	switch {
	case !s.Guide.TaskOpen():
		return ""
	case s.Touch:
		return "Tap a server for its actions."
	}
	return "Click a server for its actions."
}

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
