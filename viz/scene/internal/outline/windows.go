package outline

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/plot"
)

// This file chooses the space-time view's default time window. A good window has enough events to be interesting, but
// few enough that the user can tell messages apart.

// Replayable reports whether w has few enough events for the space-time view to replay and show them individually. A
// replay holds at most chart.MostEvents; the limit here is a third lower, and EventsIn is only an estimate.
func (t *Timeline) Replayable(w plot.Window) bool { return EventsIn(t, w) <= chart.MostEvents*2/3 }

// Legible returns a window around v.Now in which individual messages can be told apart. width is the plot's unscaled
// width.
func (t *Timeline) Legible(v *cluster.View, width float32) plot.Window {
	return t.legibleAround(v, v.Now, width)
}

// Opening returns the space-time view's initial window, which shows the last action and as many of its effects as stay
// legible.
//
// Without an action, or under load, it falls back to Legible. If the cluster is idle, though, and its last election or
// commit falls before that window or in its first quarter, Opening shows that event instead. Otherwise the user would
// see only heartbeats.
func (t *Timeline) Opening(v *cluster.View, width float32) plot.Window {
	current := t.Legible(v, width)
	if e, ok := t.episodes.last(v.Now); ok && !facts.UnderLoad(v) {
		// Allow for a reply after the last effect. The effects may also be yet to come, so allow for at least the six
		// consecutive messages of an Append that is redirected once.
		latency := netsim.Time(v.Network.Latency.Max)
		length := max(e.to-e.from+latency, 6*latency)
		return plot.Around(e.from, e.from+min(length, current.Length()))
	}

	last := t.LastChange(v.Now)
	for i := range v.Clients {
		if v.Clients[i].Busy { // an operation in progress is more interesting than an earlier event
			return current
		}
	}
	if last == 0 || last >= current.From+current.Length()/4 {
		return current
	}
	const maxWidth = 400 // extra width magnifies the event rather than adding heartbeats
	return t.legibleAround(v, last, min(width, maxWidth))
}

// legibleAround widens a window until it contains some events, then narrows it until they fit.
func (t *Timeline) legibleAround(v *cluster.View, at netsim.Time, width float32) plot.Window {
	const (
		pointsPerLatency = 26                           // initial width of the slowest message
		pointsPerEvent   = 3                            // minimum width per event
		fewEvents        = 24                           // a window with fewer events is widened
		shortestStart    = 50 * plot.ShortestWindow     // minimum initial length
		shortest         = 20 * plot.ShortestWindow     // narrowing stops here
		longestIdle      = netsim.Time(time.Second / 2) // widening stops here
	)
	length := max(netsim.Time(float64(v.Network.Latency.Max)*float64(width)/pointsPerLatency), shortestStart)
	for length < longestIdle && EventsIn(t, plot.Window{From: at - length/2, To: at + length/2}) < fewEvents {
		length *= 2
	}

	// Shrink by a quarter each time, keeping the given time three fifths of the way through the window.
	for {
		w := plot.Window{From: at - length*3/5, To: at + length*2/5}.Within(t.lastViewAt)
		length = length * 3 / 4
		if float32(EventsIn(t, w)) <= width/pointsPerEvent || length < shortest {
			return w
		}
	}
}

// ChainWindow returns a window for a violation's explanation, whose last line is the violation itself. As far as it
// stays Replayable, the window reaches back to the last few causes, the earlier event that the violation contradicts,
// and events that a disabled rule would have changed (Departed).
func (t *Timeline) ChainWindow(lines []story.Line) plot.Window {
	const lastCauses = 8
	end := lines[len(lines)-1].At
	w := plot.Around(end, end)
	for i, l := range slices.Backward(lines) {
		// The first event of the run never counts as one of the last causes.
		isLastCause := i >= len(lines)-lastCauses && l.Event > 1
		matters := isLastCause || l.Kind == story.Departed || l.Contradicted
		if wider := plot.Around(l.At, end); matters && t.Replayable(wider) {
			w = wider
		}
	}
	return w
}
