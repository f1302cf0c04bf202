package hunt

import (
	"slices"
	"sort"
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// agenda schedules the driver's moves, which come from two sources. A planned move follows from an earlier move, as a
// restart follows a crash. A random move is drawn from the run's pool.
//
// Suppose a random move at 10ms crashes S1 and plans its restart for 50ms. With a 5ms delay, the next random move comes
// at about 15ms, or at about 55ms under the beforeNextMove policy.
type agenda struct {
	plannedMoves []plannedMove // sorted by time, then by insertion order

	nextMove netsim.Time    // time of the next random move
	lastMove netsim.EventID // the event at which the wait for nextMove began

	// Moves set these times to postpone the next random move. scheduleNextMove reads them.
	repairedAt netsim.Time // time of the last planned repair
	quietUntil netsim.Time // end of a sequence that must not be disturbed
}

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

// plan inserts m after any other moves planned for the same time.
func (a *agenda) plan(m plannedMove) {
	i := sort.Search(len(a.plannedMoves), func(i int) bool { return a.plannedMoves[i].at > m.at })
	a.plannedMoves = slices.Insert(a.plannedMoves, i, m)
}

// tick is the driver's time resolution. It is shorter than any latency or non-zero write time, so the driver reacts to
// an event before its consequences unfold.
const tick = netsim.Time(100 * time.Microsecond)

// ticks rounds a duration down to whole ticks.
func ticks(d time.Duration) netsim.Time { return netsim.Time(d) / tick * tick }
