package histories

import (
	"slices"
	"sort"

	"raftarium/netsim"
	"raftarium/viz/scene/internal/plot"
)

// Fitted returns a window spanning the operations in Key.Proof or, without a proof, a few operations around now. width
// is the view's unscaled width.
func (h *History) Fitted(now netsim.Time, width float32) plot.Window {
	chosen := h.Key.Proof
	if chosen == nil {
		chosen = h.callsAround(now, width)
	}
	first, last := h.End, netsim.Time(0)
	for _, i := range chosen {
		from, to := h.Key.Calls[i].Interval()
		first = min(first, from)
		last = max(last, min(to, h.knownUntil()))
	}
	// Without operations, first is still End and last is 0. The window is then the whole run.
	return h.Scale().Around(min(first, last), max(first, last))
}

// Scale shortens the long periods in which no operation begins, takes effect or returns. Linearizability depends only
// on the order of those instants, and at a true scale, a few seconds between two clicks would reduce the bars to
// slivers. It returns nil if the bars are wide enough anyway, or if the history is long.
func (h *History) Scale() plot.Scale {
	const maxCalls = 40
	const maxLinearSpan = 6 // in typical operations
	if len(h.Key.Calls) > maxCalls {
		return nil
	}

	var instants, lengths []netsim.Time
	for i := range h.Key.Calls {
		c := &h.Key.Calls[i]
		from, to := c.Interval()
		instants = append(instants, from, min(to, h.knownUntil()))
		if c.Rank > 0 {
			instants = append(instants, c.Point)
		}
		if to <= h.knownUntil() {
			lengths = append(lengths, to-from)
		}
	}
	if len(lengths) == 0 {
		return nil
	}
	slices.Sort(instants)
	slices.Sort(lengths)
	typical := max(lengths[(len(lengths)-1)/2], plot.ShortestWindow)
	if instants[len(instants)-1]-instants[0] <= maxLinearSpan*typical {
		return nil
	}

	var scale plot.Scale
	margin := typical / 8 // stays at the true scale, on both sides of a break
	for i, to := range instants[1:] {
		if from := instants[i]; to-from > 2*typical {
			scale = append(scale, plot.Break{Window: plot.Window{From: from + margin, To: to - margin}, Shown: typical / 2})
		}
	}
	return scale
}

// callsAround returns the indexes of as many consecutive operations as fit in width. If possible, two thirds of them
// start before now.
func (h *History) callsAround(now netsim.Time, width float32) (chosen []int) {
	const widthPerCall, minCalls = 90, 3 // the width is unscaled
	calls := h.Key.Calls
	n := max(int(width/widthPerCall), minCalls)
	begun := sort.Search(len(calls), func(i int) bool {
		from, _ := calls[i].Interval()
		return from > now
	})
	first := max(min(begun-n*2/3, len(calls)-n), 0)
	for i := first; i < min(first+n, len(calls)); i++ {
		chosen = append(chosen, i)
	}
	// Zoom in further only if the history fills more than two such windows.
	if len(calls) > 2*n && h.Scale() == nil {
		return h.dropFarthest(chosen, now, width)
	}
	return chosen
}

// dropFarthest repeatedly drops the chosen operation farthest from now, until the median bar would be about minBarWidth
// points wide. Otherwise, long pauses between short operations would reduce the bars to slivers.
func (h *History) dropFarthest(chosen []int, now netsim.Time, width float32) []int {
	const minCalls, minBarWidth = 4, 20
	var lengths []netsim.Time
	for _, i := range chosen {
		from, to := h.Key.Calls[i].Interval()
		lengths = append(lengths, min(to, h.knownUntil())-from)
	}
	slices.Sort(lengths)

	for len(chosen) > minCalls {
		first, _ := h.Key.Calls[chosen[0]].Interval()
		last, _ := h.Key.Calls[chosen[len(chosen)-1]].Interval()
		median := lengths[len(lengths)/2]
		switch {
		// Compare the median bar's width, median/(last-first)*width, without dividing. first and last are both
		// invocation times, and lengths still includes the dropped operations.
		case float32(median)*width >= float32(last-first)*minBarWidth:
			return chosen
		case now-first > last-now:
			chosen = chosen[1:]
		default:
			chosen = chosen[:len(chosen)-1]
		}
	}
	return chosen
}
