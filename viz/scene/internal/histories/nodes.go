package histories

import (
	"cmp"
	"slices"
	"strconv"

	"raftarium/netsim/cluster/chart"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/plot"
	"raftarium/viz/ui"
)

// This file makes the operations accessible without the drawing: as nodes for screen readers and the keyboard, and
// as a tooltip. Throughout, i is an index into Key.Calls.

// describe returns the texts about an operation, for its tooltip and for screen readers. label names the client and
// the operation. value has the details: its times, and its place in the linearization.
func (h *historyPlot) describe(i int) (label, value string) {
	o := h.Key.Operation(i)
	t := &h.Texts

	// h.label uses the same builder, which holds one text at a time, so it must finish before the next Begin.
	label = h.label(i)
	label = t.Begin().Client(o.Client).Str(": ").Str(label).End()
	t.Begin().Str("invoked at ").Clock(o.Call)
	if o.Pending {
		t.Str(", no result")
	} else {
		t.Str(", returned at ").Clock(o.Return)
	}
	if rank := h.Key.Calls[i].Rank; rank > 0 {
		t.Str(", number ").Num(uint64(rank)).Str(" in the order, then the value is ")
		t.Str(chart.Quote([]byte(h.Key.ValueAfter(rank))))
	}
	if slices.Contains(h.Key.Proof, i) {
		t.Str(", part of the contradiction")
	}
	return label, t.End()
}

// addNodes adds nodes for the operations that contradict each other (Key.Proof). Without a contradiction, it adds
// the first operations of the window, sorted by the linearization. It also draws the tooltip of the operation
// under the pointer.
func (h *historyPlot) addNodes() {
	h.Tree.Add(ui.Node{ID: "history/operations", Role: ui.RoleGroup, Label: "Operations", Rect: h.plot.Area})
	list := h.Key.Proof
	if list == nil {
		list = slices.Clone(h.visible[:min(len(h.visible), plot.MaxListed)])
		// An operation that is not in the linearization has the Rank 0, and comes last.
		rank := func(i int) int { return cmp.Or(h.Key.Calls[i].Rank, len(h.calls)+1) }
		slices.SortStableFunc(list, func(a, b int) int { return rank(a) - rank(b) })
	}
	for _, i := range list {
		label, value := h.describe(i)
		h.AddListed(h.plot, h.subjectOf(i), "history/operation/"+strconv.Itoa(i+1), label, value, h.barRect(i).Center())
	}

	if h.widthPerOperation < minWidthForBars {
		return // merged bars have no tooltips
	}
	for _, i := range h.visible {
		// The first comparison only saves time: subjectOf searches for the sequence number.
		if h.Key.Calls[i].Client() == h.Hover.Client && h.subjectOf(i) == h.Hover {
			label, value := h.describe(i)
			h.DrawTip(h.plot, draw.Point{X: h.barRect(i).Center().X, Y: h.point(i).Y}, label, value)
		}
	}
}
