package turns

import (
	"slices"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The bar at the bottom has the controls of the task. Its main buttons are at the left: Undo, Start again
// and Hint during play, and the next steps after the end. The links at the right (side buttons) are dropped
// from the last one on if the room runs out. Between them stand the moves that have no place in the
// cluster.
//
// The player solves a task "in turns", one move at a time. A "puzzle" is such a task on a Raft that lacks a rule. In
// a "replay" (in.Replay), the moves play by themselves: either the author's solution, or moves on "real Raft"
// (in.Real), which has the rule again. A replay waits at the "moment" in which that rule acts. A "follow-up" has
// further moves after the end. Over means that a goal is reached or the replay has ended, and BrokeRaft that a puzzle
// is won.

// The IDs of the buttons that the ordinary stops of a lesson have too.
const (
	onwardID = "stops/next"
	againID  = "stops/back"
	hintID   = "stops/hint"
	exitID   = "stops/leave"
)

// The IDs of the buttons that only a task in turns has.
const (
	undoID     = "task/undo"
	realID     = "task/real"
	finishID   = "task/finish"
	followUpID = "task/followup"
)

// The second button has one of these labels, and is wide enough for both.
const startAgainLabel, readAgainLabel = "Start again", "Read again"

func (in *In) solutionLabel() string {
	if in.Narrow {
		return "Solution"
	}
	return "Show a solution"
}

func (in *In) barHeight(c widget.Surface) float32 {
	if in.Narrow {
		return c.ControlHeight() + 8
	}
	return max(c.ControlHeight(), ui.TouchLeast) + 20
}

// drawBar draws the controls of the task, and the moves that have no other place.
func (in *In) drawBar(c widget.Surface, r draw.Rect, moves []ui.Button) {
	c.List.Rect(r, 0, c.Theme.Panel)
	c.Add(ui.Node{ID: "bar", Role: ui.RoleGroup, Label: "Task", Rect: r})
	r = widget.MiddleRow(r, max(c.ControlHeight(), ui.TouchLeast), in.margin())

	main, side := in.mainButtons(c), in.sideButtons(c)
	// After the end, a phone's bar has only the main buttons that fit into one row. The tray above it has the others.
	if in.Narrow && in.Over() {
		main, _ = in.fittingButtons(c, r.W)
		side = nil
	}
	if in.playerChooses() {
		in.drawInFixedPlaces(c, &r, main)
		main = nil // they are drawn, and r no longer has their room
	}

	for len(side) > 0 && lineWidth(c, slices.Concat(main, moves, side)) > r.W {
		side = side[:len(side)-1]
	}
	right := widget.CutRight(&r, lineWidth(c, side))
	drawLine(c, &r, main)
	widget.CutLeft(&r, min(r.W-lineWidth(c, moves), 4*widget.Gap)) // a gap, as far as the moves leave room
	drawLine(c, &r, moves)
	drawLine(c, &right, side)
}

// nextWidth returns the width that the button Next had before the task, in a row of a width.
func (in *In) nextWidth(row float32) float32 {
	const usual, shareOnPhone = 140, 0.37
	if in.Narrow {
		return max(usual, row*shareOnPhone)
	}
	return usual
}

// drawInFixedPlaces draws Undo, Start again and Hint, and cuts their room from the left of a row. Their
// widths do not depend on their present labels, so they never move. Undo lies where the button Next was
// before the task. It is disabled at first, so one click too many on Next does nothing.
// buttons must be the three of playingButtons, in their order.
func (in *In) drawInFixedPlaces(c widget.Surface, row *draw.Rect, buttons []ui.Button) {
	widths := [...]float32{
		in.nextWidth(row.W) - widget.Gap,
		max(labelWidth(c, startAgainLabel), labelWidth(c, readAgainLabel)),
		labelWidth(c, in.solutionLabel()),
	}
	for i, b := range buttons {
		c.Button(widget.CutLeftWithGap(row, widths[i]), b)
	}
}

// ItemsWithoutButton returns the actions Skip and Exit if the bar had no room for their buttons in the
// layout of tree, so that a menu can offer them.
func (in *In) ItemsWithoutButton(tree *ui.Tree) (items []widget.Item) {
	if in.Onward.Intent != nil && !in.Over() && tree.Find(onwardID) == nil {
		items = append(items, widget.Item{Label: "Skip the task", Intent: in.Onward.Intent})
	}
	if in.Exit.Intent != nil && tree.Find(exitID) == nil {
		items = append(items, in.Exit)
	}
	return items
}

// fittingButtons divides the main buttons into those that have room in a bar of a width, and the others.
func (in *In) fittingButtons(c widget.Surface, width float32) (fitting, others []ui.Button) {
	lines := wrap(c, in.mainButtons(c), width)
	if len(lines) == 0 {
		return nil, nil
	}
	return lines[0], slices.Concat(lines[1:]...)
}

func button(c widget.Surface, id, label string, intent widget.Intent) ui.Button {
	return ui.Button{ID: c.On(id, intent), Label: label, Strong: true, Centered: true}
}

// mainButtons returns the buttons at the left of the bar. After the task, the first one is highlighted.
func (in *In) mainButtons(c widget.Surface) (list []ui.Button) {
	if !in.Over() {
		return in.playingButtons(c)
	}
	if in.playsSolution() {
		list = append(list, button(c, againID, "Try it yourself", StartAgain{}))
	}
	if in.offersFollowUp() {
		list = append(list, button(c, followUpID, in.FollowUp.Label, ShowFollowUp{}))
	}
	switch {
	case in.BrokeRaft() && in.playsSolution():
		list = append(list, button(c, realID, "See it on real Raft", PlayOnRealRaft{}))
	case in.BrokeRaft():
		list = append(list, button(c, realID, "Try your moves on real Raft", PlayOnRealRaft{}))
	}
	if in.Onward.Intent != nil {
		list = append(list, button(c, onwardID, in.Onward.Label, in.Onward.Intent))
	}
	if len(list) > 0 {
		list[0].Kind = ui.Primary
	}
	return list
}

func (in *In) offersFollowUp() bool { return in.FollowUp != nil && !in.ShowsFollowUp }

// playsSolution reports whether the moves are a replay of the author's solution.
func (in *In) playsSolution() bool { return in.Replay != nil && !in.Real }

// playingButtons returns the main buttons while the attempt is not over.
func (in *In) playingButtons(c widget.Surface) []ui.Button {
	again := button(c, againID, startAgainLabel, StartAgain{})
	if in.AtMoment {
		return in.momentButtons(c)
	}
	if in.Replay != nil {
		return []ui.Button{button(c, finishID, "Next move", FinishTurn{}), again}
	}

	undo := button(c, undoID, "Undo", widget.Command("undo"))
	if in.DeadEnd != "" { // the moves have led to a dead end, so Undo is the next step
		undo.Kind = ui.Primary
	}

	// Before the first move there is nothing to start again, so the second button returns to the previous stop.
	if len(in.Moves) == 0 {
		undo.Disabled = true
		again = button(c, againID, readAgainLabel, Back{})
		again.Disabled = in.IsFirstStop
	}

	hint := button(c, hintID, "Hint", Hint{})
	if !in.HasMoreHints {
		hint = button(c, hintID, in.solutionLabel(), PlaySolution{})
	}
	return []ui.Button{undo, again, hint}
}

// momentButtons returns the main buttons while a replay waits at the moment in which the puzzle's rule
// acts.
func (in *In) momentButtons(c widget.Surface) []ui.Button {
	onward := button(c, finishID, "Continue", FinishTurn{})
	onward.Kind = ui.Primary
	other := button(c, "moment/switch", "See it without the rule", SwitchPicture{})
	if in.ShowsRunWithoutRule {
		other.Label = "See it with the rule"
	}
	return []ui.Button{onward, other}
}

// sideButtons returns the quiet buttons at the right of the bar, the most important first.
func (in *In) sideButtons(c widget.Surface) (list []ui.Button) {
	add := func(id string, item widget.Item) {
		if item.Intent != nil {
			b := button(c, id, item.Label, item.Intent)
			b.Kind = ui.Link
			list = append(list, b)
		}
	}
	if in.Over() {
		if in.Real {
			add("task/lesson", in.Lesson)
		}
		if !in.playsSolution() {
			add(againID, widget.Item{Label: "Play again", Intent: StartAgain{}})
		}
		add("task/chapter", in.Chapter)
		add("task/share", in.Share)
	} else {
		add(onwardID, widget.Item{Label: "Skip", Intent: in.Onward.Intent})
	}
	add(exitID, in.Exit)
	return list
}

// NextFocus returns the ID of the control that the keyboard needs after a turn, or "" during one.
// After the end, its cases must be in the order of mainButtons, so that the highlighted button gets the focus. During
// play, it is the first move on offer, or Undo at a dead end.
func (in *In) NextFocus() string {
	switch {
	case in.AtMoment:
		return finishID
	case in.Running():
		return ""
	case in.playsSolution():
		return againID
	case in.offersFollowUp():
		return followUpID
	case in.BrokeRaft():
		return realID
	case in.Over():
		return onwardID
	case in.DeadEnd != "" || len(in.Offered) == 0:
		return undoID
	}
	return MoveID(in.offer().groups()[0].moves[0].Name)
}
