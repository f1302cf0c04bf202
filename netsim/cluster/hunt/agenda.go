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

// tick is the resolution of the driver's times. It is below all latencies and durable writes, so a
// reaction to an event comes before the event's consequences.
const tick = netsim.Time(100 * time.Microsecond)

// nextTick returns the first multiple of tick after the present.
func (d *driver) nextTick() netsim.Time { return (d.session.Now()/tick + 1) * tick }

// ticks rounds a duration down to whole ticks.
func ticks(d time.Duration) netsim.Time { return netsim.Time(d) / tick * tick }

// after plans a move. A delay of 0 means the next tick.
func (d *driver) after(delay time.Duration, m move, server raft.ID) {
	at := d.nextTick() + ticks(delay)
	i := sort.Search(len(d.agenda.plannedMoves), func(i int) bool { return d.agenda.plannedMoves[i].at > at })
	d.agenda.plannedMoves = slices.Insert(d.agenda.plannedMoves, i, plannedMove{at, m, server})
}

// keepQuietFor makes scheduleNextMove leave the cluster alone for a time from now.
func (d *driver) keepQuietFor(length time.Duration) {
	d.agenda.quietUntil = d.nextTick() + ticks(length)
}

// makePlannedMove makes the earliest planned move.
func (d *driver) makePlannedMove() {
	next := d.agenda.plannedMoves[0]
	d.agenda.plannedMoves = d.agenda.plannedMoves[1:]
	next.move(d, next.server)
	if d.subject.repairs == beforeNextMove {
		d.agenda.nextMove = max(d.agenda.nextMove, d.agenda.repairedAt)
	}
}

// scheduleNextMove draws the time of the next move from the pool.
func (d *driver) scheduleNextMove() {
	d.agenda.lastMove = d.session.Events()
	from := max(d.nextTick(), d.agenda.quietUntil)
	if d.subject.repairs == beforeNextMove {
		from = max(from, d.agenda.repairedAt)
	}
	d.agenda.nextMove = from + ticks(d.delay())
}

// delay draws the time of a few messages, of some heartbeats, or of an election.
func (d *driver) delay() time.Duration {
	if d.subject.slow && d.oneIn(2) {
		return d.between(0, d.cfg.Timing.ElectionMax)
	}
	hop := d.hopTime()
	switch d.below(6) {
	case 0:
		return d.between(0, 2*hop)
	case 1, 2, 3:
		return d.between(2*hop, 10*hop)
	case 4:
		return d.between(d.cfg.Timing.Heartbeat, d.cfg.Timing.ElectionMin)
	}
	return d.between(d.cfg.Timing.ElectionMin, d.cfg.Timing.ElectionMax)
}

// hopTime returns the longest time for one message and one durable write.
func (d *driver) hopTime() time.Duration { return d.cfg.Latency.Max + d.cfg.Disk }

// hurryIfBusy ends the wait for the next random move after many events, so that a busy cluster gets its
// moves before the run reaches maxEvents.
func (d *driver) hurryIfBusy() {
	const eventsPerMove = maxEvents / 25
	if !d.subject.slow && d.session.Events() > d.agenda.lastMove+eventsPerMove {
		d.agenda.nextMove = min(d.agenda.nextMove, d.nextTick())
	}
}
