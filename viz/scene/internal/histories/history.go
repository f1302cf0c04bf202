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
	// Hover is the operation under the pointer. Open is the operation whose explanation is open.
	Hover, Open story.Subject
	// Client, if not 0, makes the operations of other clients faint.
	Client kv.ClientID

	// assignRows computes calls and rowClients once for each Key.
	assignedFor *check.KeyHistory // the Key for which they were computed
	calls       []callRow         // parallel to Key.Calls
	rowClients  []kv.ClientID     // the client of each row

	visible []int // the indexes of the calls that overlap the window
}

// callRow is the interval and the row of an operation.
type callRow struct {
	from, to netsim.Time // without a result, to is after the end of any run
	row      int
}

// maxRowsPerClient is the largest number of rows for one client.
const maxRowsPerClient = 8

// knownUntil returns the time up to which the checker has kept the operations. That is End, unless the checker has
// kept only the first operations (Truncated). Then it is the invocation of the last one that it kept.
func (h *History) knownUntil() netsim.Time {
	if !h.Key.Truncated {
		return h.End
	}
	last, _ := h.Key.Calls[len(h.Key.Calls)-1].Interval()
	return last
}

// assignRows gives each operation a row. A client gets as many rows as it has operations at once, up to
// maxRowsPerClient. Further operations share its last row.
func (h *History) assignRows() {
	if h.assignedFor == h.Key {
		return
	}
	h.assignedFor = h.Key

	// Number the rows within each client. A track is one row, and holds the time at which its last operation ends. Add
	// returns a track that is free, and appends one if there is none. GivenClient is the highest client ID.
	var tracks [cluster.GivenClient + 1]plot.Tracks // by client
	h.calls = h.calls[:0]
	for i := range h.Key.Calls {
		c := &h.Key.Calls[i]
		from, to := c.Interval()
		t := &tracks[c.Client()]
		h.calls = append(h.calls, callRow{from: from, to: to, row: min(t.Add(from, to), maxRowsPerClient-1)})
		*t = (*t)[:min(len(*t), maxRowsPerClient)] // drop a track that Add has appended beyond the limit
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
