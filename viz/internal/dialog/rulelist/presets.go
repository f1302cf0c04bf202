package rulelist

import (
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/rule"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// A preset is a set of rules that are off, while all others are on. There are up to three: no rule is off;
// the extensions are off (pre-vote, leader stickiness and check-quorum); or all rules are off that Figure 2
// of the paper lacks. The preset that matches the run is shown as selected.

// drawPresets draws the buttons that switch several rules at once, and takes their room from r.
func (l *list) drawPresets(r *draw.Rect) {
	c := l.c
	buttons := l.presetButtons()
	if buttons == nil {
		return
	}
	var row draw.Rect
	for _, b := range buttons {
		// Begin a new row if the button has no room. The first button always does, because row starts empty.
		if c.ButtonWidth(b) > row.W {
			row = widget.CutTop(r, c.ControlHeight())
			widget.CutTop(r, widget.Gap)
		}
		c.ButtonInRow(&row, b)
	}

	about := rule.Basic + " follows Figure 2 of the paper. " + rule.Paper + " adds the no-op, a new leader's empty entry. " +
		"All rules also has the extensions: pre-vote, leader stickiness and check-quorum."
	if l.in.Narrow { // a phone needs the room for the list
		about = rule.Basic + " lacks the extensions and the no-op."
	}
	height := c.Paragraph(*r, about, draw.Sans, ui.SizeSmall, c.Theme.Dim)
	widget.CutTop(r, height+widget.ParagraphGap)
}

// presetButtons returns the buttons of the presets. A Raft need not have switches for all rules, so it
// omits a preset that would equal another one. It returns nil if all would be equal.
func (l *list) presetButtons() []ui.Button {
	// Both are lists of the names of rules. beyondFigure2 has the extensions and the other rules that Figure 2 lacks,
	// such as the no-op.
	extensions, beyondFigure2 := rule.Extensions(l.in.Rules), rule.BeyondFigure2(l.in.Rules)
	if beyondFigure2 == nil {
		return nil
	}
	buttons := []ui.Button{l.presetButton("preset/all", "All rules", "All rules are on", nil)}
	if extensions != nil {
		buttons = append(buttons, l.presetButton("preset/paper", rule.Paper, rule.Paper+": no pre-vote, stickiness or check-quorum", extensions))
	}
	if len(extensions) == len(beyondFigure2) { // without a switch for the no-op, this is the last preset, and keeps that ID
		buttons[1] = l.presetButton("preset/figure2", rule.Paper, buttons[1].Value, extensions)
		return buttons
	}
	return append(buttons, l.presetButton("preset/figure2", rule.Basic, rule.AboutBasic, beyondFigure2))
}

// presetButton returns a button that leaves exactly the rules in off switched off. text describes the
// result.
func (l *list) presetButton(id, label, text string, off []string) ui.Button {
	// View.Without has the rules that are off now, and Except(a, b) returns those of a that are not in b. The action
	// With switches rules on, and Without switches them off. If no action is needed, the run has this preset.
	var actions []script.Action
	if on := rule.Except(l.in.View.Without, off); len(on) > 0 {
		actions = append(actions, script.With{Rules: on})
	}
	if further := rule.Except(off, l.in.View.Without); len(further) > 0 {
		actions = append(actions, script.Without{Rules: further})
	}
	return ui.Button{ID: l.c.On(id, Preset{Actions: actions, Text: text}), Label: label, Value: text, Selected: actions == nil}
}
