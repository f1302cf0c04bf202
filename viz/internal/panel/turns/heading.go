package turns

import (
	"fmt"
	"strings"

	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/script/plain"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The heading has a title and a line of text. During play, they state the goal and, in a puzzle, the
// missing rule (the flaw). Afterwards they state the result. While a replay waits at the moment in which
// the rule acts, the two boxes of moment.go take the place of the text.
//
// On a phone, the heading does not grow for a longer text, because that would move the servers. Such a text
// goes to a separate area below the list of moves, the notice.
//
// In this file, in.Narrow is the layout of a phone, and "the scale" is the factor that c.Size applies to a length.

// heading is the goal with the flaw, or the result with its explanation.
type heading struct {
	title, text string
	good        bool // the title reports a success
	warns       bool // the text names the flaw, and has the colour of a warning
}

// heading returns the texts for the present state of the attempt. The first case that applies wins.
func (in *In) heading() heading {
	switch {
	// A follow-up is the finished attempt with a few added turns. One that ends a replay has no title of its own.
	case in.ShowsFollowUp && !in.FollowUp.EndsReplay:
		return heading{title: in.FollowUp.Title, text: in.FollowUp.Text, good: in.Real}
	case in.AtMoment && in.ShowsRunWithoutRule:
		return heading{title: "Here the rule would act. The picture shows your run without it."}
	case in.AtMoment:
		return heading{title: "Here the rule acts. The picture shows real Raft."}
	// Real marks the replay of the winning moves on real Raft. Goal is the goal that the moves have reached, or nil.
	case in.Real && in.Running():
		return heading{title: "The same moves on real Raft", text: "The missing rule is back."}
	case in.Real && in.Goal != nil:
		return heading{title: "These moves reach the goal on real Raft too.", text: "So they do not depend on the flaw."}
	case in.Real:
		return heading{title: "Real Raft holds.", text: in.ruleText(), good: true}
	// A win. It counts as a success only if the player chose the moves, and did not watch the solution.
	case in.Goal != nil:
		return heading{title: in.praise(), text: script.Caption(in.Goal.Text), good: in.Replay == nil}
	}
	return in.taskHeading()
}

// taskHeading returns the heading while the player chooses moves.
func (in *In) taskHeading() heading {
	if in.Task.IsPuzzle() {
		return heading{title: in.Text, text: "The flaw: " + script.Caption(in.Task.Flaw.Text), warns: true}
	}
	return heading{title: in.Text, text: "After each move, the cluster runs briefly and waits."}
}

// ruleText states the rule that the puzzle lacks, with its place in the paper.
func (in *In) ruleText() string {
	text := script.Caption(in.Task.Flaw.Rule)
	if in.Source != "" {
		text += " (" + in.Source + ")"
	}
	return text
}

// praise returns the title after a win. It compares the number of moves with that of the author's solution.
func (in *In) praise() string {
	moves, known := plain.Plural(len(in.Moves), "move", "moves"), len(in.Task.Solution)
	success := "Solved in "
	if in.Task.IsPuzzle() {
		success = "You broke it in "
	}
	switch {
	case in.Replay != nil:
		return "That is a solution in " + moves + ". Now try it yourself."
	case len(in.Moves) > known:
		return fmt.Sprintf("%s%s. It can be done in %d.", success, moves, known)
	case in.SolutionIsShortest:
		return success + moves + ", the fewest possible."
	}
	return success + moves + "."
}

// headingType returns the font sizes of a heading, before the scale. A long title is smaller.
func (in *In) headingType(c widget.Surface, h heading, width float32) (title, text float32) {
	switch {
	case in.Narrow:
		return 15, ui.SizeBody
	case in.AtMoment && h.text == "": // the two boxes of the moment need the room
		return 17, 15
	case !in.Presenting && c.Width(draw.SansBold, 22, h.title) > width:
		return 17, 15
	}
	return 22, 15
}

// headingPadding is the room above and below the texts of a heading together, before the scale.
const headingPadding = 12

// neededHeight returns the height of a heading in a window of a width.
func (in *In) neededHeight(c widget.Surface, h heading, width float32) float32 {
	width -= 2 * in.margin()
	title, text := in.headingType(c, h, width)
	height := c.ParagraphHeight(width, h.title, draw.SansBold, title) + c.Size(headingPadding)
	switch {
	case h.text != "":
		height += c.ParagraphHeight(width, h.text, draw.Sans, text)
	case in.AtMoment && !in.Narrow:
		height += in.outcomesHeight(c, width)
	}
	return height
}

// headingHeight returns the room of the heading in a window of a width. The result should not move the
// servers, so a wide heading has room for two lines of text, and a narrow one keeps the height of the task.
func (in *In) headingHeight(c widget.Surface, width float32) float32 {
	const twoLines = 82 // the height of a title with two lines of text, before the scale
	ofTask := in.neededHeight(c, in.taskHeading(), width)
	if in.Narrow {
		return max(ofTask, in.neededHeight(c, heading{title: in.heading().title}, width))
	}
	return max(ofTask, in.neededHeight(c, in.heading(), width), c.Size(twoLines))
}

// overflows reports whether the text of the heading has no room below its title, and so is in the notice. width is that
// of the window.
func (in *In) overflows(c widget.Surface, width float32) bool {
	return in.Narrow && in.neededHeight(c, in.heading(), width) > in.headingHeight(c, width)
}

// noticeHeight returns the height of the texts that a narrow heading has no room for.
func (in *In) noticeHeight(c widget.Surface, width float32) float32 {
	const spacing = 8
	inner := width - 2*in.margin()
	switch {
	case in.AtMoment && in.Narrow:
		return in.outcomesHeight(c, inner) + spacing
	case in.overflows(c, width):
		return c.ParagraphHeight(inner, in.heading().text, draw.SansBold, ui.SizeBody) + spacing
	}
	return 0
}

// drawNotice draws in r the texts that the heading of a phone has no room for. width is that of the window.
func (in *In) drawNotice(c widget.Surface, r draw.Rect, width float32) {
	widget.CutTop(&r, 4)
	switch {
	case in.AtMoment && in.Narrow:
		in.drawOutcomes(c, r)
	case in.overflows(c, width):
		text := in.heading().text
		c.Paragraph(r, text, draw.SansBold, ui.SizeBody, c.Theme.Text)
		c.Add(ui.Node{ID: "task/text", Role: ui.RoleText, Label: text, Rect: r})
	}
}

// DrawHeading draws the goal, the moment or the result.
func (in *In) DrawHeading(c widget.Surface, r draw.Rect) {
	defer in.scaleText(c)()
	defer c.Unclip(c.Clip(r))
	widget.CutBottom(&r, c.Size(4))
	h := in.heading()
	titleColor, textColor := c.Theme.Text, c.Theme.Text
	if h.good {
		titleColor = c.Theme.OK
		c.List.Rect(r, 0, c.Theme.OK.Fade(0.08))
	}
	if h.warns {
		textColor = c.Theme.Warning
	}
	if in.overflows(c, r.W) {
		h.text = ""
	}
	if in.Toast != "" {
		h.text = in.Toast
		textColor = c.Theme.Accent
	}

	// Centre the texts vertically.
	// neededHeight includes the padding, which is free room too.
	spare := r.H - in.neededHeight(c, h, r.W) + c.Size(headingPadding)
	r = widget.MiddleRow(r, r.H, in.margin())
	widget.CutTop(&r, spare/2)
	title, text := in.headingType(c, h, r.W)
	titleHeight := c.Paragraph(r, h.title, draw.SansBold, title, titleColor)
	c.Add(ui.Node{ID: "task/title", Role: ui.RoleHeading, Label: h.title, Rect: widget.CutTop(&r, titleHeight)})
	switch {
	case h.text != "":
		c.Paragraph(r, h.text, draw.Sans, text, textColor)
		c.Add(ui.Node{ID: "task/text", Role: ui.RoleText, Label: h.text, Rect: r})
	case in.AtMoment && !in.Narrow:
		widget.CutTop(&r, c.Size(3))
		in.drawOutcomes(c, widget.CutTop(&r, in.outcomesHeight(c, r.W)))
	}
}

// Status returns the sentences that a screen reader announces now.
func (in *In) Status() string {
	h := in.heading()
	switch {
	case in.Toast != "":
		return in.Toast
	case in.AtMoment:
		return h.title + " Without it: " + in.Moment.Without.Text + " With it: " + in.Moment.With.Text
	case in.FreshHint && !in.Over():
		return "Hint: " + in.Hints[len(in.Hints)-1]
	// Such a follow-up ends with a client's read, whose result comes first.
	case in.ShowsFollowUp && in.FollowUp.EndsReplay:
		read := in.FollowUp.Turns[len(in.FollowUp.Turns)-1]
		return fmt.Sprintf("%s. %s %s %s", read.Name, read.Effect, h.title, h.text)
	case len(in.Moves) == 0 || in.ShowsFollowUp:
		return h.title + " " + h.text
	// The effect of the move is not known before its turn ends.
	case in.InTurn:
		return ""
	}

	// A turn has just ended. strings.Fields removes the spaces around empty parts.
	last := len(in.Moves) - 1
	parts := []string{fmt.Sprintf("Move %d: %s.", last+1, in.Moves[last].Name), in.Effects[last], in.DeadEnd}
	if in.Over() {
		parts = append(parts, h.title, h.text)
	}
	return strings.Join(strings.Fields(strings.Join(parts, " ")), " ")
}
