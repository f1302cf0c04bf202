package shell

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/bar"
	"raftarium/viz/internal/panel/more"
	"raftarium/viz/internal/panel/stage"
)

// Slider is a control under More.
type Slider = more.Slider

// toolCommands has the command that arms each tool of the stage.
var toolCommands = map[stage.Tool]string{stage.Slice: "slice", stage.OneWay: "oneway", stage.Lasso: "lasso"}

func (s *Shell) drawMore(r draw.Rect) {
	if !s.place(&s.sidebar, r) {
		return
	}
	in := more.In{
		Run:           s.sliderRun(),
		Commands:      &s.commands,
		Folds:         &s.settings,
		Recorded:      s.player.Recording != nil,
		ModifiedRules: s.switches().Modified(),
		LoseReply:     bar.IsShort(s.areas.Bar),
		Proposed:      s.proposed,
		Highlighted:   s.highlightedID(),
		Armed:         toolCommands[s.stage.Tool()],
		AddLabel:      s.choices().AddLabel(),
		Key:           s.operations.Key(),
	}
	if s.sidebar.Draw(s.surface(), r, &in) {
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
		m.sidebar.Reveal(section)
	}
}
