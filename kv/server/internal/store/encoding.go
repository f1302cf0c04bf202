package store

import (
	"encoding/binary"
	"fmt"
	"math/bits"
	"slices"

	"raftarium/kv/internal/varint"
)

// AppendTo appends the number of keys, and then each key with its value in increasing
// order. It allocates once, with room for spare more bytes.
func (s *Store) AppendTo(b []byte, spare int) []byte {
	keys := 0
	size := binary.MaxVarintLen64 + spare
	count := func(key, value int) {
		keys++
		size += encodedSize(key) + encodedSize(value)
	}
	s.each(
		func(key, value []byte) { count(len(key), len(value)) },
		func(e *entry) { count(len(e.key), len(e.value)) },
	)
	if size > max(cap(b), 1<<20) {
		// append would clear this memory in one step, for which a collection stops all goroutines.
		b = append(make([]byte, 0, len(b)+size), b...)
	}

	b = binary.AppendUvarint(slices.Grow(b, size), uint64(keys))
	s.each(
		func(key, value []byte) { b = appendEntry(b, key, value) },
		func(e *entry) { b = appendEntry(b, e.key, e.value) },
	)
	return b
}

// encodedSize returns the size of n bytes after their length.
func encodedSize(n int) int { return (bits.Len(uint(n|1))+6)/7 + n }

// Decode reads the result of AppendTo from the start of b. The store may share the memory
// of b, and does not write to it.
func Decode(b []byte) (s Store, rest []byte, err error) {
	n, entries, err := varint.Count(b, "keys", 2)
	if err != nil {
		return Store{}, nil, err
	}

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
		if n <= maxRecent {
			s.insert(len(s.recent), &entry{key: string(key), value: value})
		}
	}
	if n > maxRecent {
		s.tree.add(entries[:len(entries)-len(rest)])
	}
	return s, rest, nil
}
