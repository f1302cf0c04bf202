package store

import (
	"encoding/binary"
	"fmt"
	"math/bits"
	"slices"

	"raftarium/kv/internal/varint"
)

// AppendTo appends the key count, followed by the length-prefixed keys and values in key
// order. All numbers are varints, so a store with k = "ab" encodes as 1, 1, 'k', 2, 'a',
// 'b'.
//
// It grows b at most once, leaving capacity for spare more bytes.
func (s *Store) AppendTo(b []byte, spare int) []byte {
	keys, size := s.measure()
	b = grow(b, binary.MaxVarintLen64+size+spare)

	b = binary.AppendUvarint(b, uint64(keys))
	appendFromTree := func(key, value []byte) { b = appendEntry(b, key, value) }
	appendRecent := func(e *entry) { b = appendEntry(b, e.key, e.value) }
	s.each(appendFromTree, appendRecent)
	return b
}

// measure returns the number of entries and their encoded size in bytes.
func (s *Store) measure() (keys, size int) {
	count := func(keyLength, valueLength int) {
		keys++
		size += encodedSize(keyLength) + encodedSize(valueLength)
	}
	s.each(
		func(key, value []byte) { count(len(key), len(value)) },
		func(e *entry) { count(len(e.key), len(e.value)) },
	)
	return keys, size
}

// grow is like slices.Grow, but uses make for large sizes. slices.Grow can't be preempted
// while it zeroes memory, so a garbage collection waiting for it would stop all goroutines.
// make can be preempted.
func grow(b []byte, size int) []byte {
	const large = 1 << 20
	if size > large && size > cap(b) {
		return append(make([]byte, 0, len(b)+size), b...)
	}
	return slices.Grow(b, size)
}

// encodedSize returns the size of n bytes plus their varint length prefix.
func encodedSize(n int) int { return (bits.Len(uint(n|1))+6)/7 + n }

// Decode reads AppendTo's output from the start of b. The store may alias b but never
// modifies it.
func Decode(b []byte) (s Store, rest []byte, err error) {
	n, entries, err := varint.Count(b, "keys", 2)
	if err != nil {
		return Store{}, nil, err
	}

	// A small store has only recent entries. A large one goes into the tree, whose blocks
	// have this encoding too.
	isSmall := n <= maxRecent
	rest = entries
	var previous []byte
	for i := range n {
		key, afterKey, ok := varint.Bytes(rest)
		if !ok {
			return Store{}, nil, fmt.Errorf("key %d of %d is cut short", i+1, n)
		}
		value, afterValue, ok := varint.Bytes(afterKey)
		if !ok {
			return Store{}, nil, fmt.Errorf("the value of key %q is cut short", key)
		}
		if i > 0 && string(key) <= string(previous) {
			return Store{}, nil, fmt.Errorf("key %q follows %q: keys must be in increasing order", key, previous)
		}
		previous = key
		rest = afterValue

		s.size += entrySize(key, value)
		if isSmall {
			s.insert(len(s.recent), &entry{key: string(key), value: value})
		}
	}
	if !isSmall {
		s.tree.add(entries[:len(entries)-len(rest)])
	}
	return s, rest, nil
}
