// Package histories draws the operations on a key as bars, with their linearization or with the operations that
// contradict each other.
package histories

import (
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/scene/internal/plot"
)

// History is the input of the histories view. Reuse it for the next frame.
type History struct {
	Window plot.Window
	// Key is the history up to the time End. It is nil while it is computed.
	Key *check.KeyHistory
	End netsim.Time
	// Top is the scroll position, if not all clients have room.
	Top float32
	// Hover is the operation under the pointer, and Open that of the open story.
	Hover, Open story.Subject
	// Client, if not 0, makes the operations of other clients faint.
	Client kv.ClientID

	laid    *check.KeyHistory // that calls and owners belong to
	calls   []callRow
	owners  []kv.ClientID // of each row
	visible []int         // the calls in the window
}

// callRow is the interval and the row of an operation.
type callRow struct {
	from, to netsim.Time
	row      int
}

// maxTracks is the largest number of rows for one client.
const maxTracks = 8

// known returns the time up to which the checker has kept the operations.
func (h *History) known() netsim.Time {
	if !h.Key.Truncated {
		return h.End
	}
	last, _ := h.Key.Calls[len(h.Key.Calls)-1].Interval()
	return last
}

// lay gives each client as many rows as it has operations at once.
func (h *History) lay() {
	if h.laid == h.Key {
		return
	}
	h.laid = h.Key

	var tracks [cluster.GivenClient + 1]plot.Tracks // by client
	h.calls = h.calls[:0]
	for i := range h.Key.Calls {
		c := &h.Key.Calls[i]
		from, to := c.Interval()
		t := &tracks[c.Client()]
		h.calls = append(h.calls, callRow{from: from, to: to, row: min(t.Add(from, to), maxTracks-1)})
		*t = (*t)[:min(len(*t), maxTracks)]
	}

	var firstRow [cluster.GivenClient + 1]int
	h.owners = h.owners[:0]
	for id := range tracks {
		firstRow[id] = len(h.owners)
		for range tracks[id] {
			h.owners = append(h.owners, kv.ClientID(id))
		}
	}
	for i := range h.calls {
		h.calls[i].row += firstRow[h.Key.Calls[i].Client()]
	}
}
