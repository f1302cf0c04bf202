package travel

import (
	"slices"

	"raftarium/netsim"
)

// A checkpoint shares the logs of the session that it was cloned from, and so keeps them from the garbage
// collector. Logs that the playhead does not need anyway are "foreign". This file estimates their size.
// In this example B is current, and the only checkpoint keeps the events of C up to 350 alive:
//
//	A   1 ------ 100 ====== 200 ------ 300
//	              |          |
//	C             |          += 201 ====== 350 -- 400
//	B             +- 101 ------- 250
//
// The logs of C begin with those of A, so the events 101 to 200 of A are foreign too.

// eventBytes estimates the growth of logs and history with each event.
const eventBytes = 48

// currentPath says which events of the tree belong to the current future. In the example, lastEvent is
// {A: 100, B: allEvents}. C has no entry, and so reads as 0.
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

// lastAliveEvents returns the last event of each future that some checkpoint keeps alive, or 0.
// In the example, that is 200 for A, 0 for B and 350 for C.
func (t tree) lastAliveEvents() map[*Future]netsim.EventID {
	last := map[*Future]netsim.EventID{}
	for _, f := range slices.Backward(t) { // children come before their parents
		if newest := f.newestCheckpoint(); newest != nil {
			last[f] = max(last[f], min(newest.lastEventKeptAlive(), f.end.Events))
		}
		if last[f] > 0 {
			last[f.parent] = max(last[f.parent], f.fork.Events)
		}
	}
	return last
}

// foreignMemory estimates the bytes of the foreign logs. costliest is the future with the most of them,
// among those that can spare their newest checkpoint. It may be nil.
func (t tree) foreignMemory(path currentPath) (total int, costliest *Future) {
	lastAlive := t.lastAliveEvents()
	mostBytes := 0
	for _, f := range slices.Backward(t) { // of two equal futures, the later one is the costliest
		foreignAfter := max(path.lastEvent[f], f.fork.Events)
		bytes := int(max(lastAlive[f], foreignAfter)-foreignAfter) * eventBytes
		total += bytes

		newest := f.newestCheckpoint()
		canSpareNewest := newest != nil && !path.needs(f, newest)
		if canSpareNewest && bytes > mostBytes {
			costliest = f
			mostBytes = bytes
		}
	}
	return total, costliest
}
