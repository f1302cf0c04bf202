package recording

import (
	"slices"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// relink adds the actions for the changed links. If the links between running servers form
// groups, that is one action.
func (b *builder) relink() {
	if !b.relinked {
		return
	}
	b.relinked = false
	all, up := 1<<len(b.servers)-1, 0
	for i := range b.servers {
		if !b.servers[i].down {
			up |= 1 << i
		}
	}
	var sets []int
	taken, grouped := 0, true
	for i := range b.servers {
		reach := all &^ b.servers[i].cuts
		if up>>i&1 == 1 && !slices.ContainsFunc(sets, func(set int) bool { return set&up == reach&up }) {
			grouped = grouped && reach&taken&up == 0
			sets, taken = append(sets, reach&^taken), taken|reach
		}
	}
	if !grouped {
		b.relinkEach()
		return
	}
	if taken != all {
		sets = append(sets, all&^taken)
	}
	groups, changed := make([][]script.Endpoint, len(sets)), false
	for g, set := range sets {
		for i := range b.servers {
			if s := &b.servers[i]; set>>i&1 == 1 {
				groups[g] = append(groups[g], script.Endpoint{Server: s.id})
				changed, s.shown = changed || s.shown != all&^set, all&^set
			}
		}
	}
	if changed && len(groups) == 1 {
		b.act(script.Heal{})
	} else if changed {
		b.act(script.Partition{Groups: groups})
	}
}

func (b *builder) relinkEach() {
	for i := range b.servers {
		s := &b.servers[i]
		for k := range b.servers {
			from, to := script.Endpoint{Server: s.id}, script.Endpoint{Server: raft.ID(k + 1)}
			switch {
			case (s.cuts^s.shown)>>k&1 == 0:
			case s.cuts>>k&1 == 1:
				b.act(script.Cut{From: from, To: to, OneWay: true})
			default:
				b.act(script.Mend{From: from, To: to, OneWay: true})
			}
		}
		s.shown = s.cuts
	}
}
