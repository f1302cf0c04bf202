// Package store holds the keys and values of a server. It knows no clients, sessions or logs.
package store

import (
	"bytes"
	"slices"
	"sort"

	"raftarium/kv"
)

// Store is a sorted map from keys to values. An empty value equals a missing key, and the
// zero Store is empty.
//
// A store keeps the values that it gets, and returns them without a copy, so both are
// immutable. It writes only to spare capacity that it has allocated itself.
//
// The last written keys are in a map, which is all that a simulation usually needs. The
// others are in a tree that clones share. So a real server can clone a million keys for a
// snapshot without missing a heartbeat.
type Store struct {
	size   int               // the sum of entrySize over all keys
	recent []*entry          // by increasing key; at most maxRecent
	byKey  map[string]*entry // the same entries
	tree   tree              // a recent key overrides its entry here
}

// maxRecent limits the number of entries that Clone copies.
const maxRecent = 1024

// minGrowth is the least room that Append adds to a value, in bytes. A short value would
// otherwise be copied for almost every Append.
const minGrowth = 32

// entry is a recently written key with its value.
//
// Others may hold the bytes of value, so these never change. Only the spare capacity belongs to the entry, and
// set and view cut it off from each slice that enters or leaves. If Get has returned "ab", an Append
// may write "c" right behind these bytes, but the caller's slice can neither see nor overwrite it.
type entry struct {
	key   string
	value []byte
	// shared is usually nil. Otherwise value is a prefix of a buffer that the stores of several servers
	// extend together, and only appendShared may append to it. See Share.
	shared *sharedValue
}

func (e *entry) view() []byte { return slices.Clip(e.value) }

func (e *entry) set(value []byte) {
	e.value = slices.Clip(value)
	e.shared = nil
}

// Get returns the value of key.
func (s *Store) Get(key []byte) []byte {
	if e := s.byKey[string(key)]; e != nil {
		return e.view()
	}
	return s.tree.get(string(key))
}

// Equals reports whether key has this value.
func (s *Store) Equals(key, value []byte) bool { return bytes.Equal(s.Get(key), value) }

// Put sets the value of key.
func (s *Store) Put(key, value []byte) {
	e := s.forWriting(key)
	s.size += entrySize(key, value) - entrySize(key, e.value)
	e.set(value)
	if len(value) == 0 {
		e.set(nil) // even an empty slice keeps its log entry in memory
		s.tree.delete(e.key)
	}
}

// Append appends to the value of key. Its average cost is proportional to the length of
// value.
func (s *Store) Append(key, value []byte) {
	e := s.forWriting(key)
	if len(e.value) == 0 {
		e.set(value)
		s.size += entrySize(key, value)
		return
	}

	s.size += len(value)
	if e.shared != nil && e.appendShared(value) {
		return
	}
	if len(e.value)+len(value) > cap(e.value) {
		e.value = slices.Grow(e.value, max(len(value), minGrowth))
	}
	e.value = append(e.value, value...)
}

// Size returns the bytes of all keys and values.
func (s *Store) Size() int { return s.size }

// Clone returns an independent store with the same content.
func (s *Store) Clone() Store {
	c := Store{size: s.size, tree: s.tree.clone()}
	c.recent = make([]*entry, 0, len(s.recent))
	c.byKey = make(map[string]*entry, len(s.recent))
	for i, e := range s.recent {
		// Without spare capacity, the clone copies a value when it first appends to it.
		c.insert(i, &entry{key: e.key, value: e.view()})
	}
	return c
}

// entrySize returns the part of Size that a key and its value take.
func entrySize(key, value []byte) int {
	if len(value) == 0 {
		return 0
	}
	return len(key) + len(value)
}

// forWriting returns the recent entry of key. It adds one if there is none.
func (s *Store) forWriting(key []byte) *entry {
	if e := s.byKey[string(key)]; e != nil {
		return e
	}

	if len(s.recent) == maxRecent {
		s.flush()
	}
	name := string(key)
	e := &entry{key: name, value: s.tree.get(name)}
	s.insert(sort.Search(len(s.recent), func(i int) bool { return s.recent[i].key > name }), e)
	return e
}

// insert adds a recent entry at a position of the list.
func (s *Store) insert(at int, e *entry) {
	if s.byKey == nil {
		s.byKey = map[string]*entry{}
	}
	s.byKey[e.key] = e
	s.recent = slices.Insert(s.recent, at, e)
}

// flush moves all recent keys into the tree. It copies their values, because a small value must
// not keep a chunk of the log or a whole snapshot in memory.
func (s *Store) flush() {
	s.tree.merge(slices.DeleteFunc(s.recent, func(e *entry) bool { return len(e.value) == 0 }))
	clear(s.byKey)
	clear(s.recent)
	s.recent = s.recent[:0]
}

// each visits the entries of the tree and the recent ones, in increasing order of keys. It
// skips empty values: whether such a key is still in memory depends on the flushes and
// restores of this server, and equal states must have equal encodings.
// It has two callbacks, because a conversion between the two types of keys would allocate.
func (s *Store) each(visitTree func(key, value []byte), visitRecent func(*entry)) {
	recent := s.recent
	nextRecent := func() {
		if len(recent[0].value) > 0 {
			visitRecent(recent[0])
		}
		recent = recent[1:]
	}

	s.tree.each(func(key, value []byte) {
		for len(recent) > 0 && recent[0].key < string(key) {
			nextRecent()
		}
		overridden := len(recent) > 0 && recent[0].key == string(key)
		if len(value) > 0 && !overridden {
			visitTree(key, value)
		}
	})
	for len(recent) > 0 {
		nextRecent()
	}
}

// Inspect appends each key with its value, in increasing order of keys. It reuses the keys
// of old elements after the end of the list.
func (s *Store) Inspect(to []kv.KeyValue) []kv.KeyValue {
	s.each(func(key, value []byte) {
		to = slices.Grow(to, 1)[:len(to)+1]
		last := &to[len(to)-1]
		last.Value = value
		if last.Key != string(key) {
			last.Key = string(key)
		}
	}, func(c *entry) { to = append(to, kv.KeyValue{Key: c.key, Value: c.view()}) })
	return to
}
