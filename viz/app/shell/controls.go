package shell

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/bar"
	"raftarium/viz/internal/panel/more"
	"raftarium/viz/internal/panel/stage"
)

// This file connects the drawer More with the shell. The drawer has the rarer faults, and the sliders for the
// settings of the run.

// Slider is a slider of the drawer More.
//
// Deprecated: No function of this package takes or returns a Slider. Use [Shell.Tree] to find the node of a
// slider.
type Slider = more.Slider

// toolCommands has the ID of the command that arms each tool. An armed tool determines the effect of the next drag
// on the cluster, and the drawer marks its button.
var toolCommands = map[stage.Tool]string{stage.Slice: "slice", stage.OneWay: "oneway", stage.Lasso: "lasso"}

// drawMore draws the drawer in r, unless r is empty. It requests another layout if the height of the contents or the
// scroll position has changed.
func (s *Shell) drawMore(r draw.Rect) {
	m := &s.model
	if !s.place(&m.morePanel, r) {
		return
	}
	in := more.In{
		Run:             m.sliderRun(),
		Commands:        &s.commands,
		Folds:           &m.settings,
		Recorded:        m.player.Recording != nil,
		ModifiedRules:   m.ruleSwitches().Modified(),
		OffersLoseReply: bar.IsShort(s.areas.Bar),
		Proposed:        s.head.proposedID,
		Highlighted:     s.highlightedID(),
		Armed:           toolCommands[m.stage.Tool()],
		AddLabel:        m.choices().AddLabel(),
		Key:             m.operations.Key(),
	}
	if m.morePanel.Draw(s.surface(), r, &in) {
		s.dirty = true
	}
}

// sliderRun returns the state that the sliders show and change.
func (m *model) sliderRun() more.Run {
	return more.Run{Run: m.setup(), World: m.player.World.World, Appends: m.operations.Appends}
}

// fold folds a section of the controls away, or unfolds it.
func (m *model) fold(section string) {
	m.settings.ToggleFold(section)
	m.settings.Save(m.host)
	if !m.settings.Folded(section) {
		m.morePanel.Reveal(section)
	}
}
