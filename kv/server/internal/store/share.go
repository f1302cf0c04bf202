package store

import (
	"bytes"
	"slices"
)

// minShared is the length, in bytes, above which Share shares a value.
const minShared = 256

// sharedValue is a long value that the stores of several servers share. It contains the longest
// version among them. Each store uses the prefix that results from its own log.
type sharedValue struct{ all []byte }

// appended returns the prefix of n bytes, extended by value. It returns nil if another
// store has appended something else at this position.
func (t *sharedValue) appended(n int, value []byte) []byte {
	end := n + len(value)
	switch {
	case n == len(t.all):
		t.all = append(t.all, value...)
	case end > len(t.all) || !bytes.Equal(t.all[n:end], value):
		return nil
	}
	return t.all[:end:end]
}

// Share returns a store with the same values for another server of the cluster. From then
// on, both stores extend long values in shared memory.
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

// appendShared appends to a shared value. It returns false if this store must continue
// with a copy.
func (c *entry) appendShared(value []byte) bool {
	if all := c.shared.appended(len(c.value), value); all != nil {
		c.value = all
		return true
	}
	c.value, c.shared = slices.Clip(c.value), nil
	return false
}
