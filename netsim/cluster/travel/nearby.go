package travel

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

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

// nearbyCheckpoints all belong to the current future, and are in the order in which they were taken.
type nearbyCheckpoints []*checkpoint

// with appends a checkpoint, and drops the oldest ones if they are too many or too large.
func (list nearbyCheckpoints) with(c *checkpoint, maxBytes int) nearbyCheckpoints {
	list = append(list, c)
	for len(list) > 1 && (len(list) > nearCount || checkpointMemory(list) > maxBytes) {
		list = slices.Delete(list, 0, 1)
	}
	return list
}

// around drops the checkpoints that the playhead has left behind.
func (list nearbyCheckpoints) around(playhead netsim.EventID) nearbyCheckpoints {
	return slices.DeleteFunc(list, func(c *checkpoint) bool { return distance(c.event(), playhead) > playheadRange })
}

// isCheckpointEvent reports whether an event on the way to t may get a lasting or a nearby checkpoint.
// It runs for each event, so it tests only the spacing.
func (r *Run) isCheckpointEvent(event netsim.EventID, t *target) bool {
	closeToTarget := event%stepEvery == 0 && r.seek != nil && t.Events-event < nearEvery
	return closeToTarget || event%nearEvery == 0
}

// wantsNearbyCheckpoint decides whether such an event of a cursor gets a nearby checkpoint.
func (r *Run) wantsNearbyCheckpoint(c *cursor, t *target) bool {
	event := c.session.Events()
	due := event%lastingEvery == 0 // while the run plays, only stand in for dropped lasting checkpoints
	if r.seek != nil {
		due = event+nearEvents > t.Events || t.At.Sub(c.session.Now()) < nearTime
	}
	if c != r.head || !due {
		return false
	}
	known := r.latestCheckpoint(c.future, func(s *cluster.Session) bool { return s.Events() <= event })
	return known == nil || known.event() != event
}
