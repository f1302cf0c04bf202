package rulelist

import (
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/rule"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// drawPresets draws the buttons that switch several rules at once, and takes their room from r.
func (l *list) drawPresets(r *draw.Rect) {
	c := l.c
	buttons := l.presetButtons()
	if buttons == nil {
		return
	}
	var row draw.Rect
	for _, b := range buttons {
		if c.ButtonWidth(b) > row.W {
			row = widget.CutTop(r, c.ControlHeight())
			widget.CutTop(r, widget.Gap)
		}
		drawInRow(c, &row, b)
	}

	about := "These presets switch several rules at once. Figure 2 is the basic Raft of the paper. It lacks the no-op, " +
		"a new leader's empty entry, and the extensions: pre-vote, leader stickiness and check-quorum."
	if l.in.Narrow { // a phone needs the room for the list
		about = "Presets. Figure 2 is the paper's basic Raft."
	}
	height := c.Paragraph(*r, about, draw.Sans, ui.SizeSmall, c.Theme.Dim)
	widget.CutTop(r, height+widget.ParagraphGap)
}

// presetButtons returns the presets that differ for this code.
func (l *list) presetButtons() []ui.Button {
	extensions, all := rule.Extensions(l.in.Rules), rule.BeyondFigure2(l.in.Rules)
	if all == nil {
		return nil
	}
	buttons := []ui.Button{l.presetButton("preset/all", "All rules", "All rules are on", nil)}
	if extensions != nil && len(extensions) < len(all) {
		name := l.in.PaperName()
		buttons = append(buttons, l.presetButton("preset/paper", name, name+": no pre-vote, stickiness or check-quorum", extensions))
	}
	return append(buttons, l.presetButton("preset/figure2", "Figure 2 only", rule.Figure2Only, all))
}

// presetButton returns a button that leaves exactly the given rules off.
func (l *list) presetButton(id, label, text string, off []string) ui.Button {
	var actions []script.Action
	if on := rule.Except(l.in.View.Without, off); len(on) > 0 {
		actions = append(actions, script.With{Rules: on})
	}
	if further := rule.Except(off, l.in.View.Without); len(further) > 0 {
		actions = append(actions, script.Without{Rules: further})
	}
	return ui.Button{ID: l.c.On(id, Preset{actions, text}), Label: label, Value: text, Selected: actions == nil}
}
