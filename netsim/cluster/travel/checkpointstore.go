package travel

import (
	"slices"
	"sort"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

// checkpointBytes is the budget of a new run.
const checkpointBytes = 52 << 20

// lastingEvery is the number of events between lasting checkpoints, before any is dropped.
const lastingEvery = 4096

// The user often steps back from the target of a seek, so the playhead leaves checkpoints on its way, and more
// of them towards the end. A seek from the lasting checkpoint at event 4096 to event 7000 leaves:
//
//	5120 6144        every nearEvery events, within nearEvents or nearTime of the target
//	6400 6656 6912   every stepEvery events, within nearEvery events of the target
const (
	nearEvery  = lastingEvery / 4
	stepEvery  = nearEvery / 4
	nearEvents = 2 * lastingEvery
	nearTime   = 5 * time.Second

	// nearCount limits the number of nearby checkpoints.
	nearCount = 12
	// playheadRange is the distance from the playhead, in events, within which a checkpoint may soon be needed.
	playheadRange = nearCount * lastingEvery
)

// checkpointStore keeps the checkpoints of a run. A seek replays the events after the nearest one, so any of
// them may be dropped to save memory, which only makes seeks slower. There are two kinds.
type checkpointStore struct {
	tree     *tree   // read-only
	playhead *cursor // read-only; the checkpoints near it are the most valuable
	budget   int     // in bytes

	// A lasting checkpoint is taken when an event is first computed, and belongs to the future that stores
	// this event. So each list begins after the fork of its future. It is in the order of the events.
	lasting map[*Future][]*checkpoint
	// A nearby checkpoint is taken by the playhead, so that the next step back is fast. They all belong to
	// the current future, and are in the order in which they were taken.
	nearby []*checkpoint
}

func newCheckpointStore(t *tree, playhead *cursor) *checkpointStore {
	return &checkpointStore{tree: t, playhead: playhead, budget: checkpointBytes, lasting: map[*Future][]*checkpoint{}}
}

// latest returns the last checkpoint of a future for which ok is true, or nil. ok must be
// true up to some event, and false from there on.
func (s *checkpointStore) latest(f *Future, ok func(*cluster.Session) bool) (best *checkpoint) {
	lastShared := allEvents // the checkpoints of an ancestor count only up to the fork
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

// isCheckpointEvent reports whether an event on the way to t may get a lasting or a nearby checkpoint.
// It runs for each event, so it tests only the spacing.
func isCheckpointEvent(event netsim.EventID, t *target) bool {
	closeToTarget := event%stepEvery == 0 && t.purpose == seeking && t.Events-event < nearEvery
	return closeToTarget || event%nearEvery == 0
}

// wantsLasting reports whether such an event of a cursor gets a lasting checkpoint. It does only if the future
// has none that late. Otherwise the cursor is a replay, which has its own copy of all entries since its start.
// Its checkpoints would keep that copy alive, so they are only nearby ones.
func (s *checkpointStore) wantsLasting(c *cursor) bool {
	event := c.session.Events()
	newest := newestOf(s.lasting[c.future.owner(event)])
	return event%lastingEvery == 0 && (newest == nil || newest.event() < event)
}

// wantsNearby reports whether such an event of a cursor, on its way to t, gets a nearby checkpoint.
func (s *checkpointStore) wantsNearby(c *cursor, t *target) bool {
	event := c.session.Events()
	due := false
	switch t.purpose {
	case playing: // only stand in for dropped lasting checkpoints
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

// addNearby adds a checkpoint of the playhead, and drops the oldest ones if they are too many or too large.
func (s *checkpointStore) addNearby(c *checkpoint) {
	s.nearby = append(s.nearby, c)
	for len(s.nearby) > 1 && (len(s.nearby) > nearCount || checkpointMemory(s.nearby) > s.budget/8) {
		s.nearby = slices.Delete(s.nearby, 0, 1)
	}
	s.trim()
}

// trim drops lasting checkpoints until the others fit the budget.
func (s *checkpointStore) trim() {
	t := newTrimmer(s.tree.futures, s.lasting, s.playhead)
	for {
		holder, i := t.nextToDrop(s.budget, checkpointMemory(s.nearby))
		if holder == nil {
			return
		}
		s.lasting[holder] = slices.Delete(s.lasting[holder], i, i+1)
	}
}

// handOver gives the checkpoints of a future up to the event lastShared to its heir, and drops the others.
func (s *checkpointStore) handOver(old, heir *Future, lastShared netsim.EventID) {
	shared := slices.DeleteFunc(s.lasting[old], func(c *checkpoint) bool { return c.event() > lastShared })
	s.lasting[heir] = append(shared, s.lasting[heir]...)
	s.dropFuture(old)
}

// dropFuture drops the lasting checkpoints of a deleted future.
func (s *checkpointStore) dropFuture(f *Future) { delete(s.lasting, f) }

// dropDistant drops the nearby checkpoints that the playhead has left behind.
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
