package plot

import (
	"time"

	"raftarium/netsim"
)

// Window is a view's visible time range.
type Window struct{ From, To netsim.Time }

// ShortestWindow limits the zoom.
const ShortestWindow = netsim.Time(time.Millisecond)

// Length returns the length of the window.
func (w Window) Length() netsim.Time { return w.To - w.From }

// Contains reports whether the given time is in w, including its ends.
func (w Window) Contains(at netsim.Time) bool { return w.From <= at && at <= w.To }

// Moved returns w shifted later by the given fraction of its length.
func (w Window) Moved(fraction float64) Window {
	d := netsim.Time(fraction * float64(w.Length()))
	return Window{w.From + d, w.To + d}
}

// Scaled returns w with its length multiplied by factor, within the zoom limits. The given time keeps its position on
// screen.
func (w Window) Scaled(factor float64, at netsim.Time) Window {
	const maxFactor = 16
	minFactor := float64(ShortestWindow) / float64(max(w.Length(), 1))
	factor = min(max(factor, minFactor), maxFactor)
	return Window{at - netsim.Time(float64(at-w.From)*factor), at + netsim.Time(float64(w.To-at)*factor)}
}

// Within clamps w to a run that finishes at end. The result starts at 0 or later, and is at most slightly longer than
// the run, or 1 s for a shorter run. No more than a quarter of it lies past end, unless it starts at 0.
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
