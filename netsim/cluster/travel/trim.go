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

// checkpointBytes is the budget of a new run.
const checkpointBytes = 52 << 20

// trimCheckpoints drops lasting checkpoints until the others fit the budget.
func (r *Run) trimCheckpoints() {
	path := r.currentPath()
	// Of a budget of 48 MB, foreign logs should take at most 16 MB, and the checkpoints themselves get the rest.
	// If the foreign logs are needed and grow beyond that, the checkpoints still get 12 MB.
	foreignLimit := r.checkpointBudget / 3
	guaranteed := r.checkpointBudget - r.checkpointBudget*3/4

	for {
		foreign, costliest := r.futures.foreignMemory(path)
		if costliest != nil && foreign > foreignLimit {
			costliest.dropCheckpoint(len(costliest.checkpoints) - 1) // the newest keeps the longest logs alive
			continue
		}
		if r.ownMemory() <= max(r.checkpointBudget-foreign, guaranteed) {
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

// gapWithout returns the number of events between the two neighbours of f.checkpoints[i]. With checkpoints
// at 4096, 8192 and 20480, a seek without the second one replays up to 16384 events.
func (f *Future) gapWithout(i int) netsim.EventID {
	next := max(f.end.Events, f.checkpoints[i].event()) + lastingEvery // an estimate, for the newest checkpoint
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
