package rulelist

import (
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/rule"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// A preset turns one set of rules off and all the others on. There are up to three presets: all rules, no extensions
// (pre-vote, leader stickiness and check-quorum), and only the rules in Figure 2 of the paper. Whichever matches the
// run appears selected.

// drawPresets draws the preset buttons and cuts their space off the top of r.
func (l *list) drawPresets(r *draw.Rect) {
	c := l.c
	buttons := l.presetButtons()
	if buttons == nil {
		return
	}
	var row draw.Rect
	for _, b := range buttons {
		// Wrap if the button doesn't fit. row starts out empty, so this also creates the first row.
		if c.ButtonWidth(b) > row.W {
			row = widget.CutTop(r, c.ControlHeight())
			widget.CutTop(r, widget.Gap)
		}
		c.ButtonInRow(&row, b)
	}

	about := rule.Basic + " follows Figure 2 of the paper. " + rule.Paper + " adds the no-op, a new leader's empty entry. " +
		"“All rules” also adds the extensions: pre-vote, leader stickiness and check-quorum."
	if l.in.Narrow { // leave more space for the list on a phone
		about = rule.Basic + " lacks the extensions and the no-op."
	}
	height := c.Paragraph(*r, about, draw.Sans, ui.SizeSmall, c.Theme.Dim)
	widget.CutTop(r, height+widget.ParagraphGap)
}

// presetButtons returns a button for each distinct preset, or nil if they're all the same. Presets can coincide because
// an implementation needn't make every rule switchable.
func (l *list) presetButtons() []ui.Button {
	// beyondFigure2 includes the extensions, plus other rules missing from Figure 2, such as the no-op.
	extensions, beyondFigure2 := rule.Extensions(l.in.Rules), rule.BeyondFigure2(l.in.Rules)
	if beyondFigure2 == nil {
		return nil
	}
	buttons := []ui.Button{l.presetButton("preset/all", "All rules", "All rules are on", nil)}
	if extensions != nil {
		buttons = append(buttons, l.presetButton("preset/paper", rule.Paper, rule.Paper+": no pre-vote, stickiness or check-quorum", extensions))
	}
	// With no switch for the no-op, the last two presets merge under the last one's ID.
	if len(extensions) == len(beyondFigure2) {
		buttons[1] = l.presetButton("preset/figure2", rule.Paper, buttons[1].Value, extensions)
		return buttons
	}
	return append(buttons, l.presetButton("preset/figure2", rule.Basic, rule.AboutBasic, beyondFigure2))
}

// presetButton returns a button that disables the rules in off and enables the rest. text describes the result.
func (l *list) presetButton(id, label, text string, off []string) ui.Button {
	// Compare the preset with the rules that are disabled now. If nothing needs to change, it's already active.
	var actions []script.Action
	if enable := rule.Except(l.in.View.Without, off); len(enable) > 0 {
		actions = append(actions, script.With{Rules: enable})
	}
	if disable := rule.Except(off, l.in.View.Without); len(disable) > 0 {
		actions = append(actions, script.Without{Rules: disable})
	}
	return ui.Button{ID: l.c.On(id, Preset{Actions: actions, Text: text}), Label: label, Value: text, Selected: actions == nil}
}
