package guide

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/widget"
)

// A demonstration shows why the answer to an exam question is right. It borrows the guide: its own stops, which are notes
// at instants of the run, replace those of the scenario until EndDemo brings these back.

// Demo describes stops that demonstrate an answer.
type Demo struct {
	Title string
	Last  widget.Item // the button at the last stop
}

// Demo returns the demonstration in progress, or nil.
func (g *Guide) Demo() *Demo { return g.demo }

// ReplaceStops puts stops in the current future in place of the present ones, until EndDemo.
// The embedded g.tour has the stops, the answers and g.previous itself. So calls may nest, and each EndDemo undoes one.
func (g *Guide) ReplaceStops(stops []cluster.Stop) {
	previous := g.tour
	g.tour = emptyTour()
	g.previous = &previous
	g.futures = []*travel.Future{g.player.Travel.Current()}
	for i, stop := range stops {
		g.stops = append(g.stops, lecture.Stop{Stop: stop})
		g.index[lecture.KeyOf(stop)] = []int{i}
	}
}

// PlayDemo presents the stops as a demonstration, and plays to the first one after the playhead.
// Call ReplaceStops first, unless the scenario's own stops are the demonstration.
func (g *Guide) PlayDemo(d Demo) {
	g.demo = &d
	g.player.Refresh()
	now := g.player.View.Now
	// Playing must not pass a question or a task. If one is at or before the playhead, or if no stop is ahead, the
	// demonstration begins at its first stop.
	later := slices.IndexFunc(g.stops, func(s lecture.Stop) bool { return s.At > now || s.Ask != nil || s.Task })
	if later < 0 || g.stops[later].At <= now {
		g.JumpTo(0)
		return
	}
	g.PlayTo(later)
}

// EndDemo brings back the stops from before ReplaceStops, and reports whether there was such a call.
func (g *Guide) EndDemo() bool {
	if g.previous == nil {
		return false
	}
	g.tour = *g.previous
	g.destination = NoStop
	return true
}
