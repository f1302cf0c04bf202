package shell

import (
	"cmp"

	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/panel/more"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// tooltip returns the text and the key that explain a control, "" for none.
func (s *Shell) tooltip(node string) (text, key string) {
	if sl := more.SliderOf(s.tree.Find(node)); sl != nil {
		return sl.Label + ": " + sl.Help, ""
	}
	if popup.IsNoOp(s.view, s.scratch.Thing(node)) {
		return popup.NoOpTip, ""
	}
	if node == rulesID {
		return s.switches().Explanation(), ""
	}
	if node == scene.LanesID {
		return popup.LanesTip, ""
	}
	if cmd := cmp.Or(byNode(node), command(s.bound[node].Command)); cmd != nil {
		return cmd.Label, widget.KeyCap(cmd.Key)
	}
	return "", ""
}

// drawTooltip explains the control under the pointer.
func (s *Shell) drawTooltip() {
	s.tip.Area = draw.Rect{}
	rests := s.pressed == "" && s.tip.Due()
	if rests && !s.ctx.Touch && !s.modal() {
		text, key := s.tooltip(s.under)
		s.tip.Draw(s.surface(), &s.areas, text, key)
	}
}
