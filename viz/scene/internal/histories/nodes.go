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

// words describes an operation for its tip and for screen readers.
func (h *historyPlot) words(i int) (label, value string) {
	o := h.Key.Operation(i)
	t := &h.Texts
	label = h.label(i)
	label = t.Begin().Client(o.Client).Str(": ").Str(label).End()
	t.Begin().Str("invoked at ").Clock(o.Call)
	if o.Pending {
		t.Str(", no result")
	} else {
		t.Str(", returned at ").Clock(o.Return)
	}
	if rank := h.Key.Calls[i].Rank; rank > 0 {
		t.Str(", number ").Num(uint64(rank)).Str(" in the order, then the value is ").Str(chart.Quote([]byte(h.Key.ValueAfter(rank))))
	}
	if slices.Contains(h.Key.Proof, i) {
		t.Str(", part of the contradiction")
	}
	return label, t.End()
}

// list adds the proof to the tree, or else the first operations of the window in their order. It also
// explains the operation under the pointer.
func (h *historyPlot) list() {
	h.Tree.Add(ui.Node{ID: "history/operations", Role: ui.RoleGroup, Label: "Operations", Rect: h.p.Area})
	list := h.Key.Proof
	if list == nil {
		list = slices.Clone(h.visible[:min(len(h.visible), plot.MaxListed)])
		rank := func(i int) int { return cmp.Or(h.Key.Calls[i].Rank, len(h.calls)+1) }
		slices.SortStableFunc(list, func(a, b int) int { return rank(a) - rank(b) })
	}
	for _, i := range list {
		label, value := h.words(i)
		h.AddListed(h.p, h.about(i), "history/operation/"+strconv.Itoa(i+1), label, value, h.rect(i).Center())
	}
	for _, i := range h.visible {
		if h.room >= roomBars && h.Key.Calls[i].Client() == h.Hover.Client && h.about(i) == h.Hover {
			label, value := h.words(i)
			h.Tip(h.p, draw.Point{X: h.rect(i).Center().X, Y: h.point(i).Y}, label, value)
		}
	}
}
