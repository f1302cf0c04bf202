package recording

import (
	"slices"

	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// The tape says, for each server, which others it cannot reach. The scenario needs actions instead, and
// one "partition" is easier to read than a dozen cuts.

// serverSet has bit i for the server with the number i on the tape, which is builder.servers[i].
type serverSet uint32

func only(i int) serverSet                            { return 1 << i }
func (s serverSet) has(i int) bool                    { return s&only(i) != 0 }
func (s serverSet) without(other serverSet) serverSet { return s &^ other }

// ids returns the IDs of those among the first servers that are in the set.
func (s serverSet) ids(servers int) (ids []raft.ID) {
	for i := range servers {
		if s.has(i) {
			ids = append(ids, serverID(i))
		}
	}
	return ids
}

// links turns the changes of the network into actions.
type links struct {
	timeline *timeline
	servers  []server // it changes only their cuts and scenarioCuts

	// These are the reasons why the links of the scenario may differ from those of the tape.
	pending   bool // a Links event has no action yet
	restarted bool // a server has restarted in this instant, and the last action may have ignored its links
}

func (l *links) allServers() serverSet { return 1<<len(l.servers) - 1 }

func (l *links) noteRestart() { l.restarted = true }

func (l *links) setCuts(server int, unreachable serverSet) {
	l.servers[server].cuts = unreachable & l.allServers().without(only(server))
	l.pending = true
}

// relinkBefore adds the actions that precede the next event. The Links events that follow each other in one instant
// describe one change of the network, so its actions wait for the first other event.
func (l *links) relinkBefore(next *tape.Event) {
	if instantEnds := next.At != l.timeline.eventTime; instantEnds {
		l.pending = l.pending || l.restarted
		l.restarted = false
		l.relink()
	} else if next.Kind != tape.Links {
		l.relink()
	}
}

// relink adds the actions for the changed links. If the links between running servers form
// groups, that is one action.
func (l *links) relink() {
	if !l.pending {
		return
	}
	l.pending = false
	sets, ok := l.connectedGroups()
	if !ok {
		l.relinkEach()
		return
	}

	groups := make([][]script.Endpoint, len(sets))
	changed := false
	for g, set := range sets {
		unreachable := l.allServers().without(set)
		for i := range l.servers {
			if s := &l.servers[i]; set.has(i) {
				groups[g] = append(groups[g], script.Endpoint{Server: s.id})
				changed = changed || s.scenarioCuts != unreachable
				s.scenarioCuts = unreachable
			}
		}
	}

	switch {
	case !changed:
	case len(groups) == 1:
		l.timeline.act(script.Heal{})
	default:
		l.timeline.act(script.Partition{Groups: groups})
	}
}

// connectedGroups divides the servers into the sets that the running servers reach, and one set for the
// rest. ok is false if two of these sets overlap in a running server, as with a bridge.
//
// For example, if S1 and S2 reach each other, and S3 reaches nobody, the sets are {S1, S2} and {S3}.
// If S2 and S3 reach each other too, S2 is a bridge. A server that is down joins the first set that reaches it.
func (l *links) connectedGroups() (sets []serverSet, ok bool) {
	var down serverSet
	for i := range l.servers {
		if l.servers[i].down {
			down |= only(i)
		}
	}

	var assigned serverSet // the union of sets
	for i := range l.servers {
		reached := l.allServers().without(l.servers[i].cuts)
		reachedRunning := reached.without(down)
		isSameGroup := func(set serverSet) bool { return set.without(down) == reachedRunning }
		if down.has(i) || slices.ContainsFunc(sets, isSameGroup) {
			continue
		}
		if overlaps := reachedRunning&assigned != 0; overlaps {
			return nil, false
		}
		sets = append(sets, reached.without(assigned))
		assigned |= reached
	}

	if rest := l.allServers().without(assigned); rest != 0 {
		sets = append(sets, rest)
	}
	return sets, true
}

// relinkEach adds one action for each direction of a link that has changed.
func (l *links) relinkEach() {
	for i := range l.servers {
		s := &l.servers[i]
		for k := range l.servers {
			from, to := script.Endpoint{Server: s.id}, script.Endpoint{Server: serverID(k)}
			switch {
			case s.cuts.has(k) == s.scenarioCuts.has(k):
			case s.cuts.has(k):
				l.timeline.act(script.Cut{From: from, To: to, OneWay: true})
			default:
				l.timeline.act(script.Mend{From: from, To: to, OneWay: true})
			}
		}
		s.scenarioCuts = s.cuts
	}
}
