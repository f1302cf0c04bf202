package recording

import (
	"slices"

	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
)

// The tape says, for each server, which others it cannot reach. The scenario needs actions instead, and
// one "partition" is easier to read than a dozen cuts.

// serverSet has bit i for the server with the number i on the tape, which is builder.servers[i].
type serverSet uint32

func only(i int) serverSet                            { return 1 << i }
func (s serverSet) has(i int) bool                    { return s&only(i) != 0 }
func (s serverSet) without(other serverSet) serverSet { return s &^ other }

func (b *builder) allServers() serverSet { return 1<<len(b.servers) - 1 }

// linkChanges has the reasons why the links of the scenario may differ from those of the tape.
type linkChanges struct {
	pending   bool // a Links event has no action yet
	restarted bool // a server has restarted in this instant, and the last action may have ignored its links
}

func (c *linkChanges) noteRestart() { c.restarted = true }

func (b *builder) setCuts(server int, unreachable serverSet) {
	b.servers[server].cuts = unreachable & b.allServers().without(only(server))
	b.links.pending = true
}

// relinkBefore adds the actions that precede the next event. The Links events that follow each other in one instant
// describe one change of the network, so its actions wait for the first other event.
func (b *builder) relinkBefore(next *tape.Event) {
	if instantEnds := next.At != b.eventTime; instantEnds {
		b.links = linkChanges{pending: b.links.pending || b.links.restarted}
		b.relink()
	} else if next.Kind != tape.Links {
		b.relink()
	}
}

// relink adds the actions for the changed links. If the links between running servers form
// groups, that is one action.
func (b *builder) relink() {
	if !b.links.pending {
		return
	}
	b.links.pending = false
	sets, ok := b.connectedGroups()
	if !ok {
		b.relinkEach()
		return
	}

	groups := make([][]script.Endpoint, len(sets))
	changed := false
	for g, set := range sets {
		unreachable := b.allServers().without(set)
		for i := range b.servers {
			if s := &b.servers[i]; set.has(i) {
				groups[g] = append(groups[g], script.Endpoint{Server: s.id})
				changed = changed || s.scenarioCuts != unreachable
				s.scenarioCuts = unreachable
			}
		}
	}

	switch {
	case !changed:
	case len(groups) == 1:
		b.act(script.Heal{})
	default:
		b.act(script.Partition{Groups: groups})
	}
}

// connectedGroups divides the servers into the sets that the running servers reach, and one set for the
// rest. ok is false if two of these sets overlap in a running server, as with a bridge.
//
// For example, if S1 and S2 reach each other, and S3 reaches nobody, the sets are {S1, S2} and {S3}.
// If S2 and S3 reach each other too, S2 is a bridge. A server that is down joins the first set that reaches it.
func (b *builder) connectedGroups() (sets []serverSet, ok bool) {
	var down serverSet
	for i := range b.servers {
		if b.servers[i].down {
			down |= only(i)
		}
	}

	var assigned serverSet // the union of sets
	for i := range b.servers {
		reached := b.allServers().without(b.servers[i].cuts)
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

	if rest := b.allServers().without(assigned); rest != 0 {
		sets = append(sets, rest)
	}
	return sets, true
}

// relinkEach adds one action for each direction of a link that has changed.
func (b *builder) relinkEach() {
	for i := range b.servers {
		s := &b.servers[i]
		for k := range b.servers {
			from, to := script.Endpoint{Server: s.id}, script.Endpoint{Server: serverID(k)}
			switch {
			case s.cuts.has(k) == s.scenarioCuts.has(k):
			case s.cuts.has(k):
				b.act(script.Cut{From: from, To: to, OneWay: true})
			default:
				b.act(script.Mend{From: from, To: to, OneWay: true})
			}
		}
		s.scenarioCuts = s.cuts
	}
}
