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

// This file chooses the range of time, the window, that the space-time view shows by itself. A good window has
// enough events to be interesting, and few enough that the user can tell single messages apart.

// Replayable reports whether a window has so few events that the space-time view can replay them, and show single ones.
// A replay holds at most chart.MostEvents. The limit here is a third lower, and EventsIn is only an estimate.
func (t *Timeline) Replayable(w plot.Window) bool { return EventsIn(t, w) <= chart.MostEvents*2/3 }

// Legible returns a window around the present of a view in which single messages can be told apart.
// width is that of the view, in points at scale 1.
func (t *Timeline) Legible(v *cluster.View, width float32) plot.Window {
	return t.legibleAround(v, v.Now, width)
}

// Opening returns the first window of the space-time view. It shows the last action, with as much of its effects as
// stays legible. A run without an action, or under load, gets the window of Legible. But if its cluster is idle, and
// its last election or commit lies before that window or in its first quarter, Opening returns a window around that
// event. Otherwise the user would see only heartbeats.
func (t *Timeline) Opening(v *cluster.View, width float32) plot.Window {
	present := t.Legible(v, width)
	if e, ok := t.episodes.last(v.Now); ok && !facts.UnderLoad(v) {
		// A reply follows the last effect. The effects may also be yet to come, and an Append that is redirected once
		// takes six messages in a row.
		message := netsim.Time(v.Network.Latency.Max)
		length := max(e.to-e.from+message, 6*message)
		return plot.Around(e.from, e.from+min(length, present.Length()))
	}

	last := t.LastChange(v.Now)
	for i := range v.Clients {
		if v.Clients[i].Busy { // an operation in progress is more interesting than an earlier event
			return present
		}
	}
	if last == 0 || last >= present.From+present.Length()/4 {
		return present
	}
	const widest = 400 // more width magnifies the event, and adds no heartbeats
	return t.legibleAround(v, last, min(width, widest))
}

// legibleAround widens a window until it has some events, and then narrows it until they have room.
func (t *Timeline) legibleAround(v *cluster.View, at netsim.Time, width float32) plot.Window {
	const (
		pointsPerLatency = 26                           // the width of the slowest message in the first window that is tried
		pointsPerEvent   = 3                            // the least width for each event
		fewEvents        = 24                           // a window with fewer events is widened
		shortestStart    = 50 * plot.ShortestWindow     // the least length of the first window
		shortest         = 20 * plot.ShortestWindow     // narrowing stops here
		longestIdle      = netsim.Time(time.Second / 2) // widening stops here
	)
	length := max(netsim.Time(float64(v.Network.Latency.Max)*float64(width)/pointsPerLatency), shortestStart)
	for length < longestIdle && EventsIn(t, plot.Window{From: at - length/2, To: at + length/2}) < fewEvents {
		length *= 2
	}

	// Narrow by a quarter in each round. Three fifths of the window lie before at.
	for {
		w := plot.Window{From: at - length*3/5, To: at + length*2/5}.Within(t.lastViewAt)
		length = length * 3 / 4
		if float32(EventsIn(t, w)) <= width/pointsPerEvent || length < shortest {
			return w
		}
	}
}

// ChainWindow returns a window for the explanation of a violation, whose lines end with the violation. The window
// reaches back to the last causes, to the earlier event that the violation contradicts, and to the events that a
// disabled rule would have changed (Departed), as far as it stays Replayable.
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
