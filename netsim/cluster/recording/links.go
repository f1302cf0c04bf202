package recording

import (
	"slices"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// The tape says, for each server, which others it cannot reach. The scenario needs actions instead, and
// one "partition" is easier to read than a dozen cuts. The sets in this file have bit i for b.servers[i].

// relink adds the actions for the changed links. If the links between running servers form
// groups, that is one action.
func (b *builder) relink() {
	if !b.linksChanged {
		return
	}
	b.linksChanged = false
	sets, ok := b.connectedGroups()
	if !ok {
		b.relinkEach()
		return
	}

	groups := make([][]script.Endpoint, len(sets))
	changed := false
	for g, set := range sets {
		unreachable := b.allServers() &^ set
		for i := range b.servers {
			if s := &b.servers[i]; hasServer(set, i) {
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
func (b *builder) connectedGroups() (sets []int, ok bool) {
	running := 0
	for i := range b.servers {
		if !b.servers[i].down {
			running |= 1 << i
		}
	}

	assigned := 0
	for i := range b.servers {
		reached := b.allServers() &^ b.servers[i].cuts
		isSameGroup := func(set int) bool { return set&running == reached&running }
		if !hasServer(running, i) || slices.ContainsFunc(sets, isSameGroup) {
			continue
		}
		if reached&assigned&running != 0 {
			return nil, false
		}
		sets = append(sets, reached&^assigned)
		assigned |= reached
	}

	if rest := b.allServers() &^ assigned; rest != 0 {
		sets = append(sets, rest)
	}
	return sets, true
}

func (b *builder) allServers() int { return 1<<len(b.servers) - 1 }

func hasServer(set, i int) bool { return set>>i&1 == 1 }

// relinkEach adds one action for each direction of a link that has changed.
func (b *builder) relinkEach() {
	for i := range b.servers {
		s := &b.servers[i]
		for k := range b.servers {
			from, to := script.Endpoint{Server: s.id}, script.Endpoint{Server: raft.ID(k + 1)}
			switch {
			case hasServer(s.cuts, k) == hasServer(s.scenarioCuts, k):
			case hasServer(s.cuts, k):
				b.act(script.Cut{From: from, To: to, OneWay: true})
			default:
				b.act(script.Mend{From: from, To: to, OneWay: true})
			}
		}
		s.scenarioCuts = s.cuts
	}
}
