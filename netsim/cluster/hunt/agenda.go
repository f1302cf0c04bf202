package hunt

import (
	"slices"
	"sort"
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// agenda says when the driver makes its next moves. There are two sources of moves. A planned move follows
// from an earlier one, as a restart follows a crash. A random move comes from the pool of the run.
//
// For example, a random move at 10ms crashes S1, and plans its restart for 50ms. If the delay to the next
// random move is 5ms, that comes at about 15ms. With the policy beforeNextMove, it comes at about 55ms.
type agenda struct {
	plannedMoves []plannedMove // by time, and then in the order of their planning

	nextMove netsim.Time    // time of the next random move
	lastMove netsim.EventID // the event at which the wait for nextMove began

	// Moves set these times to postpone the next random move. scheduleNextMove reads them.
	repairedAt netsim.Time // time of the last planned repair
	quietUntil netsim.Time // end of a sequence that must not be disturbed
}

// plannedMove is a move with its time and its server.
type plannedMove struct {
	at     netsim.Time
	move   move
	server raft.ID
}

// upcoming returns the time of the next move. At equal times, a planned move comes first.
func (a *agenda) upcoming() (at netsim.Time, isPlanned bool) {
	if len(a.plannedMoves) > 0 && a.plannedMoves[0].at <= a.nextMove {
		return a.plannedMoves[0].at, true
	}
	return a.nextMove, false
}

// plan adds a move after all others of its time.
func (a *agenda) plan(m plannedMove) {
	i := sort.Search(len(a.plannedMoves), func(i int) bool { return a.plannedMoves[i].at > m.at })
	a.plannedMoves = slices.Insert(a.plannedMoves, i, m)
}

// tick is the resolution of the driver's times. It is below all latencies and durable writes, so a
// reaction to an event comes before the event's consequences.
const tick = netsim.Time(100 * time.Microsecond)

// ticks rounds a duration down to whole ticks.
func ticks(d time.Duration) netsim.Time { return netsim.Time(d) / tick * tick }
