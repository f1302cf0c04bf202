package travel

import (
	"slices"

	"raftarium/netsim"
)

// eventBytes estimates how much the logs and history grow per event.
const eventBytes = 48

// trimmer is the eviction policy for lasting checkpoints: it chooses which must go to stay within the memory budget,
// but changes nothing itself. Its estimates affect only seek speed.
//
// A checkpoint costs memory in two ways. It has its own copy of the simulation's state, and it shares the logs of the
// session it was cloned from, which keeps them alive. The current future's logs are free, because the playhead needs
// them anyway. We call all other logs "foreign".
//
// In this example B is current, and the only checkpoint keeps C's events up to 350 alive:
//
//	A   1 ------ 100 ====== 200 ------ 300
//	              |          |
//	C             |          += 201 ====== 350 -- 400
//	B             +- 101 ------- 250
//
// C's logs begin with A's, so A's events 101 to 200 are foreign too.
type trimmer struct {
	futures  []*Future                 // each after its parent
	lasting  map[*Future][]*checkpoint // the store's own map, so it reflects each eviction
	playhead netsim.EventID
	// lastCurrent maps each future to the last of its events that also belongs to the current future. In the example,
	// it is {A: 100, B: allEvents}, and C defaults to 0.
	lastCurrent map[*Future]netsim.EventID
}

func newTrimmer(futures []*Future, lasting map[*Future][]*checkpoint, playhead *cursor) trimmer {
	lastCurrent := map[*Future]netsim.EventID{}
	last := allEvents
	for f := playhead.future.nearestForked(); f != nil; f = f.parent {
		lastCurrent[f] = last
		last = f.fork.Events
	}
	return trimmer{futures: futures, lasting: lasting, playhead: playhead.session.Events(), lastCurrent: lastCurrent}
}

// nextToEvict chooses the checkpoint lasting[holder][index]. holder is nil if the checkpoints fit the budget or none
// are left. nearbyBytes is the part of the budget used by nearby checkpoints.
func (t trimmer) nextToEvict(budget, nearbyBytes int) (holder *Future, index int) {
	// With a 48 MB budget, foreign logs should take at most 16 MB, and the checkpoints themselves get the rest. If the
	// foreign logs are needed and grow beyond that, the checkpoints still get 12 MB.
	foreignLimit := budget / 3
	guaranteed := budget - budget*3/4

	foreign, costliest := t.foreignMemory()
	if costliest != nil && foreign > foreignLimit {
		return costliest, len(t.lasting[costliest]) - 1 // the newest keeps the longest logs alive
	}

	own := nearbyBytes
	for _, f := range t.futures {
		own += checkpointMemory(t.lasting[f])
	}
	if own <= max(budget-foreign, guaranteed) {
		return nil, 0
	}
	return t.leastUseful()
}

// foreignMemory estimates the foreign logs' size in bytes. costliest is the future with the largest share, among those
// that can spare their newest checkpoint, or nil.
func (t trimmer) foreignMemory() (total int, costliest *Future) {
	lastAlive := t.lastAliveEvents()
	mostBytes := 0
	for _, f := range slices.Backward(t.futures) { // ties go to the later future
		foreignAfter := max(t.lastCurrent[f], f.fork.Events)
		bytes := int(max(lastAlive[f], foreignAfter)-foreignAfter) * eventBytes
		total += bytes

		newest := newestOf(t.lasting[f])
		canSpareNewest := newest != nil && !t.needs(f, newest)
		if canSpareNewest && bytes > mostBytes {
			costliest = f
			mostBytes = bytes
		}
	}
	return total, costliest
}

// lastAliveEvents returns the last event of each future that some checkpoint keeps alive, or 0.
// In the example, that is 200 for A, 0 for B and 350 for C.
func (t trimmer) lastAliveEvents() map[*Future]netsim.EventID {
	last := map[*Future]netsim.EventID{}
	for _, f := range slices.Backward(t.futures) { // children come before their parents
		if newest := newestOf(t.lasting[f]); newest != nil {
			last[f] = max(last[f], min(newest.lastEventKeptAlive(), f.end.Events))
		}
		if last[f] > 0 {
			last[f.parent] = max(last[f.parent], f.fork.Events)
		}
	}
	return last
}

// isCurrent reports whether f's checkpoint c lies on the current future.
func (t trimmer) isCurrent(f *Future, c *checkpoint) bool { return c.event() <= t.lastCurrent[f] }

// needs reports whether f's checkpoint c is worth the foreign logs it keeps alive.
func (t trimmer) needs(f *Future, c *checkpoint) bool {
	isRootOrCurrent := f.parent == nil || t.lastCurrent[f] == allEvents
	nearPlayhead := distance(c.event(), t.playhead) < playheadRange
	return t.isCurrent(f, c) && (isRootOrCurrent || nearPlayhead)
}

// leastUseful finds the checkpoint whose removal leaves the smallest weighted gap. It is
// lasting[holder][index]. If no future has a checkpoint, holder is nil.
func (t trimmer) leastUseful() (holder *Future, index int) {
	smallest := allEvents
	for _, f := range t.futures {
		for i, c := range t.lasting[f] {
			if gap := t.gapWithout(f, i) * t.weight(f, c); gap < smallest {
				holder, index = f, i
				smallest = gap
			}
		}
	}
	return holder, index
}

// weight returns the value of f's checkpoint c, which is higher where the user is more likely to seek.
func (t trimmer) weight(f *Future, c *checkpoint) netsim.EventID {
	const inOtherFuture, inCurrentFuture, atPlayhead = 1, 4, 4096
	switch {
	case !t.isCurrent(f, c):
		return inOtherFuture
	case distance(c.event(), t.playhead) < nearEvents:
		return atPlayhead
	}
	return inCurrentFuture
}

// gapWithout returns the number of events between the two neighbours of lasting[f][i]. With checkpoints
// at 4096, 8192 and 20480, a seek without the second one replays up to 16384 events.
func (t trimmer) gapWithout(f *Future, i int) netsim.EventID {
	list := t.lasting[f]
	next := max(f.end.Events, list[i].event()) + lastingEvery // an estimate, for the newest checkpoint
	if i+1 < len(list) {
		next = list[i+1].event()
	}
	if i == 0 {
		return next - t.checkpointAtFork(f)
	}
	return next - list[i-1].event()
}

// checkpointAtFork returns the event number of the last checkpoint at or before f's fork, or 0.
func (t trimmer) checkpointAtFork(f *Future) netsim.EventID {
	for ; f.parent != nil; f = f.parent {
		for _, c := range slices.Backward(t.lasting[f.parent]) {
			if c.event() <= f.fork.Events {
				return c.event()
			}
		}
	}
	return 0
}

func distance(a, b netsim.EventID) netsim.EventID { return max(a, b) - min(a, b) }
