package store

import (
	"bytes"
	"slices"
)

// minShared is the length, in bytes, above which Share shares a value.
const minShared = 256

// sharedValue is a long value shared by several servers' stores. It holds the longest
// version, and each store uses the prefix that its own log has produced.
type sharedValue struct{ all []byte }

// appended returns the first n bytes followed by value, or nil if another store has already
// appended something different there.
func (v *sharedValue) appended(n int, value []byte) []byte {
	end := n + len(value)
	switch {
	case n == len(v.all):
		v.all = append(v.all, value...)
	case end > len(v.all) || !bytes.Equal(v.all[n:end], value):
		return nil
	}
	return v.all[:end:end]
}

// Share is like Clone, but from then on both stores append to their long, recently written
// values in shared buffers. They must not be used concurrently.
func (s *Store) Share() Store {
	for i := range s.recent {
		if c := s.recent[i]; c.shared == nil && len(c.value) > minShared {
			c.shared = &sharedValue{c.value}
		}
	}
	c := s.Clone()
	for i := range c.recent {
		c.recent[i].shared = s.recent[i].shared
	}
	return c
}

// appendShared appends to a shared value. If the stores have diverged, it stops sharing and
// returns false without appending.
func (e *entry) appendShared(value []byte) bool {
	if all := e.shared.appended(len(e.value), value); all != nil {
		e.value = all
		return true
	}
	e.value, e.shared = slices.Clip(e.value), nil
	return false
}
