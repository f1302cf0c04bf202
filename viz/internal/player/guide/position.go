package guide

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/travel"
)

// Current returns the last stop up to the playhead, or NoStop.
func (g *Guide) Current() int {
	stop, _ := g.locate()
	return stop
}

// locate returns the current stop, and the notes after it that only this future has.
func (g *Guide) locate() (stop int, later []cluster.Stop) {
	passed := g.player.World.Stops()
	for i, s := range slices.Backward(passed) {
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
func (g *Guide) At(stop int) bool { return stop != NoStop && g.player.Travel.Now() == g.moment(stop) }

// Following returns the stop after the playhead, or NoStop.
func (g *Guide) Following() int {
	current, f := g.Current(), g.player.Travel.Current()
	first := g.firstIn(f)
	// The next stop of the list may be in the parent, after the fork. This future never reaches it.
	if first > current && f.Parent() != nil && g.moment(current+1).Events > f.Fork().Events {
		return first
	}
	if current+1 == len(g.stops) {
		return NoStop
	}
	return current + 1
}

// leadsTo reports whether the current future has a stop.
func (g *Guide) leadsTo(stop int) bool {
	f, current := g.Future(stop), g.player.Travel.Current()
	return f == current || g.stops[stop].Event <= g.player.Travel.Parting(f, current).Events
}
