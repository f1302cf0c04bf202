package netsim

import (
	"cmp"
	"encoding/binary"
	"slices"
)

// Cut records that a directed link is cut, and since when.
type Cut struct {
	From, To NodeID
	Since    Time
}

func compareCut(a, b Cut) int {
	return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To))
}

// nodeSet is a bitset of NodeIDs up to MaxNodes.
type nodeSet [2]uint64

func (set *nodeSet) has(n NodeID) bool { return set[n>>6]&(1<<(n&63)) != 0 }
func (set *nodeSet) add(n NodeID)      { set[n>>6] |= 1 << (n & 63) }
func (set *nodeSet) remove(n NodeID)   { set[n>>6] &^= 1 << (n & 63) }

// cutSet is the set of links that are cut. Both fields hold the same cuts.
type cutSet struct {
	list        []Cut     // ordered by sender and receiver
	unreachable []nodeSet // the receivers that each sender can't reach, for fast lookup
}

func newCutSet(nodes int) cutSet { return cutSet{unreachable: make([]nodeSet, nodes+1)} }

func (cs *cutSet) has(from, to NodeID) bool {
	return len(cs.list) > 0 && cs.unreachable[from].has(to)
}

// add inserts a cut, which must not already be in the set.
func (cs *cutSet) add(c Cut) {
	i, _ := slices.BinarySearchFunc(cs.list, c, compareCut)
	cs.list = slices.Insert(cs.list, i, c)
	cs.unreachable[c.From].add(c.To)
}

// remove deletes a cut, which must be in the set.
func (cs *cutSet) remove(from, to NodeID) {
	i, _ := slices.BinarySearchFunc(cs.list, Cut{From: from, To: to}, compareCut)
	cs.list = slices.Delete(cs.list, i, i+1)
	cs.unreachable[from].remove(to)
}

func (cs *cutSet) removeAll() {
	cs.list = cs.list[:0]
	clear(cs.unreachable)
}

func (cs *cutSet) clone() cutSet {
	return cutSet{slices.Clone(cs.list), slices.Clone(cs.unreachable)}
}

func (cs *cutSet) appendState(b []byte) []byte {
	b = binary.AppendUvarint(b, uint64(len(cs.list)))
	for _, c := range cs.list {
		b = append(b, byte(c.From), byte(c.To))
	}
	return b
}
