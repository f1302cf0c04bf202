package turns

import (
	"slices"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The IDs of the buttons that a task without moves has too.
const (
	onwardID = "stops/next"
	againID  = "stops/back"
	hintID   = "stops/hint"
	exitID   = "stops/leave"
)

const (
	undoID     = "task/undo"
	realID     = "task/real"
	finishID   = "task/finish"
	followUpID = "task/followup"
)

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
	if in.Narrow && in.Over() {
		main, _ = in.fittingButtons(c, r.W)
		side = nil // the tray has them
	}
	for len(side) > 0 && lineWidth(c, slices.Concat(main, moves, side)) > r.W {
		side = side[:len(side)-1]
	}
	right := widget.CutRight(&r, lineWidth(c, side))
	drawLine(c, &r, main)
	widget.CutLeft(&r, min(r.W-lineWidth(c, moves), 4*widget.Gap))
	drawLine(c, &r, moves)
	drawLine(c, &right, side)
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

// mainButtons returns the buttons at the left of the bar.
func (in *In) mainButtons(c widget.Surface) (list []ui.Button) {
	if !in.Over() {
		return in.playingButtons(c)
	}
	if in.watched() {
		list = append(list, button(c, againID, "Try it yourself", StartAgain{}))
	}
	if in.offersFollowUp() {
		list = append(list, button(c, followUpID, in.FollowUp.Label, ShowFollowUp{}))
	}
	switch {
	case in.BrokeRaft() && in.watched():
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

// watched reports whether the moves are those of the author's solution.
func (in *In) watched() bool { return in.Replay != nil && !in.Real }

func (in *In) playingButtons(c widget.Surface) []ui.Button {
	again := button(c, againID, "Start again", StartAgain{})
	if in.AtMoment {
		return in.momentButtons(c)
	}
	if in.Replay != nil {
		return []ui.Button{button(c, finishID, "Next move", FinishTurn{}), again}
	}
	undo := button(c, undoID, "Undo", widget.Command("undo"))
	if in.DeadEnd != "" {
		undo.Kind = ui.Primary
	}
	if len(in.Moves) == 0 {
		undo.Disabled = true
		again = button(c, againID, "Read again", Back{})
		again.Disabled = in.First
	}
	hint := button(c, hintID, "Hint", Hint{})
	if !in.HintDue {
		hint = button(c, hintID, "Show a solution", PlaySolution{})
	}
	return []ui.Button{undo, again, hint}
}

func (in *In) momentButtons(c widget.Surface) []ui.Button {
	onward := button(c, finishID, "Continue", FinishTurn{})
	onward.Kind = ui.Primary
	other := button(c, "moment/switch", "See it without the rule", SwitchPicture{})
	if in.ShowsFlaw {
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
		if !in.watched() {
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
func (in *In) NextFocus() string {
	switch {
	case in.AtMoment:
		return finishID
	case in.Running():
		return ""
	case in.watched():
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
