package shell

import (
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/script/plain"
	"raftarium/viz/draw"
	"raftarium/viz/internal/rule"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

const figure2Text = "Figure 2 only: no pre-vote, stickiness, check-quorum or no-op"

// extensions returns the rules against disruptive servers that the code can switch off.
func (m *model) extensions() []string {
	return rule.Switchable(m.rules, rule.PreVote, rule.Stickiness, rule.CheckQuorum)
}

// beyondFigure2 returns the extensions and the no-op, as far as the code can switch them off.
func (m *model) beyondFigure2() []string {
	return append(m.extensions(), rule.Switchable(m.rules, rule.NoOp)...)
}

// figure2Name is the name of the Raft without the extensions, whether or not it has the no-op.
const figure2Name = "Figure 2"

// presetButton returns a button that leaves exactly the given rules off.
func (s *Shell) presetButton(id, label, text string, off []string) ui.Button {
	var list []script.Action
	if on := except(s.view.Without, off); len(on) > 0 {
		list = append(list, script.With{Rules: on})
	}
	if more := except(off, s.view.Without); len(more) > 0 {
		list = append(list, script.Without{Rules: more})
	}
	return ui.Button{ID: s.on(id, acts{list, text}), Label: label, Value: text, Selected: list == nil}
}

// paperName returns the name of the Raft without the extensions.
func (m *model) paperName() string {
	if !m.hasRule(rule.NoOp) { // the code does not tell whether it appends one
		return figure2Name
	}
	return "Figure 2, with the no-op"
}

// rulesName returns the name for the rules that are off, or "" if all are on. preset reports that they
// are those of a preset.
func (m *model) rulesName() (name string, preset bool) {
	off, extensions := m.view.Without, m.extensions()
	others := except(off, extensions)
	switch {
	case len(off) == 0:
		return "", true
	case len(extensions) == 0 || len(except(extensions, off)) > 0:
		return plain.Plural(len(off), "rule", "rules") + " off", false
	case len(others) == 0:
		return m.paperName(), true
	case slices.Equal(others, []string{rule.NoOp}):
		return "Figure 2 only", true
	}
	others = except(others, []string{rule.NoOp}) // Figure 2 does not have it
	others = slices.DeleteFunc(others, func(name string) bool {
		// A lesson omits optimisations to match the paper. Those that the user has switched off count.
		return rule.IsOptimisation(name) && slices.Contains(m.player.Base.Config.Without, name)
	})
	if len(others) == 0 {
		return figure2Name, false
	}
	return "Figure 2, " + plain.Plural(len(others), "rule", "rules") + " off", false
}

// drawPresets draws the buttons that switch several rules at once, and takes their room from in.
func (s *Shell) drawPresets(in *draw.Rect) {
	c := &s.ctx
	extensions, all := s.extensions(), s.beyondFigure2()
	if all == nil {
		return
	}
	buttons := []ui.Button{s.presetButton("preset/all", "All rules", "All rules are on", nil)}
	if extensions != nil && len(extensions) < len(all) {
		text := s.paperName() + ": no pre-vote, stickiness or check-quorum"
		buttons = append(buttons, s.presetButton("preset/paper", s.paperName(), text, extensions))
	}
	buttons = append(buttons, s.presetButton("preset/figure2", "Figure 2 only", figure2Text, all))
	var row draw.Rect
	for _, b := range buttons {
		if c.ButtonWidth(b) > row.W {
			row = widget.CutTop(in, c.ControlHeight())
			widget.CutTop(in, widget.Gap)
		}
		c.Button(widget.CutLeft(&row, c.ButtonWidth(b)), b)
		widget.CutLeft(&row, widget.Gap)
	}
	about := "These presets switch several rules at once. Figure 2 is the basic Raft of the paper. It lacks the no-op, " +
		"a new leader's empty entry, and the extensions: pre-vote, leader stickiness and check-quorum."
	if s.areas.Narrow { // a phone needs the room for the list
		about = "Presets. Figure 2 is the paper's basic Raft."
	}
	widget.CutTop(in, c.Paragraph(*in, about, draw.Sans, ui.SizeSmall, c.Theme.Dim)+8)
}

// nextReads returns the intent that selects the next method for Gets. A lease needs leader stickiness,
// so it comes with the extensions.
func nextReads(m *model) intent {
	reads := script.Reads{By: m.choices().NextReads()}
	if reads.By != kv.ReadsByLease || !m.isOff(rule.Stickiness) {
		return act{Action: reads}
	}
	off := slices.DeleteFunc(m.extensions(), func(name string) bool { return !m.isOff(name) })
	const text = "Gets by lease. A lease needs leader stickiness, so the extensions are now on: "
	return announced{acts{[]script.Action{script.With{Rules: off}, reads}, text + strings.Join(off, ", ") + "."}}
}

// announced performs actions, and shows their text in the place of the sentence.
type announced struct{ acts }

func (i announced) apply(m *model) {
	i.acts.apply(m)
	m.toast.silent = false
}
