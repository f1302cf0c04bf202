package travel

import (
	"slices"

	"raftarium/netsim"
)

// This file keeps the checkpoints within their budget of memory. Its estimates affect only the speed of
// seeks, because a seek replays the events after the nearest checkpoint that is left.
//
// A checkpoint costs memory in two ways. It has its own copy of the simulation's state. It also shares the
// logs of the session that it was cloned from, and so keeps them from the garbage collector. The logs of
// the current future cost nothing, because the playhead needs them anyway. All other logs are "foreign".

const (
	// checkpointBytes is the budget of a new run.
	checkpointBytes = 52 << 20
	// eventBytes estimates the growth of logs and history with each event.
	eventBytes = 48
)

// trimCheckpoints drops lasting checkpoints until the others fit the budget.
func (r *Run) trimCheckpoints() {
	path := r.currentPath()
	foreignLimit := r.budget / 3
	guaranteed := r.budget - r.budget*3/4 // for the checkpoints themselves, however large the foreign logs are

	for {
		foreign, costliest := r.futures.foreignMemory(path)
		if costliest != nil && foreign > foreignLimit {
			costliest.dropCheckpoint(len(costliest.checkpoints) - 1) // the newest keeps the longest logs alive
			continue
		}
		if r.ownMemory() <= max(r.budget-foreign, guaranteed) {
			return
		}

		holder, index := r.futures.leastUsefulCheckpoint(path)
		if holder == nil {
			return
		}
		holder.dropCheckpoint(index)
	}
}

func (f *Future) dropCheckpoint(i int) { f.checkpoints = slices.Delete(f.checkpoints, i, i+1) }

// currentPath says which events of the tree belong to the current future. If B forks from A at event 100,
// and B is current, then lastEvent is {A: 100, B: allEvents}. Any other future has no entry, and so reads as 0.
type currentPath struct {
	lastEvent map[*Future]netsim.EventID
	playhead  netsim.EventID
}

func (r *Run) currentPath() currentPath {
	path := currentPath{lastEvent: map[*Future]netsim.EventID{}, playhead: r.head.session.Events()}
	last := allEvents
	for f := r.Current().nearestForked(); f != nil; f = f.parent {
		path.lastEvent[f] = last
		last = f.fork.Events
	}
	return path
}

func (p currentPath) contains(f *Future, event netsim.EventID) bool { return event <= p.lastEvent[f] }

// needs reports whether a checkpoint of f is worth the foreign logs that it keeps alive.
func (p currentPath) needs(f *Future, c *checkpoint) bool {
	isRootOrCurrent := f.parent == nil || p.lastEvent[f] == allEvents
	nearPlayhead := distance(c.event(), p.playhead) < playheadRange
	return p.contains(f, c.event()) && (isRootOrCurrent || nearPlayhead)
}

// weight says how much a checkpoint of f counts. It is higher where the user is more likely to seek.
func (p currentPath) weight(f *Future, c *checkpoint) netsim.EventID {
	const inOtherFuture, inCurrentFuture, atPlayhead = 1, 4, 4096
	switch {
	case !p.contains(f, c.event()):
		return inOtherFuture
	case distance(c.event(), p.playhead) < nearEvents:
		return atPlayhead
	}
	return inCurrentFuture
}

// ownMemory estimates the bytes of all checkpoints, without their logs.
func (r *Run) ownMemory() int {
	bytes := checkpointMemory(r.nearby)
	for _, f := range r.futures {
		bytes += checkpointMemory(f.checkpoints)
	}
	return bytes
}

// foreignMemory estimates the bytes of the foreign logs. costliest is the future with the most of them,
// among those that can spare their newest checkpoint. It may be nil.
//
// In the example of currentPath, if the newest checkpoint of A keeps the events up to 300 alive, then the
// events 101 to 300 are foreign.
func (t tree) foreignMemory(path currentPath) (total int, costliest *Future) {
	lastAlive := map[*Future]netsim.EventID{} // the last event of each future that some checkpoint keeps alive
	mostBytes := 0
	for _, f := range slices.Backward(t) { // children come before their parents
		newest := f.newestCheckpoint()
		if newest != nil {
			lastAlive[f] = max(lastAlive[f], min(newest.lastEventKeptAlive(), f.end.Events))
		}
		if lastAlive[f] == 0 {
			continue
		}
		// The logs of f begin with those of its parent.
		lastAlive[f.parent] = max(lastAlive[f.parent], f.fork.Events)

		foreignAfter := max(path.lastEvent[f], f.fork.Events)
		bytes := bytesOfEvents(foreignAfter, lastAlive[f])
		total += bytes

		canSpareNewest := newest != nil && !path.needs(f, newest)
		if canSpareNewest && bytes > mostBytes {
			costliest = f
			mostBytes = bytes
		}
	}
	return total, costliest
}

// bytesOfEvents estimates the growth of logs and history after the event from, up to the event last.
func bytesOfEvents(from, last netsim.EventID) int { return int(last-min(from, last)) * eventBytes }

// leastUsefulCheckpoint finds the checkpoint whose removal leaves the smallest weighted gap. It is
// holder.checkpoints[index]. If no future has a checkpoint, holder is nil.
func (t tree) leastUsefulCheckpoint(path currentPath) (holder *Future, index int) {
	smallest := allEvents
	for _, f := range t {
		for i, c := range f.checkpoints {
			if gap := f.gapWithout(i) * path.weight(f, c); gap < smallest {
				holder, index = f, i
				smallest = gap
			}
		}
	}
	return holder, index
}

// gapWithout returns the number of events between the two neighbours of f.checkpoints[i].
func (f *Future) gapWithout(i int) netsim.EventID {
	next := max(f.end.Events, f.checkpoints[i].event()) + keepEvery // an estimate, for the newest checkpoint
	if i+1 < len(f.checkpoints) {
		next = f.checkpoints[i+1].event()
	}
	if i == 0 {
		return next - f.checkpointAtFork()
	}
	return next - f.checkpoints[i-1].event()
}

// checkpointAtFork returns the event of the last checkpoint up to the fork of f, or 0.
func (f *Future) checkpointAtFork() netsim.EventID {
	for ; f.parent != nil; f = f.parent {
		for _, c := range slices.Backward(f.parent.checkpoints) {
			if c.event() <= f.fork.Events {
				return c.event()
			}
		}
	}
	return 0
}

func distance(a, b netsim.EventID) netsim.EventID { return max(a, b) - min(a, b) }
