package guide

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/travel"
)

// This file finds the playhead among the stops of a scenario. A stop is an index in g.stops, where the stops of each
// future follow those of the future before. The guide stores no position: it compares the stops that the run has passed
// with that list.

// Current returns the last stop up to the playhead, or NoStop.
func (g *Guide) Current() int {
	stop, _ := g.locate()
	return stop
}

// locate returns the current stop, and the later stops of the run that g.stops lacks, such as the praise for a task.
func (g *Guide) locate() (stop int, later []cluster.Stop) {
	passed := g.player.World.Stops()
	for i, s := range slices.Backward(passed) {
		// A key has the event, the time and the text of a stop. Several futures may have a stop with the same key.
		if equal := g.index[lecture.KeyOf(s)]; equal != nil {
			return g.nearest(equal, g.player.Travel.Current()), passed[i+1:]
		}
	}
	return NoStop, passed
}

// nearest returns, of equal stops, the one in a future or in its nearest ancestor.
func (g *Guide) nearest(equal []int, f *travel.Future) int {
	for ; f != nil; f = f.Parent() {
		for _, stop := range equal {
			if g.Future(stop) == f {
				return stop
			}
		}
	}
	return equal[0]
}

// At reports whether the playhead rests at a stop.
func (g *Guide) At(stop int) bool {
	return stop != NoStop && g.player.Travel.Now() == g.instantOf(stop)
}

// Following returns the stop after the playhead, or NoStop.
func (g *Guide) Following() int {
	current, f := g.Current(), g.player.Travel.Current()
	first := g.firstIn(f)
	// If f's own stops are still ahead, the next stop of the list may be in the parent future, after the fork. f never
	// reaches that stop, so its own first stop follows instead.
	if first > current && f.Parent() != nil && g.instantOf(current+1).Events > f.Fork().Events {
		return first
	}
	if current+1 == len(g.stops) {
		return NoStop
	}
	return current + 1
}

// leadsTo reports whether the current future passes through a stop, before or after the playhead. That is so if the
// stop is in this future, or in the past that it shares with the stop's own future.
func (g *Guide) leadsTo(stop int) bool {
	f, current := g.Future(stop), g.player.Travel.Current()
	return f == current || g.stops[stop].Event <= g.player.Travel.Parting(f, current).Events
}
