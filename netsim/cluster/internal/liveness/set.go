package liveness

import (
	"iter"
	"math/bits"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/raft"
)

// Set is a bitmask of servers, with bit 0 for S1, as in package check.
type Set uint32

// SetOf returns the set of the given servers. It ignores IDs that don't fit the bitmask, which a buggy machine may
// produce.
func SetOf(ids ...raft.ID) Set {
	var s Set
	for _, id := range ids {
		s = s.With(id)
	}
	return s
}

// firstServers returns the set of servers 1 to n.
func firstServers(n int) Set { return 1<<n - 1 }

// With returns s with id added.
func (s Set) With(id raft.ID) Set { return s | 1<<(id-1) }

func (s Set) without(id raft.ID) Set { return s.minus(SetOf(id)) }

func (s Set) intersect(other Set) Set { return s & other }

func (s Set) minus(other Set) Set { return s &^ other }

// Has reports whether s contains id.
func (s Set) Has(id raft.ID) bool { return s>>(id-1)&1 != 0 }

// hasNode is like Has, but takes a network node, which may be a client.
func (s Set) hasNode(n netsim.NodeID) bool { return n <= raft.MaxServers && s.Has(raft.ID(n)) }

func (s Set) subsetOf(other Set) bool { return s.minus(other).isEmpty() }

func (s Set) isEmpty() bool { return s == 0 }

func (s Set) size() int { return bits.OnesCount32(uint32(s)) }

// first returns the lowest ID. The set must not be empty.
func (s Set) first() raft.ID { return raft.ID(bits.TrailingZeros32(uint32(s)) + 1) }

func (s Set) withoutFirst() Set { return s & (s - 1) }

// all yields the servers in ID order.
func (s Set) all() iter.Seq[raft.ID] {
	return func(yield func(raft.ID) bool) {
		for rest := s; !rest.isEmpty(); rest = rest.withoutFirst() {
			if !yield(rest.first()) {
				return
			}
		}
	}
}

// where returns the servers in s that satisfy the predicate.
func (s Set) where(meets func(raft.ID) bool) Set {
	var result Set
	for id := range s.all() {
		if meets(id) {
			result = result.With(id)
		}
	}
	return result
}

// String formats the set as, for example, "S1, S2 and S3".
func (s Set) String() string { return words.Set(uint32(s)) }

// nodeOf returns a server's network node ID.
func nodeOf(id raft.ID) netsim.NodeID { return netsim.NodeID(id) }
