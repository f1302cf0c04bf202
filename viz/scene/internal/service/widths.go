package service

import (
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// From left to right, the table has a margin, the server names, the key and client columns, and another margin. All
// these widths except the margin scale with the user's text size.
const (
	margin = 12

	shortNames = 68
	wideNames  = 132 // also fits the server's state
	wideTable  = 520 // minimum width, between the margins, for wideNames

	minKey     = 130 // a key's column
	ampleKey   = 3 * minKey
	minSession = 59 // a client's column
	maxSession = 96

	widthForBoth = 400 // minimum total column width for keys and sessions side by side
)

// sessionShare is the maximum fraction of the columns' width that sessions take when they're beside the values.
const sessionShare = 0.6

// Split and smallTableScale run before there's a layout, so they apply its rules in reverse, with a little slack.
const (
	besideColumns = 2*margin + wideNames + 4
	narrowTable   = 2*margin + shortNames + widthForBoth + 8 // a narrower table has its sessions below the values
	safeShare     = sessionShare - 0.01
)

// widthForAll returns the unscaled width needed to fit every client's session beside the values. The key and session
// columns together get at least minColumnsWidth.
func widthForAll(v *cluster.View, minColumnsWidth float32) float32 {
	return besideColumns + max(minSession*float32(len(v.Clients))/safeShare, minColumnsWidth)
}

// widths works out how many columns fit in a section, and how wide they are.
type widths struct {
	style   canvas.Style
	names   float32
	columns float32 // total width for a section's keys and clients
}

// newWidths measures table, which excludes the margins.
func newWidths(style canvas.Style, table draw.Rect) widths {
	names := style.Pt(wideNames)
	if table.W < style.Pt(wideTable) {
		names = style.Pt(shortNames)
	}
	draw.CutLeft(&table, names)
	return widths{style: style, names: names, columns: table.W}
}

// sideBySide reports whether a section may hold both keys and sessions, given the number of clients.
func (w widths) sideBySide(clients int) bool {
	return w.columns >= w.style.Pt(widthForBoth) || clients == 1
}

// maxClients returns how many sessions fit in the given fraction of the columns' width, but at least 1.
func (w widths) maxClients(share float32) int {
	return countFitting(w.columns*share, w.style.Pt(minSession))
}

// maxKeys returns how many keys fit beside the given number of clients. With no clients it's at least 1, so that no
// section is empty.
func (w widths) maxKeys(clients int) int {
	available := w.columns - w.style.Pt(minSession)*float32(clients)
	if available <= 0 && clients > 0 {
		return 0
	}
	return countFitting(available, w.style.Pt(minKey))
}

// divide returns the widths of a section's key and client columns. With several clients, their columns only grow once
// every key has ample space.
func (w widths) divide(keys, clients int) (key, session float32) {
	if clients == 1 {
		session = min(w.style.Pt(maxSession), w.columns/2)
	} else {
		spare := w.columns - w.style.Pt(ampleKey)*float32(keys)
		session = draw.Clamp(spare/float32(max(clients, 1)), w.style.Pt(minSession), w.style.Pt(maxSession))
	}
	return (w.columns - session*float32(clients)) / float32(max(keys, 1)), session
}

// countFitting returns how many times part fits into length, but at least 1.
func countFitting(length, part float32) int { return max(int(length/part), 1) }
