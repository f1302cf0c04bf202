// Package histories draws one key's operations as bars, showing either their linearization or the operations that
// contradict each other.
//
// Each bar runs from an operation's invocation to its return. Every client has a row, or several if its operations
// overlap. Start with [Draw], which takes a [History].
//
// A linearization is an order of the operations that explains all their results. Each operation takes effect at a point
// within its bar, labelled with its rank (its 1-based position in that order), and a row at the bottom shows the key's
// value between writes. If no such order exists, Key.Proof lists the contradictory operations, which are drawn in red
// while the rest are faded.
package histories

import (
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/scene/internal/plot"
)

// History is the input to the histories view. Reuse it between frames.
type History struct {
	Window plot.Window
	// Key is the key's history up to End, or nil while it's being computed.
	Key *check.KeyHistory
	End netsim.Time
	// Top is the scroll offset, for when the clients don't all fit.
	Top float32
	// Hover is the operation under the pointer. Open is the operation whose explanation is open.
	Hover, Open story.Subject
	// Client, if nonzero, fades other clients' operations.
	Client kv.ClientID

	// Row assignments, cached by assignRows.
	assignedFor *check.KeyHistory // the Key that the cache is valid for
	calls       []callRow         // parallel to Key.Calls
	rowClients  []kv.ClientID     // indexed by row

	visible []int // the indexes of the calls that overlap the window
}

// callRow holds an operation's interval and row.
type callRow struct {
	from, to netsim.Time // for a pending operation, to is beyond the end of any run
	row      int
}

const maxRowsPerClient = 8

// knownUntil returns the time at which the recorded history ends. That's End or, if the checker truncated the history,
// the invocation time of the last operation it kept.
func (h *History) knownUntil() netsim.Time {
	if !h.Key.Truncated {
		return h.End
	}
	last, _ := h.Key.Calls[len(h.Key.Calls)-1].Interval()
	return last
}

// assignRows assigns each operation to a row. A client gets one row per concurrent operation, up to maxRowsPerClient,
// and any extra operations share its last row.
func (h *History) assignRows() {
	if h.assignedFor == h.Key {
		return
	}
	h.assignedFor = h.Key

	// Number each client's rows separately. Tracks.Add returns a free row, appending one if necessary. GivenClient is
	// the highest client ID.
	var tracks [cluster.GivenClient + 1]plot.Tracks // by client
	h.calls = h.calls[:0]
	for i := range h.Key.Calls {
		c := &h.Key.Calls[i]
		from, to := c.Interval()
		t := &tracks[c.Client()]
		h.calls = append(h.calls, callRow{from: from, to: to, row: min(t.Add(from, to), maxRowsPerClient-1)})
		*t = (*t)[:min(len(*t), maxRowsPerClient)] // drop any track added beyond the limit
	}

	// Stack the rows of all clients.
	var firstRow [cluster.GivenClient + 1]int
	h.rowClients = h.rowClients[:0]
	for id := range tracks {
		firstRow[id] = len(h.rowClients)
		for range tracks[id] {
			h.rowClients = append(h.rowClients, kv.ClientID(id))
		}
	}
	for i := range h.calls {
		h.calls[i].row += firstRow[h.Key.Calls[i].Client()]
	}
}
