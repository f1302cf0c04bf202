package travel

import (
	"slices"
	"sort"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

// defaultCheckpointBudget is a new run's memory budget for checkpoints, in bytes.
const defaultCheckpointBudget = 52 << 20

// lastingEvery is the number of events between lasting checkpoints, before any are evicted.
const lastingEvery = 4096

// Users often step back after a seek, so the playhead leaves checkpoints along the way, more densely near the target. A
// seek from the lasting checkpoint at event 4096 to event 7000 leaves:
//
//	5120 6144        every nearEvery events, within nearEvents or nearTime of the target
//	6400 6656 6912   every stepEvery events, within nearEvery events of the target
const (
	nearEvery  = lastingEvery / 4
	stepEvery  = nearEvery / 4
	nearEvents = 2 * lastingEvery
	nearTime   = 5 * time.Second

	maxNearby = 12
	// playheadRange is the distance from the playhead, in events, within which a checkpoint may soon be needed.
	playheadRange = maxNearby * lastingEvery
)

// checkpointStore caches a run's checkpoints, which are either lasting or nearby. A seek replays from the nearest
// earlier checkpoint, so evicting any of them only makes seeks slower.
type checkpointStore struct {
	tree     *tree   // read-only
	playhead *cursor // read-only; the checkpoints near it are the most valuable
	budget   int     // in bytes

	// A lasting checkpoint is taken when an event is first computed, and belongs to the future that stores the event.
	// Each list therefore starts after its future's fork, and is sorted by event.
	lasting map[*Future][]*checkpoint
	// Nearby checkpoints are taken by the playhead to make stepping back fast. They all belong to the current future,
	// and are kept in the order they were taken.
	nearby []*checkpoint
}

func newCheckpointStore(t *tree, playhead *cursor) *checkpointStore {
	return &checkpointStore{tree: t, playhead: playhead, budget: defaultCheckpointBudget, lasting: map[*Future][]*checkpoint{}}
}

// latest returns f's last checkpoint for which ok is true, or nil. ok must be true up to some event, and false from
// there on.
func (s *checkpointStore) latest(f *Future, ok func(*cluster.Session) bool) (best *checkpoint) {
	lastShared := allEvents // an ancestor's checkpoints count only up to the fork
	for holder := f.nearestForked(); holder != nil && best == nil; holder = holder.parent {
		list := s.lasting[holder]
		tooLate := func(i int) bool { return list[i].event() > lastShared || !ok(list[i].session) }
		if n := sort.Search(len(list), tooLate); n > 0 {
			best = list[n-1]
		}
		lastShared = holder.fork.Events
	}

	if f == s.playhead.future {
		for _, c := range s.nearby {
			isLater := best == nil || c.event() > best.event()
			if isLater && ok(c.session) {
				best = c
			}
		}
	}
	return best
}

// latestTime returns the time of the current future's last checkpoint up to t, or 0.
func (s *checkpointStore) latestTime(t netsim.Time) netsim.Time {
	if c := s.latest(s.playhead.future, func(c *cluster.Session) bool { return c.Now() <= t }); c != nil {
		return c.session.Now()
	}
	return 0
}

// isCheckpointEvent reports whether an event on the way to t is eligible for a checkpoint. It runs for every event, so
// it checks only the spacing.
func isCheckpointEvent(event netsim.EventID, t *target) bool {
	closeToTarget := event%stepEvery == 0 && t.purpose == seeking && t.Events-event < nearEvery
	return closeToTarget || event%nearEvery == 0
}

// wantsLasting reports whether c's eligible event should get a lasting checkpoint, which requires that the future has
// none this late. Otherwise c is replaying, and has its own copy of every entry since it started. Checkpoints would
// keep that copy alive, so a replay only gets nearby ones.
func (s *checkpointStore) wantsLasting(c *cursor) bool {
	event := c.session.Events()
	newest := newestOf(s.lasting[c.future.owner(event)])
	return event%lastingEvery == 0 && (newest == nil || newest.event() < event)
}

// wantsNearby reports whether c's eligible event, on the way to t, should get a nearby checkpoint.
func (s *checkpointStore) wantsNearby(c *cursor, t *target) bool {
	event := c.session.Events()
	due := false
	switch t.purpose {
	case playing: // only to stand in for evicted lasting checkpoints
		due = event%lastingEvery == 0
	case seeking:
		due = event+nearEvents > t.Events || t.At.Sub(c.session.Now()) < nearTime
	}
	if !due {
		return false
	}
	known := s.latest(c.future, func(other *cluster.Session) bool { return other.Events() <= event })
	return known == nil || known.event() != event
}

// addLasting adds a checkpoint at a new event of f.
func (s *checkpointStore) addLasting(f *Future, c *checkpoint) {
	owner := f.owner(c.event())
	s.lasting[owner] = append(s.lasting[owner], c)
	s.trim()
}

// addNearby adds a nearby checkpoint, evicting the oldest ones if there are too many or they use too much memory.
func (s *checkpointStore) addNearby(c *checkpoint) {
	s.nearby = append(s.nearby, c)
	for len(s.nearby) > 1 && (len(s.nearby) > maxNearby || checkpointMemory(s.nearby) > s.budget/8) {
		s.nearby = slices.Delete(s.nearby, 0, 1)
	}
	s.trim()
}

// trim evicts lasting checkpoints until the rest fit the budget.
func (s *checkpointStore) trim() {
	t := newTrimmer(s.tree.futures, s.lasting, s.playhead)
	for {
		holder, i := t.nextToEvict(s.budget, checkpointMemory(s.nearby))
		if holder == nil {
			return
		}
		s.lasting[holder] = slices.Delete(s.lasting[holder], i, i+1)
	}
}

// handOver gives heir old's checkpoints up to event lastShared, and drops the rest.
func (s *checkpointStore) handOver(old, heir *Future, lastShared netsim.EventID) {
	shared := slices.DeleteFunc(s.lasting[old], func(c *checkpoint) bool { return c.event() > lastShared })
	s.lasting[heir] = append(shared, s.lasting[heir]...)
	s.dropFuture(old)
}

// dropFuture drops the lasting checkpoints of a deleted future.
func (s *checkpointStore) dropFuture(f *Future) { delete(s.lasting, f) }

// dropDistant evicts the nearby checkpoints that are now far from the playhead.
func (s *checkpointStore) dropDistant() {
	playhead := s.playhead.session.Events()
	s.nearby = slices.DeleteFunc(s.nearby, func(c *checkpoint) bool { return distance(c.event(), playhead) > playheadRange })
}

// dropNearby must be called before another future becomes current.
func (s *checkpointStore) dropNearby() { s.nearby = nil }

func (s *checkpointStore) dropAll() {
	s.nearby = nil
	clear(s.lasting)
}

// newestOf returns the last checkpoint of a list, or nil.
func newestOf(list []*checkpoint) *checkpoint {
	if len(list) == 0 {
		return nil
	}
	return list[len(list)-1]
}
