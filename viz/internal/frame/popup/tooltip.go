package popup

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/window"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// TooltipDelay is the time for which the pointer rests on a control before its tooltip appears, in ticks.
const TooltipDelay = 24

// headlineMargin is the least distance between a tooltip and the headline, in points.
const headlineMargin = 4

// Tooltip explains the control under the pointer.
type Tooltip struct {
	Area   draw.Rect // in the last layout; empty if there is no tooltip
	used   bool      // the control was pressed since the pointer reached it, so it needs no tooltip
	rested int       // ticks since the pointer reached it, up to TooltipDelay
}

// Enter reports that the pointer has reached another node. If it moves from one tooltip to the next, the
// new one appears without a delay.
func (t *Tooltip) Enter(hasTooltip bool) {
	followsAnother := hasTooltip && t.Due()
	if !followsAnother {
		t.rested = 0
	}
	t.used = false
}

// Use reports a press on the control.
func (t *Tooltip) Use() { t.used = true }

// Tick counts a tick, and reports whether the delay has just ended.
func (t *Tooltip) Tick() bool {
	if t.rested == TooltipDelay {
		return false
	}
	t.rested++
	return t.rested == TooltipDelay
}

// Due reports whether the pointer has rested on an unused control for long enough.
func (t *Tooltip) Due() bool { return !t.used && t.rested == TooltipDelay }

// Draw draws the tooltip of the node under the pointer, unless its text is "". It covers no other control.
func (t *Tooltip) Draw(c widget.Surface, a *window.Areas, text, key string) {
	n := c.Tree.Find(c.Hover)
	if n == nil || text == "" {
		return
	}
	keepFree := []draw.Rect{a.Top, a.Headline.Inset(-headlineMargin)}
	t.Area = c.TooltipClear(a.TooltipRoom(), n.Rect, draw.Rect{}, keepFree, text, key)
}

// LanesTip explains the lanes of the timeline.
const LanesTip = "Thick: leader. Thin: follower. Gap: crashed. Red: cut off. Tick: commit. Diamond: action or violation."

// NoOpTip explains the cell of a no-op, which no caption does.
const NoOpTip = "A no-op is an entry without a command. A new leader appends one at once, " +
	"because it can commit entries of earlier terms only together with an entry of its own term (§5.4.2, §8)."

// IsNoOp reports whether a thing is the cell of a no-op.
func IsNoOp(v *cluster.View, t scene.Thing) bool {
	server := v.Server(t.Server)
	if t.Kind != scene.Cell || server == nil {
		return false
	}
	e := server.Raft.Entry(t.Index)
	return e != nil && e.Kind == raft.EntryNoOp
}
