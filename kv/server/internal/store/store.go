// Package store holds the keys and values of a server. It knows nothing about clients,
// sessions or logs. Start with [Store].
package store

import (
	"bytes"
	"slices"
	"sort"

	"raftarium/kv"
)

// Store is a sorted map from keys to values. An empty value is the same as a missing key,
// and the zero Store is empty.
//
// Values are stored and returned without copying, so callers must not modify them. The
// store writes only to spare capacity that it allocated itself.
//
// Recently written keys live in a map, which is usually all that a simulation needs. The
// rest live in a copy-on-write tree, so a real server can clone a million keys for a
// snapshot without missing a heartbeat.
type Store struct {
	size   int               // the sum of entrySize over all keys
	recent []*entry          // sorted by key; at most maxRecent
	byKey  map[string]*entry // indexes recent
	tree   tree              // older entries, shadowed by recent ones
}

// maxRecent limits the number of entries that Clone copies.
const maxRecent = 1024

// minGrowth is the minimum number of bytes by which Append grows a buffer. Otherwise almost
// every Append would copy a short value.
const minGrowth = 32

// entry is a recently written key and its value.
//
// Callers may alias value's bytes, so those never change. The entry owns only the spare
// capacity, which set and view clip from every slice that enters or leaves. If Get returned
// "ab", Append may write "c" right after those bytes, but the caller's slice can neither
// see nor overwrite it.
type entry struct {
	key   string
	value []byte
	// shared is usually nil. Otherwise value is a prefix of a buffer that the stores of
	// several servers extend together, and only appendShared may append to it. See Share.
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

// Equals reports whether key has the given value.
func (s *Store) Equals(key, value []byte) bool { return bytes.Equal(s.Get(key), value) }

// Put sets the value of key.
func (s *Store) Put(key, value []byte) {
	e := s.writableEntry(key)
	s.size += entrySize(key, value) - entrySize(key, e.value)
	e.set(value)
	if len(value) == 0 {
		e.set(nil) // even an empty slice would pin its log entry in memory
		s.tree.delete(e.key)
	}
}

// Append appends to key's value, in amortised time proportional to len(value).
func (s *Store) Append(key, value []byte) {
	e := s.writableEntry(key)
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

// Size returns the total bytes of all keys and values.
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

// entrySize returns an entry's contribution to Size.
func entrySize(key, value []byte) int {
	if len(value) == 0 {
		return 0
	}
	return len(key) + len(value)
}

// writableEntry returns key's recent entry, creating it if necessary.
func (s *Store) writableEntry(key []byte) *entry {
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

func (s *Store) insert(at int, e *entry) {
	if s.byKey == nil {
		s.byKey = map[string]*entry{}
	}
	s.byKey[e.key] = e
	s.recent = slices.Insert(s.recent, at, e)
}

// flush moves all recent entries into the tree. It copies the values, so that a small one
// can't pin part of the log or a whole snapshot in memory.
func (s *Store) flush() {
	s.tree.merge(slices.DeleteFunc(s.recent, func(e *entry) bool { return len(e.value) == 0 }))
	clear(s.byKey)
	clear(s.recent)
	s.recent = s.recent[:0]
}

// each visits all entries in key order. It skips empty values, because equal states must
// have equal encodings, and whether such a key is still in memory depends on when this
// server flushed or restored. There are two callbacks because converting between the key
// types would allocate.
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

// Inspect appends all keys and values in key order, reusing matching key strings in to's
// spare capacity.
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
