package shell

import (
	"cmp"

	"raftarium/viz/draw"
)

// tooltipDelay is the time for which the pointer rests on a control before its tooltip
// appears, in ticks.
const tooltipDelay = 24

// tooltip returns the text and the key that explain a control, "" for none.
func (s *Shell) tooltip(node string) (text, key string) {
	if sl := sliderOf(s.tree.Find(node)); sl != nil {
		return sl.Label + ": " + sl.Help, ""
	}
	if cmd := cmp.Or(byNode(node), s.bound[node].command); cmd != nil {
		return cmd.Label, keyCap(cmd.Key)
	}
	return "", ""
}

// drawTooltip explains the control under the pointer. It covers no other control and no
// toast, whose Undo may be the next target.
func (s *Shell) drawTooltip() {
	c, a := &s.ctx, &s.areas
	s.tip = draw.Rect{}
	if c.Touch || s.menu != nil || s.dialog != noDialog || s.pressed != "" || s.used || s.rested < tooltipDelay {
		return
	}
	text, key := s.tooltip(s.under)
	n := s.tree.Find(s.under)
	if n == nil || text == "" {
		return
	}
	room, beside := a.whole, draw.Rect{}
	if a.panel.Contains(n.Rect.Center()) {
		beside = a.panel
	}
	cutLeft(&room, a.panel.W)
	cutBottom(&room, a.timeline.H)
	keep := []draw.Rect{a.top, a.strip}
	for _, id := range [...]string{"tabs", viewsMenu, "banner/violation", "toast"} {
		if n := s.tree.Find(id); n != nil {
			keep = append(keep, n.Rect)
		}
	}
	s.tip = c.TooltipClear(room, n.Rect, beside, keep, text, key)
}

// countHover counts the ticks for which the pointer has been on one control.
func (s *Shell) countHover() {
	if s.rested < tooltipDelay {
		if s.rested++; s.rested == tooltipDelay && s.under != "" {
			s.dirty = true
		}
	}
}
