package shell

import (
	"cmp"

	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/more"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// tooltipDelay is the time for which the pointer rests on a control before its tooltip
// appears, in ticks.
const tooltipDelay = 24

// tooltip returns the text and the key that explain a control, "" for none.
func (s *Shell) tooltip(node string) (text, key string) {
	if sl := more.SliderOf(s.tree.Find(node)); sl != nil {
		return sl.Label + ": " + sl.Help, ""
	}
	if s.isNoOp(s.scratch.Thing(node)) {
		return noOpTip, ""
	}
	if node == rulesID {
		return s.switches().Explanation(), ""
	}
	if node == scene.LanesID {
		return "Thick: leader. Thin: follower. Gap: crashed. Red: cut off. Tick: commit. Diamond: action or violation.", ""
	}
	if cmd := cmp.Or(byNode(node), command(s.bound[node].Command)); cmd != nil {
		return cmd.Label, widget.KeyCap(cmd.Key)
	}
	return "", ""
}

// noOpTip explains the cell of a no-op, which no caption does.
const noOpTip = "A no-op is an entry without a command. A new leader appends one at once, " +
	"because it can commit entries of earlier terms only together with an entry of its own term (§5.4.2, §8)."

// isNoOp reports whether a thing is the cell of a no-op.
func (m *model) isNoOp(t scene.Thing) bool {
	server := m.view.Server(t.Server)
	if t.Kind != scene.Cell || server == nil {
		return false
	}
	e := server.Raft.Entry(t.Index)
	return e != nil && e.Kind == raft.EntryNoOp
}

// drawTooltip explains the control under the pointer. It covers no other control.
func (s *Shell) drawTooltip() {
	c, a := &s.ctx, &s.areas
	s.tip = draw.Rect{}
	rests := s.pressed == "" && !s.used && s.rested >= tooltipDelay
	if c.Touch || s.modal() || !rests {
		return
	}
	text, key := s.tooltip(s.under)
	n := s.tree.Find(s.under)
	if n == nil || text == "" {
		return
	}
	room, keep := a.TooltipRoom(), []draw.Rect{a.Top, a.Headline.Inset(-4)}
	s.tip = c.TooltipClear(room, n.Rect, draw.Rect{}, keep, text, key)
}

// countHover counts the ticks for which the pointer has been on one control.
func (s *Shell) countHover() {
	if s.rested < tooltipDelay {
		s.rested++
		if s.rested == tooltipDelay && s.under != "" {
			s.dirty = true
		}
	}
}
