package progress

import (
	"time"

	"raftarium/netsim"
)

// wholeBound is the value of waitMeter.used at which a wait has exceeded its usual bound.
const wholeBound = 1_000_000

// waitMeter measures the oldest wait of a client against Access.UsualBound. It counts only time in
// which the client reaches a majority. Other time pauses the count.
//
// The bound changes with the majority's links and disks, so each stretch of time uses up a share of
// the bound that applies in it. For example, 2 s under a bound of 4 s use up half, and 10 s under a
// bound of 100 s a further tenth. So a disk that is slow for a moment excuses only that moment.
type waitMeter struct {
	start      netsim.Time // of the wait
	measuredTo netsim.Time // the meter includes all time before this; it never decreases
	sinceStart obstacleTimes

	// The count begins when the client first reaches a majority. These fields mean nothing before that.
	countedFrom  netsim.Time // not before start
	sinceCounted obstacleTimes
	longestBound time.Duration // the longest UsualBound that has applied
	used         int64         // millionths of the bound
	takeover     time.Duration // the time that Access.Takeover has excused
}

func (m *waitMeter) hasCounted() bool { return m.longestBound > 0 }

func (m *waitMeter) exceedsBound() bool { return m.used >= wholeBound }

// mainObstacle returns the obstacle that has prevailed since from, or "". from must be start or countedFrom.
func (m *waitMeter) mainObstacle(from netsim.Time, length time.Duration) string {
	if from == m.start {
		return m.sinceStart.prevailing(length)
	}
	return m.sinceCounted.prevailing(length)
}

// shareOf returns the millionths of a bound that a duration uses up.
func shareOf(d, bound time.Duration) int64 { return int64(d / max(bound/wholeBound, 1)) }

// measure adds the time up to now to the wait that began at start, which is never if the client
// does not wait. The access must have applied since the last call.
func (m *waitMeter) measure(start, now netsim.Time, a *Access) {
	if start != m.start && start != never {
		m.switchTo(start)
	}
	if from := max(m.measuredTo, start); from < now {
		m.addStretch(from, now.Sub(from), a)
	}
	m.measuredTo = max(m.measuredTo, now)
}

// addStretch adds a part of the wait in which the access did not change.
func (m *waitMeter) addStretch(from netsim.Time, length time.Duration, a *Access) {
	reachesMajority := a.Majority != 0
	m.sinceStart.add(a.Obstacle, length)
	if reachesMajority || m.hasCounted() {
		m.sinceCounted.add(a.Obstacle, length)
	}
	if !reachesMajority {
		return
	}

	if !m.hasCounted() {
		m.countedFrom = from
	}
	m.longestBound = max(m.longestBound, a.UsualBound)

	takeoverLeft := max(a.Takeover-m.takeover, 0)
	excused := min(length, takeoverLeft)
	m.takeover += excused
	m.used += shareOf(length-excused, a.UsualBound)
}

// switchTo begins to measure another wait. If a client has several operations outstanding, the next
// wait overlaps the last one, and inherits the count for their common time.
//
// Example: the bound is 4 s. An operation from 0 s ends at 3 s, and has used 75% of it. The next oldest one began
// at 1 s. The two overlap for 2 s, so the meter goes on from 50%.
func (m *waitMeter) switchTo(start netsim.Time) {
	overlap := m.measuredTo.Sub(start)
	if overlap <= 0 {
		*m = waitMeter{start: start, measuredTo: m.measuredTo}
		return
	}

	// Forget the time before the new start.
	m.sinceStart.forget(max(start.Sub(m.start), 0))
	m.sinceCounted.forget(max(start.Sub(m.countedFrom), 0))
	m.start = start
	m.countedFrom = max(m.countedFrom, start)

	// The meter does not know when it has counted, so it keeps as much as fits into the overlap.
	m.takeover = min(m.takeover, overlap)
	m.used = min(m.used, shareOf(overlap-m.takeover, m.longestBound))
}
