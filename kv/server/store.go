package server

import (
	"cmp"
	"encoding/binary"
	"math/bits"
	"slices"

	"raftarium/kv"
)

// store is a deterministic key-value store. It does not know clients, sessions or logs.
//
// A value is only appended to or replaced. So a slice of it without spare capacity never
// changes. Only the store that allocated a value may write to its spare capacity. A clone
// has no spare capacity, and copies a value when it first appends to it. Keys and values
// from log entries are immutable too, so a Put keeps them without a copy.
//
// The last written keys, up to maxRecent, are in a hash table. That is all a simulation
// usually needs. The others are in a tree, which clones share until they write.
// So the cost of a clone has a limit, and that of an operation is logarithmic.
//
// An empty value equals a missing key. Such a key leaves the tree at once, and the hash
// table at the next flush.
type store struct {
	size        int         // bytes of all values that are not empty, and of their keys
	tree        tree        // a recent key overrides its entry here
	recent      []recentKey // in order of insertion
	order       []int32     // positions in recent, by increasing key
	index       []int32     // hash table of positions in recent: see position
	shortValues []byte      // buffer for short values: see grow
}

// maxRecent is the capacity of the hash table, in keys.
const maxRecent = 1024

// recentKey is a key in the hash table, with its value.
type recentKey struct {
	key    string
	value  []byte
	shared *sharedValue // memory of a value that several stores share, or nil
}

// position returns the position of key in recent, or -1 if it is absent. The index is a hash
// table with linear probing. It contains positions plus 1, and 0 for an empty slot.
func (s *store) position(key []byte) int {
	if len(s.index) < 2*len(s.recent) {
		s.reindex()
	}
	if len(s.index) == 0 {
		return -1
	}
	mask := uint32(len(s.index) - 1)
	for slot := hashOf(key) & mask; ; slot = (slot + 1) & mask {
		i := int(s.index[slot]) - 1
		if i < 0 || s.recent[i].key == string(key) {
			return i
		}
	}
}

// reindex builds the index again, with room for twice as many keys.
func (s *store) reindex() {
	size := 64
	for size < 4*len(s.recent) {
		size *= 2
	}
	s.index = make([]int32, size)
	for i := range s.recent {
		s.addToIndex(i)
	}
}

// addToIndex adds a recent key to the index, which must have room.
func (s *store) addToIndex(i int) {
	mask := uint32(len(s.index) - 1)
	slot := hashOf([]byte(s.recent[i].key)) & mask
	for s.index[slot] != 0 {
		slot = (slot + 1) & mask
	}
	s.index[slot] = int32(i) + 1
}

// hashOf returns the FNV-1a hash of a key.
func hashOf(key []byte) uint32 {
	h := uint32(2166136261)
	for _, c := range key {
		h = (h ^ uint32(c)) * 16777619
	}
	return h ^ h>>15
}

// get returns the value of key, or nil if there is none. The result is immutable.
func (s *store) get(key []byte) []byte {
	i := s.position(key)
	if i < 0 {
		return s.tree.get(string(key))
	}
	return slices.Clip(s.recent[i].value)
}

// equals reports whether key has this value.
func (s *store) equals(key, value []byte) bool { return string(s.get(key)) == string(value) }

// flush moves all recent keys into the tree. It copies their values, because a small value must
// not keep a chunk of the log or a whole snapshot in memory.
func (s *store) flush() {
	s.tree.merge(s.recent, slices.DeleteFunc(s.order, func(i int32) bool { return len(s.recent[i].value) == 0 }))
	clear(s.recent)
	clear(s.index)
	s.recent, s.order = s.recent[:0], s.order[:0]
}

// each visits the entries of the tree and the recent keys, in increasing order of keys. It
// skips empty values: whether such a key is still in memory depends on the flushes and
// restores of this server, and equal states must have equal encodings.
func (s *store) each(visitTree func(key, value []byte), visitRecent func(*recentKey)) {
	visitPosition := func(i int32) {
		if len(s.recent[i].value) > 0 {
			visitRecent(&s.recent[i])
		}
	}
	order := s.order
	s.tree.each(func(key, value []byte) {
		for ; len(order) > 0 && s.recent[order[0]].key < string(key); order = order[1:] {
			visitPosition(order[0])
		}
		// Only a restored snapshot brings empty values into the tree.
		if len(value) > 0 && (len(order) == 0 || s.recent[order[0]].key != string(key)) {
			visitTree(key, value)
		}
	})
	for _, i := range order {
		visitPosition(i)
	}
}

// put sets the value of key. It keeps value, which must be immutable.
func (s *store) put(key, value []byte) {
	c := s.forWriting(key)
	s.size += entrySize(key, value) - entrySize(key, c.value)
	c.value = slices.Clip(value)
	if c.shared != nil {
		c.shared = nil
	}
	if len(value) == 0 {
		c.value = nil // even an empty slice keeps its log entry in memory
		s.tree.delete(c.key)
	}
}

// entrySize returns the part of store.size that a key and its value take.
func entrySize(key, value []byte) int {
	if len(value) == 0 {
		return 0
	}
	return len(key) + len(value)
}

// append appends to the value of key. Its average cost is proportional to the length of
// value. It may keep value, which must be immutable.
func (s *store) append(key, value []byte) {
	c := s.forWriting(key)
	if len(c.value) == 0 {
		c.value = slices.Clip(value)
		s.size += entrySize(key, value)
		return
	}
	s.size += len(value)
	if c.shared != nil && c.appendShared(value) {
		return
	}
	if len(c.value)+len(value) > cap(c.value) {
		s.grow(c, len(value))
	}
	c.value = append(c.value, value...)
}

// shortValuesSize is the size of a buffer for short values, and maxShortValue the maximum capacity
// of one value in it, in bytes.
const (
	shortValuesSize = 4096
	maxShortValue   = 256
)

// grow moves a value to memory with room for n more bytes, and for growth beyond that.
// Short values share a buffer.
func (s *store) grow(c *recentKey, n int) {
	size := 2 * (len(c.value) + n)
	if size > maxShortValue {
		c.value = slices.Grow(c.value, n)
		return
	}
	from := len(s.shortValues)
	if from+size > cap(s.shortValues) {
		s.shortValues, from = make([]byte, 0, shortValuesSize), 0
	}
	s.shortValues = s.shortValues[:from+size]
	c.value = append(s.shortValues[from:from:from+size], c.value...)
}

// forWriting returns the entry of key in the hash table. It adds one if there is none.
func (s *store) forWriting(key []byte) *recentKey {
	i := s.position(key)
	if i < 0 {
		if len(s.recent) == maxRecent {
			s.flush()
		}
		i = len(s.recent)
		at, _ := slices.BinarySearchFunc(s.order, string(key), func(k int32, key string) int {
			return cmp.Compare(s.recent[k].key, key)
		})
		s.order = slices.Insert(s.order, at, int32(i))
		s.recent = append(s.recent, recentKey{key: string(key)})
		s.recent[i].value = s.tree.get(s.recent[i].key)
		if 2*len(s.recent) <= len(s.index) {
			s.addToIndex(i)
		}
	}
	return &s.recent[i]
}

func (s *store) clone() store {
	c := store{size: s.size, tree: s.tree.clone(), recent: slices.Clone(s.recent), order: slices.Clone(s.order), index: slices.Clone(s.index)}
	for i := range c.recent {
		c.recent[i].value, c.recent[i].shared = slices.Clip(c.recent[i].value), nil
	}
	return c
}

// appendState appends the number of keys, and then each key with its value in increasing
// order. It allocates once, with room for spare more bytes.
func (s *store) appendState(b []byte, spare int) []byte {
	keys, size := 0, binary.MaxVarintLen64+spare
	count := func(key, value int) {
		keys++
		size += encodedSize(key) + encodedSize(value)
	}
	s.each(func(key, value []byte) { count(len(key), len(value)) }, func(c *recentKey) { count(len(c.key), len(c.value)) })
	if size > max(cap(b), 1<<20) {
		// append would clear this memory in one step, for which a collection stops all goroutines.
		b = append(make([]byte, 0, len(b)+size), b...)
	}
	b = binary.AppendUvarint(slices.Grow(b, size), uint64(keys))
	s.each(func(key, value []byte) { b = appendEntry(b, key, value) }, func(c *recentKey) { b = appendEntry(b, c.key, c.value) })
	return b
}

// encodedSize returns the size of n bytes after their length.
func encodedSize(n int) int { return (bits.Len(uint(n|1))+6)/7 + n }

// inspect appends each key with its value, in increasing order of keys. It reuses the keys
// of old elements after the end of the list.
func (s *store) inspect(to []kv.KeyValue) []kv.KeyValue {
	s.each(func(key, value []byte) {
		to = slices.Grow(to, 1)[:len(to)+1]
		last := &to[len(to)-1]
		last.Value = value
		if last.Key != string(key) {
			last.Key = string(key)
		}
	}, func(c *recentKey) { to = append(to, kv.KeyValue{Key: c.key, Value: slices.Clip(c.value)}) })
	return to
}
