package shell

import (
	"slices"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// ruleKinds are the headings of the list of rules, in this order.
var ruleKinds = [...]struct {
	kind        raft.RuleKind
	name, about string
}{
	{raft.Safety, "Safety", "without one of these, committed state can be lost or differ"},
	{raft.Liveness, "Liveness", "without one of these, progress can stop"},
	{raft.Cost, "Cost", "without one of these, the same takes more time or messages"},
	{"", "Others", ""}, // rules of an unknown kind
}

// ruleRow is a row of the list of rules: a rule, or a heading.
type ruleRow struct {
	rule        *raft.Rule
	name, about string // the texts of a heading
}

// ruleRows lists all rules by kind. Within a kind, the rules are in the order of the code.
func (m *model) ruleRows() []ruleRow {
	rows := make([]ruleRow, 0, len(m.rules)+len(ruleKinds))
	known := func(k raft.RuleKind) bool { return k == raft.Safety || k == raft.Liveness || k == raft.Cost }
	for i := range ruleKinds {
		k := &ruleKinds[i]
		head := true
		for j := range m.rules {
			r := &m.rules[j]
			if r.Kind != k.kind && (k.kind != "" || known(r.Kind)) {
				continue
			}
			if head {
				rows, head = append(rows, ruleRow{name: k.name, about: k.about}), false
			}
			rows = append(rows, ruleRow{rule: r})
		}
	}
	return rows
}

// drawRules draws the rule switches with their description, the property that they defend and their
// section of the paper.
func (s *Shell) drawRules() {
	c := &s.ctx
	a := &s.areas
	width := min(c.Size(680), a.Whole.W-16) - 36 - 18
	// The height of a row depends on its text: on a phone, some take four lines and some two.
	rows := s.ruleRows()
	high := make([]float32, len(rows))
	height := float32(0)
	for i := range rows {
		if rule := rows[i].rule; rule == nil {
			high[i] = s.ruleHeadHeight(width, &rows[i], i)
		} else {
			high[i] = s.ruleHeight(width, rule)
		}
		height += high[i]
	}
	help := "Each rule defends a property. Switch one off and see what breaks; the checkers go on watching."
	if s.view.Bug != "" {
		help = "This is a Raft with a bug (" + s.view.Bug + "): one of these rules is off, and its switch does not show it. Switches show only what you switch yourself, and none of them mends the bug."
	}
	in := c.Dialog(a.Whole, "dialog", "Rules of the algorithm", c.Size(680), min(height+c.Size(140), a.Whole.H-40))
	helpH := c.Paragraph(in, help, draw.Sans, ui.SizeBody, c.Theme.Dim)
	if s.view.Bug != "" {
		c.Add(ui.Node{ID: "rules/bug", Role: ui.RoleStatus, Label: help, Rect: draw.Rect{X: in.X, Y: in.Y, W: in.W, H: helpH}})
	}
	widget.CutTop(&in, helpH+8)
	s.drawPresets(&in)
	s.dialogFrame.List(s.surface(), in, "rules", "Rules", high, func(i int, r draw.Rect) {
		if rows[i].rule == nil {
			s.drawRuleHead(r, &rows[i], i)
		} else {
			s.drawRule(r, width, rows[i].rule)
		}
	})
}

// ruleHeadGap is the space above a heading that is not the first row.
const ruleHeadGap = 10

func (s *Shell) ruleHeadHeight(width float32, row *ruleRow, i int) float32 {
	c := &s.ctx
	h := c.Size(22) + c.ParagraphHeight(width, row.about, draw.Sans, ui.SizeSmall) + 8
	if i > 0 {
		h += ruleHeadGap
	}
	return h
}

// drawRuleHead draws the heading of the rules of a kind.
func (s *Shell) drawRuleHead(r draw.Rect, row *ruleRow, i int) {
	c := &s.ctx
	if i > 0 {
		c.List.Line(c.Theme.Line, 1, draw.Point{X: r.X, Y: r.Y + 2}, draw.Point{X: r.X + r.W - 4, Y: r.Y + 2})
		widget.CutTop(&r, ruleHeadGap)
	}
	c.Label(draw.Point{X: r.X, Y: r.Y + c.Size(11)}, "rules/"+row.name, row.name, draw.SansBold, ui.SizeBody, draw.Left, c.Theme.Accent, false)
	c.Paragraph(draw.Rect{X: r.X, Y: r.Y + c.Size(22), W: r.W - 8}, row.about, draw.Sans, ui.SizeSmall, c.Theme.Dim)
}

// The measures of a rule's row, in points.
const (
	ruleType       = 15 // the font size of its sentence
	ruleSwitchRoom = 52
	rulePadding    = 10
)

func ruleDetails(rule *raft.Rule) string {
	return rule.Name + " · " + rule.Layer + " · defends " + rule.Defends + " · " + rule.Section
}

// ruleSentenceHeight returns the height of a rule's sentence, with its switch.
func (s *Shell) ruleSentenceHeight(width float32, rule *raft.Rule) float32 {
	c := &s.ctx
	return max(c.ParagraphHeight(width-c.Size(ruleSwitchRoom), rule.Summary, draw.Sans, ruleType), c.RowHeight())
}

func (s *Shell) ruleHeight(width float32, rule *raft.Rule) float32 {
	c := &s.ctx
	height := s.ruleSentenceHeight(width, rule) + c.ParagraphHeight(width, ruleDetails(rule), draw.Sans, ui.SizeSmall)
	if len(s.ruleButtons(rule.Name)) > 0 {
		height += widget.Gap + c.ControlHeight()
	}
	return height + 2*rulePadding
}

// drawRule draws a rule's sentence with its switch, and below them its name and its buttons. width is
// the one that ruleHeight got.
func (s *Shell) drawRule(r draw.Rect, width float32, rule *raft.Rule) {
	c := &s.ctx
	r.W = width
	c.List.Rect(draw.Rect{X: r.X, Y: r.Y, W: r.W, H: 1}, 0, c.Theme.Line)
	widget.CutTop(&r, rulePadding)

	sentence := widget.CutTop(&r, s.ruleSentenceHeight(width, rule))
	id := s.on("rule/"+rule.Name, s.switchRule(rule.Name))
	c.Switch(sentence, ui.Switch{ID: id, On: !s.isOff(rule.Name)})
	if n := s.tree.Find(id); n != nil { // the switch cannot wrap its label
		n.Label = rule.Summary + " (" + rule.Name + ")"
	}
	sentence.W -= c.Size(ruleSwitchRoom)
	c.Paragraph(sentence, rule.Summary, draw.Sans, ruleType, c.Theme.Text)
	widget.CutTop(&r, c.Paragraph(r, ruleDetails(rule), draw.Sans, ui.SizeSmall, c.Theme.Dim)+widget.Gap)

	r.H = c.ControlHeight()
	for _, b := range s.ruleButtons(rule.Name) {
		c.Button(widget.CutLeft(&r, c.ButtonWidth(b)), b)
		widget.CutLeft(&r, widget.Gap)
	}
}

// ruleButtons returns the buttons for a rule's lesson and for its puzzle, if the library has it.
func (s *Shell) ruleButtons(rule string) (buttons []ui.Button) {
	if _, ok := s.lessonOf(rule); ok {
		watch := watchButton(rule)
		s.on(watch.ID, watchRule{rule})
		buttons = append(buttons, watch)
	}
	name, ok := scenarios.PuzzleFor(rule)
	if !ok {
		return buttons
	}
	if puzzle, err := s.library.Find(name); err == nil {
		id := s.on("rules/puzzle/"+rule, openListed{puzzle, savedStep})
		buttons = append(buttons, ui.Button{ID: id, Label: "Break it yourself", Kind: ui.Link, Icon: draw.IconChevronRight, IconAfter: true})
	}
	return buttons
}

// watchButton returns the button that starts the lesson of a rule.
func watchButton(rule string) ui.Button {
	return ui.Button{ID: "watch/" + rule, Label: "Watch it break", Icon: draw.IconPlay}
}

// hasRule reports whether the code can switch a rule off.
func (m *model) hasRule(name string) bool {
	return slices.ContainsFunc(m.rules, func(r raft.Rule) bool { return r.Name == name })
}

// isOff reports whether a rule is switched off now.
func (m *model) isOff(rule string) bool { return slices.Contains(m.view.Without, rule) }

// modified reports whether the run's code has a seeded bug, or other rules than a preset.
func (m *model) modified() bool {
	_, preset := m.rulesName()
	return !preset || m.view.Bug != ""
}

// switchRule returns the intent that switches a rule off, or on if it is off.
func (s *Shell) switchRule(name string) intent {
	if s.isOff(name) {
		return act{Action: script.With{Rules: []string{name}}}
	}
	return act{Action: script.Without{Rules: []string{name}}}
}

// switchedOff returns the rules that the user has switched off, and not the scenario.
func (m *model) switchedOff() []string {
	off := except(m.view.Without, m.player.Base.Config.Without)
	for i := 0; i < len(m.player.Base.Steps) && len(off) > 0; i++ {
		if w, ok := m.player.Base.Steps[i].Action.(script.Without); ok {
			off = except(off, w.Rules)
		}
	}
	return off
}

// except returns the names of a list that another list lacks.
func except(list, other []string) []string {
	return slices.DeleteFunc(slices.Clone(list), func(name string) bool { return slices.Contains(other, name) })
}
