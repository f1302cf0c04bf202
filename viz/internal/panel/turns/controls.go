package turns

import (
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// Button IDs shared with a lesson's ordinary stops.
const (
	onwardID = "stops/next"
	againID  = "stops/back"
	hintID   = "stops/hint"
	exitID   = "stops/leave"
)

// Button IDs specific to turn-based tasks.
const (
	undoID     = "task/undo"
	realID     = "task/real"
	finishID   = "task/finish"
	followUpID = "task/followup"
)

// controls chooses the bottom bar's buttons.
type controls struct {
	progress
	onward, lesson, chapter, share, exit *widget.Item // never nil; an item without an intent gets no button
	isFirstStop                          bool         // there is no earlier stop to reread
	hasMoreHints                         bool
}

// bar builds the bottom bar. width excludes the margins.
func (ctl *controls) bar(c *canvas, width float32) *bar {
	switch {
	case ctl.Over() && c.narrow:
		return spillingBar(c, ctl.nextSteps(), ctl.links(), width)
	case ctl.Over():
		return &bar{main: ctl.nextSteps(), links: ctl.links()}
	case ctl.pause != nil:
		return &bar{main: pauseButtons(ctl.pause), links: ctl.links()}
	case ctl.Replay != nil:
		next := newButton(finishID, "Next move", FinishTurn{})
		again := newButton(againID, startAgainLabel, StartAgain{})
		return &bar{main: []button{next, again}, links: ctl.links()}
	}
	return &bar{fixed: ctl.playButtons(c, width), links: ctl.links()}
}

// The second button has one of these labels, and is wide enough for both.
const startAgainLabel, readAgainLabel = "Start again", "Read again"

// playButtons returns Undo, Start again and Hint. Undo sits where Next was before the task, and starts out disabled, so
// an extra click on Next is harmless.
func (ctl *controls) playButtons(c *canvas, width float32) []fixedButton {
	undo := newButton(undoID, "Undo", widget.Command("undo"))
	if ctl.DeadEnd != "" { // the only way forward is to undo
		undo.Kind = ui.Primary
	}

	// Before the first move there is nothing to restart, so the second button returns to the previous stop.
	again := newButton(againID, startAgainLabel, StartAgain{})
	if len(ctl.Moves) == 0 {
		undo.Disabled = true
		again = newButton(againID, readAgainLabel, Back{})
		again.Disabled = ctl.isFirstStop
	}

	solutionLabel := "Show a solution"
	if c.narrow {
		solutionLabel = "Solution"
	}
	hint := newButton(hintID, "Hint", Hint{})
	if !ctl.hasMoreHints {
		hint = newButton(hintID, solutionLabel, PlaySolution{})
	}
	return []fixedButton{
		{button: undo, width: nextWidth(c, width) - widget.Gap},
		{button: again, width: max(labelWidth(c, startAgainLabel), labelWidth(c, readAgainLabel))},
		{button: hint, width: labelWidth(c, solutionLabel)},
	}
}

// pauseButtons returns the main buttons for the decisive moment.
func pauseButtons(p *pause) []button {
	onward := newButton(finishID, "Continue", FinishTurn{})
	onward.Kind = ui.Primary
	other := newButton("moment/switch", "See it without the rule", SwitchRun{})
	if p.withoutRule {
		other.Label = "See it with the rule"
	}
	return []button{onward, other}
}

// nextSteps returns the main buttons for a finished attempt. The first is highlighted and gets focus.
func (ctl *controls) nextSteps() (list []button) {
	if playsSolution(ctl.Attempt) {
		list = append(list, newButton(againID, "Try it yourself", StartAgain{}))
	}
	if ctl.offeredFollowUp != nil {
		list = append(list, newButton(followUpID, ctl.offeredFollowUp.Label, ShowFollowUp{}))
	}
	switch {
	case ctl.BrokeRaft() && playsSolution(ctl.Attempt):
		list = append(list, newButton(realID, "See it on real Raft", PlayOnRealRaft{}))
	case ctl.BrokeRaft():
		list = append(list, newButton(realID, "Try your moves on real Raft", PlayOnRealRaft{}))
	}
	if ctl.onward.Intent != nil {
		list = append(list, newButton(onwardID, ctl.onward.Label, ctl.onward.Intent))
	}
	if len(list) > 0 {
		list[0].Kind = ui.Primary
	}
	return list
}

// links returns the secondary buttons on the right of the bar, most important first.
func (ctl *controls) links() (list []button) {
	add := func(id string, item *widget.Item) {
		if item.Intent != nil {
			b := newButton(id, item.Label, item.Intent)
			b.Kind = ui.Link
			list = append(list, b)
		}
	}
	if ctl.Over() {
		if ctl.Real {
			add("task/lesson", ctl.lesson)
		}
		if !playsSolution(ctl.Attempt) {
			add(againID, &widget.Item{Label: "Play again", Intent: StartAgain{}})
		}
		add("task/chapter", ctl.chapter)
		add("task/share", ctl.share)
	} else {
		add(onwardID, &widget.Item{Label: "Skip", Intent: ctl.onward.Intent})
	}
	add(exitID, ctl.exit)
	return list
}
