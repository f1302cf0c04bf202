package netsim

import (
	"cmp"
	"slices"
)

// Cut is a directed link that is cut, and the time at which that happened.
type Cut struct {
	From, To NodeID
	Since    Time
}

func compareCut(a, b Cut) int {
	return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To))
}

// nodeSet is a set of nodes, with one bit for each NodeID up to MaxNodes.
type nodeSet [2]uint64

func (set *nodeSet) has(n NodeID) bool { return set[n>>6]&(1<<(n&63)) != 0 }
func (set *nodeSet) add(n NodeID)      { set[n>>6] |= 1 << (n & 63) }
func (set *nodeSet) remove(n NodeID)   { set[n>>6] &^= 1 << (n & 63) }

// IsCut reports whether the directed link is cut.
func (s *Sim) IsCut(from, to NodeID) bool {
	return len(s.cuts) > 0 && s.cutFrom[from].has(to)
}

// Cut cuts the directed link, or restores it. A cut also drops the messages in flight
// over the link.
func (s *Sim) Cut(from, to NodeID, cut bool) {
	if s.IsCut(from, to) == cut {
		return
	}
	c := Cut{From: from, To: to, Since: s.now}
	i, _ := slices.BinarySearchFunc(s.cuts, c, compareCut)
	if !cut {
		s.cuts = slices.Delete(s.cuts, i, i+1)
		s.cutFrom[from].remove(to)
		return
	}

	s.cuts = slices.Insert(s.cuts, i, c)
	s.cutFrom[from].add(to)
	if queues := s.nodes[from].linkQueues; int(to) < len(queues) {
		queues[to] = linkQueue{}
	}
	if s.playback {
		return // the recording says which messages are lost
	}
	for j := range s.queue.slab {
		if it := &s.queue.slab[j]; it.willArrive() && it.peer == from && it.node == to {
			s.lose(uint32(j), LostCut, s.now)
		}
	}
}

// Cuts returns the links that are cut, ordered by From and To. The slice belongs to the
// Sim and is valid until the next Cut.
func (s *Sim) Cuts() []Cut { return s.cuts }

// MendAll restores all links.
func (s *Sim) MendAll() {
	for _, c := range s.cuts {
		s.cutFrom[c.From].remove(c.To)
	}
	s.cuts = s.cuts[:0]
}
