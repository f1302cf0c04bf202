package recording

import (
	"slices"

	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// The tape lists the peers that each server can't reach, but a scenario needs actions. We prefer a single "partition",
// which is easier to read than a dozen cuts.

// membersOf returns the IDs in one of the tape's bitmasks, ignoring bits beyond the given cluster size.
func membersOf(mask, servers int) (ids []raft.ID) {
	set := script.ServerSet(mask)
	for i := range servers {
		if id := serverID(i); set.Has(id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// links converts network changes into actions.
type links struct {
	timeline *timeline
	servers  []server // only cuts and scenarioCuts are modified

	// Reasons why the scenario's links may be out of sync with the tape.
	pending   bool // a Links event hasn't been converted yet
	restarted bool // a server just restarted, and the last action may have ignored its links
}

func (l *links) allServers() script.ServerSet { return 1<<len(l.servers) - 1 }

func (l *links) noteRestart() { l.restarted = true }

func (l *links) setCuts(server int, unreachable script.ServerSet) {
	l.servers[server].cuts = unreachable & l.allServers().Without(serverID(server))
	l.pending = true
}

// flushBefore emits any actions that must precede the next event. Consecutive Links events with the same timestamp
// describe a single network change, so they are batched.
func (l *links) flushBefore(next *tape.Event) {
	if timeAdvances := next.At != l.timeline.eventTime; timeAdvances {
		l.pending = l.pending || l.restarted
		l.restarted = false
		l.flush()
	} else if next.Kind != tape.Links {
		l.flush()
	}
}

// flush emits actions for the pending link changes. If the running servers fall into separate groups, one action is
// enough.
func (l *links) flush() {
	if !l.pending {
		return
	}
	l.pending = false
	sets, ok := l.connectedGroups()
	if !ok {
		l.flushEachLink()
		return
	}

	groups := make([][]script.Endpoint, len(sets))
	changed := false
	for g, set := range sets {
		unreachable := l.allServers().Minus(set)
		for i := range l.servers {
			if s := &l.servers[i]; set.Has(s.id) {
				groups[g] = append(groups[g], script.Endpoint{Server: s.id})
				changed = changed || s.scenarioCuts != unreachable
				s.scenarioCuts = unreachable
			}
		}
	}

	switch {
	case !changed:
	case len(groups) == 1:
		l.timeline.addAction(script.Heal{})
	default:
		l.timeline.addAction(script.Partition{Groups: groups})
	}
}

// connectedGroups partitions the servers into the sets that the running servers can reach, plus one set for the
// remainder. ok is false if two sets would share a running server, such as a bridge.
//
// For example, if S1 and S2 can reach each other and S3 is isolated, the sets are {S1, S2} and {S3}. If S2 and S3 can
// also reach each other, S2 is a bridge. A crashed server joins the first set that can reach it.
func (l *links) connectedGroups() (sets []script.ServerSet, ok bool) {
	var down script.ServerSet
	for i := range l.servers {
		if l.servers[i].down {
			down = down.With(serverID(i))
		}
	}

	var assigned script.ServerSet // the union of sets
	for i := range l.servers {
		reached := l.allServers().Minus(l.servers[i].cuts)
		reachedRunning := reached.Minus(down)
		isSameGroup := func(set script.ServerSet) bool { return set.Minus(down) == reachedRunning }
		if down.Has(serverID(i)) || slices.ContainsFunc(sets, isSameGroup) {
			continue
		}
		if overlaps := reachedRunning&assigned != 0; overlaps {
			return nil, false
		}
		sets = append(sets, reached.Minus(assigned))
		assigned |= reached
	}

	if rest := l.allServers().Minus(assigned); rest != 0 {
		sets = append(sets, rest)
	}
	return sets, true
}

// flushEachLink emits a separate action for every one-way link that changed.
func (l *links) flushEachLink() {
	for i := range l.servers {
		s := &l.servers[i]
		for peer := range l.servers {
			from, to := script.Endpoint{Server: s.id}, script.Endpoint{Server: serverID(peer)}
			switch {
			case s.cuts.Has(to.Server) == s.scenarioCuts.Has(to.Server):
			case s.cuts.Has(to.Server):
				l.timeline.addAction(script.Cut{From: from, To: to, OneWay: true})
			default:
				l.timeline.addAction(script.Mend{From: from, To: to, OneWay: true})
			}
		}
		s.scenarioCuts = s.cuts
	}
}
