package headline

import (
	"cmp"

	"raftarium/viz/draw"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// In a presentation, the card has no buttons, because the lecturer uses a remote control or the bar. This file has
// the texts that name the way back after an experiment, and the buttons that the bar of a presentation needs.
//
// An "experiment" is an action of the lecturer outside a task, and an "attempt" is their actions within one. An "embed"
// is a presentation inside another page.

// SlideCaption returns the caption of a presentation: that of the stops, with the way back after an experiment or an
// attempt. If the scenario has no stops, or the user has left them, it returns the automatic caption.
func (in *Source) SlideCaption() guide.Caption {
	if !in.Guide.Active() {
		return guide.Caption{Stop: guide.NoStop, Caption: widget.Caption{Text: in.Sentence.Text}}
	}
	now := in.Guide.Caption()
	if in.inExperiment() {
		now.More = []string{in.backToLecture()}
	}
	now.Lead = cmp.Or(in.backToAttempt(), now.Lead)
	return now
}

// backToLecture returns the remark of a slide after the lecturer's own action.
func (in *Source) backToLecture() string {
	if in.Touch {
		return "Step back to return to the lecture." // an embed has no button for a step forward
	}
	return "Page Down returns to the lecture."
}

// backToAttempt returns the heading of a task whose attempt the lecturer has just left, or "".
func (in *Source) backToAttempt() string {
	way := in.Guide.WayToAttempt()
	switch {
	case way == guide.NoDirection:
		return ""
	case in.Touch && in.Embedded: // an embed has no button for a step forward
		return ""
	case in.Touch && way == guide.Forward:
		return "Step forward to return to your attempt."
	case in.Touch:
		return "Step back to return to your attempt."
	case way == guide.Forward:
		return "Page Down returns to your attempt."
	}
	return "Page Up returns to your attempt."
}

// AdaptPlayButton changes the button Play of a paused embed, so that it plays to the next stop. After the last stop, it
// becomes Again, and returns to the first one. The button stays as it is during a task or an experiment.
func (in *Source) AdaptPlayButton(c widget.Surface, play *ui.Button) {
	g := in.Guide
	if _, inTask := g.Task(); inTask || !g.Active() || g.InUnscriptedFuture() {
		return
	}

	// An open question at the last stop is not the end yet, so the button stays Play.
	if g.Following() != guide.NoStop || in.AtQuestion {
		play.ID = c.On(nextID, Next{})
		return
	}
	play.ID = c.On(nextID, GoToStop(0))
	play.Label = "Again"
	play.Icon = draw.IconRestart
}

// TryAgainButton returns the button of a presentation that restarts the unsolved task. ok is false if there is no
// such task, or while the run plays on to a stop. The button is disabled while the playhead is at the start of the
// task.
func (in *Source) TryAgainButton(c widget.Surface) (b ui.Button, ok bool) {
	g := in.Guide
	if !g.TaskOpen() || g.PlaysToStop() {
		return ui.Button{}, false
	}
	stop := g.Current()
	return ui.Button{ID: c.On("stops/again", GoToStop(stop)), Label: TryAgainLabel, Disabled: g.At(stop)}, true
}

// TaskNote tells the lecturer how to work on an unsolved task. It returns "" if there is none.
func (in *Source) TaskNote() string {
	if praise, inTask := in.Guide.Task(); inTask && praise == "" { // only a solved task has praise
		return in.ForDevice("Click a server for its actions.")
	}
	return ""
}
