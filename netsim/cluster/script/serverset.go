package script

import (
	"iter"
	"math/bits"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/raft"
)

// ServerSet is a bitmask of servers, with bit 0 for S1, as in package check.
type ServerSet uint32

// SetOf returns the set of the given servers. It ignores IDs that don't fit the bitmask, which a buggy machine may
// produce.
func SetOf(ids ...raft.ID) ServerSet {
	var s ServerSet
	for _, id := range ids {
		s = s.With(id)
	}
	return s
}

// With returns s with id added.
func (s ServerSet) With(id raft.ID) ServerSet { return s | 1<<(id-1) }

// Without returns s with id removed.
func (s ServerSet) Without(id raft.ID) ServerSet { return s.Minus(SetOf(id)) }

// Intersect returns the servers that are in both sets.
func (s ServerSet) Intersect(other ServerSet) ServerSet { return s & other }

// Minus returns the servers in s that aren't in other.
func (s ServerSet) Minus(other ServerSet) ServerSet { return s &^ other }

// Has reports whether s contains id.
func (s ServerSet) Has(id raft.ID) bool { return s>>(id-1)&1 != 0 }

// HasNode is like Has, but takes a network node, which may be a client.
func (s ServerSet) HasNode(n netsim.NodeID) bool { return n <= raft.MaxServers && s.Has(raft.ID(n)) }

// SubsetOf reports whether other contains all servers in s.
func (s ServerSet) SubsetOf(other ServerSet) bool { return s.Minus(other).IsEmpty() }

// IsEmpty reports whether s has no servers.
func (s ServerSet) IsEmpty() bool { return s == 0 }

// Size returns the number of servers in s.
func (s ServerSet) Size() int { return bits.OnesCount32(uint32(s)) }

// First returns the lowest ID. The set must not be empty.
func (s ServerSet) First() raft.ID { return raft.ID(bits.TrailingZeros32(uint32(s)) + 1) }

func (s ServerSet) withoutFirst() ServerSet { return s & (s - 1) }

// All yields the servers in ID order.
func (s ServerSet) All() iter.Seq[raft.ID] {
	return func(yield func(raft.ID) bool) {
		for rest := s; !rest.IsEmpty(); rest = rest.withoutFirst() {
			if !yield(rest.First()) {
				return
			}
		}
	}
}

// Where returns the servers in s that satisfy the predicate.
func (s ServerSet) Where(meets func(raft.ID) bool) ServerSet {
	var result ServerSet
	for id := range s.All() {
		if meets(id) {
			result = result.With(id)
		}
	}
	return result
}

// String formats the set as, for example, "S1, S2 and S3".
func (s ServerSet) String() string { return words.Set(uint32(s)) }
