package store

import (
	"encoding/binary"
	"fmt"
	"math/bits"
	"slices"

	"raftarium/kv/internal/varint"
)

// AppendTo appends the number of keys, and then each key with its value in increasing order. Each
// follows its length, and all numbers are varints. So a store with k = "ab" is 1, 1, 'k', 2, 'a', 'b'.
//
// It allocates once, with room for spare more bytes.
func (s *Store) AppendTo(b []byte, spare int) []byte {
	keys, size := s.measure()
	b = grow(b, binary.MaxVarintLen64+size+spare)

	b = binary.AppendUvarint(b, uint64(keys))
	// Each key is visited once: as bytes if it is in the tree, or else as a recent entry.
	appendFromTree := func(key, value []byte) { b = appendEntry(b, key, value) }
	appendRecent := func(e *entry) { b = appendEntry(b, e.key, e.value) }
	s.each(appendFromTree, appendRecent)
	return b
}

// measure returns the number of keys, and the bytes of their encoded entries.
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

// grow is slices.Grow, but uses make for a large size. slices.Grow clears new memory without a pause, and a
// garbage collection that waits for it stops all goroutines. make can be interrupted.
func grow(b []byte, size int) []byte {
	const large = 1 << 20
	if size > large && size > cap(b) {
		return append(make([]byte, 0, len(b)+size), b...)
	}
	return slices.Grow(b, size)
}

// encodedSize returns the size of n bytes with their length, which takes one byte for each 7 bits.
func encodedSize(n int) int { return (bits.Len(uint(n|1))+6)/7 + n }

// Decode reads the result of AppendTo from the start of b. The store may share the memory
// of b, and does not write to it.
func Decode(b []byte) (s Store, rest []byte, err error) {
	n, entries, err := varint.Count(b, "keys", 2)
	if err != nil {
		return Store{}, nil, err
	}

	// A small store has only recent entries. A large one goes into the tree, whose blocks have this encoding too.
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
