package service

import (
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
)

// From left to right, the table has a margin, the servers' names, the columns of the keys and the clients, and another
// margin. These are their widths. The user's text size scales all but the margin.
const (
	margin = 12

	shortNames = 68
	wideNames  = 132 // only these have room for the server's state
	wideTable  = 520 // the width between the margins from which the names are wide

	minKey     = 130 // a key's column
	ampleKey   = 3 * minKey
	minSession = 59 // a client's column
	maxSession = 96

	widthForBoth = 400 // the width of the columns from which keys and sessions are side by side
)

// Sessions take at most this part of the columns' width, if they are beside the values.
const sessionShare = 0.6

// Split and the scale of the text must be chosen before there is a layout. They use the same rules backwards, with a
// little to spare.
const (
	besideColumns = 2*margin + wideNames + 4
	narrowTable   = 2*margin + shortNames + widthForBoth + 8 // a narrower table has its sessions below the values
	safeShare     = sessionShare - 0.01
)

// widthForAll returns the width, at scale 1, at which the sessions of all clients have room beside the values. The
// columns of the keys and the sessions together get at least minColumnsWidth.
func widthForAll(v *cluster.View, minColumnsWidth float32) float32 {
	return besideColumns + max(minSession*float32(len(v.Clients))/safeShare, minColumnsWidth)
}

// widths divides the width of a table. It says how many columns fit into a section, and how wide they are.
type widths struct {
	style   canvas.Style
	names   float32
	columns float32 // of all keys and clients of a section
}

// newWidths divides a table, which is the rectangle between the margins.
func newWidths(style canvas.Style, table draw.Rect) widths {
	names := style.Pt(wideNames)
	if table.W < style.Pt(wideTable) {
		names = style.Pt(shortNames)
	}
	plane.CutLeft(&table, names)
	return widths{style: style, names: names, columns: table.W}
}

// sideBySide reports whether a section may have both keys and sessions, in a table with so many clients.
func (w widths) sideBySide(clients int) bool {
	return w.columns >= w.style.Pt(widthForBoth) || clients == 1
}

// maxClients returns the number of sessions that fit into a share of the columns' width, but at least 1.
func (w widths) maxClients(share float32) int {
	return fitting(w.columns*share, w.style.Pt(minSession))
}

// maxKeys returns the number of keys that fit beside the sessions of some clients. Without clients it is at least 1, so
// that no section is empty.
func (w widths) maxKeys(clients int) int {
	room := w.columns - w.style.Pt(minSession)*float32(clients)
	if room <= 0 && clients > 0 {
		return 0
	}
	return fitting(room, w.style.Pt(minKey))
}

// divide returns the width of a key's column and that of a client's column in a section. With several clients, the
// latter grows only when each key has ample room.
func (w widths) divide(keys, clients int) (key, session float32) {
	if clients == 1 {
		session = min(w.style.Pt(maxSession), w.columns/2)
	} else {
		spare := w.columns - w.style.Pt(ampleKey)*float32(keys)
		session = plane.Clamp(spare/float32(max(clients, 1)), w.style.Pt(minSession), w.style.Pt(maxSession))
	}
	return (w.columns - session*float32(clients)) / float32(max(keys, 1)), session
}

// fitting returns how many parts fit into a length, but at least 1.
func fitting(length, part float32) int { return max(int(length/part), 1) }
