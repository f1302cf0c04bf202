package shell

import (
	"math"

	"raftarium/netsim"
	"raftarium/netsim/cluster/travel"
)

// watched holds the furthest position that the user has reached in each future, by playing or by jumping. Only what
// lies before it is "the past" on the screen. [travel.Run.Past] covers more: a scenario is computed to its end as soon
// as it opens, so an action anywhere in it starts a new future.
type watched map[*travel.Future]travel.Moment

// reach records that the user has seen f up to the given position.
func (w watched) reach(f *travel.Future, position travel.Moment) {
	if isEarlier(w[f], position) {
		w[f] = position
	}
}

// reachTime is like reach, for the position after all events at the given time.
func (w watched) reachTime(f *travel.Future, at netsim.Time) {
	w.reach(f, travel.Moment{Events: math.MaxUint64, At: at})
}

// isPast reports whether the user has already seen what follows r's playhead, in this future or in one that shares it.
func (w watched) isPast(r *travel.Run) bool {
	if !r.Past() {
		return false
	}

	now := r.Now()
	for _, f := range r.Futures() {
		isShared := f == r.Current() || now.At < r.ForkPoint(f, r.Current()).At
		if isShared && isEarlier(now, w[f]) {
			return true
		}
	}
	return false
}

// isEarlier is like [travel.Moment.Before], but compares the times first, because reachTime has no event count.
func isEarlier(a, b travel.Moment) bool {
	if a.At != b.At {
		return a.At < b.At
	}
	return a.Events < b.Events
}
