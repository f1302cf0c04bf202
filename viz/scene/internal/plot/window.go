package plot

import (
	"time"

	"raftarium/netsim"
)

// Window is the range of time that a view shows.
type Window struct{ From, To netsim.Time }

// ShortestWindow limits the zoom.
const ShortestWindow = netsim.Time(time.Millisecond)

// Length returns the length of the window.
func (w Window) Length() netsim.Time { return w.To - w.From }

// Contains reports whether a time is in the window.
func (w Window) Contains(at netsim.Time) bool { return w.From <= at && at <= w.To }

// Moved returns the window later by a share of its length.
func (w Window) Moved(share float64) Window {
	d := netsim.Time(share * float64(w.Length()))
	return Window{w.From + d, w.To + d}
}

// Scaled returns the window longer by a factor. The time at keeps its place.
func (w Window) Scaled(factor float64, at netsim.Time) Window {
	const maxFactor = 16
	minFactor := float64(ShortestWindow) / float64(max(w.Length(), 1))
	factor = min(max(factor, minFactor), maxFactor)
	return Window{at - netsim.Time(float64(at-w.From)*factor), at + netsim.Time(float64(w.To-at)*factor)}
}

// Within moves and resizes the window, so that it shows a part of a run that ends at the time end. The result
// begins at 0 or later, and is at most a little longer than the run, or 1 s for a shorter run. At most a quarter
// of it lies after the end, unless it begins at 0.
func (w Window) Within(end netsim.Time) Window {
	longest := max(end+end/32, netsim.Time(time.Second))
	length := min(max(w.Length(), ShortestWindow), longest)
	from := max(min(w.From, end-length*3/4), 0)
	return Window{from, from + length}
}

// Around returns a window that contains the times from and to, with a margin on each side.
func Around(from, to netsim.Time) Window {
	margin := max((to-from)/8, 5*ShortestWindow)
	return Window{max(from-margin, 0), to + margin}
}
