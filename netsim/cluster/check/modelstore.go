package check

import (
	"maps"
	"slices"
)

// model is the judge's own key-value store. It keeps a hash of each value in place of the value.
type model struct {
	keys         []keyState     // in the order of their first use; an int that stands for a key is its position here
	names        map[string]int // the position of each key
	recent       [32]int        // a cache of names, by the last byte of the key; an element may be outdated
	digest       uint64         // of the whole store: the sum of the keys' digestPart
	rejectedKeys int            // number of keys that are rejected
	versions     versionRing

	// None of these flags is ever cleared.

	// unknownEffect is set when the log has a command that the judge cannot decode, or that no client has
	// sent. The model's values may then be wrong, so the checks that use them end.
	unknownEffect bool
	// storesMayDiffer is set when a write is applied after its result and after a later write of its
	// client. Servers may execute or skip it, so their stores are no longer compared with the model.
	storesMayDiffer bool
	hasAbandoned    bool // a client has given up an operation
	readsWithoutLog bool // a Get may have no log entry
	atLeastOnce     bool // the servers do not detect duplicates
}

// keyState is a key with its value in the model.
type keyState struct {
	name       string
	hash       uint64 // of the name
	val        valueHash
	last       string // the end of val: the argument of its last write
	digestPart uint64 // of the model's digest
	// rejected means that the witness did not accept an operation of this key. Only a search
	// can decide then.
	rejected bool
	hasher   resultHasher
	keyRecords
}

func (m *model) init() { m.names = make(map[string]int) }

func (m *model) clone() model {
	c := *m
	c.names = maps.Clone(m.names)
	c.keys = append([]keyState(nil), m.keys...)
	c.versions.ring = slices.Clone(m.versions.ring)
	return c
}

// key returns the position of a key, and adds the key if it is new.
func (m *model) key(name string) int {
	if name == "" {
		return m.lookUp(name)
	}
	k := &m.recent[name[len(name)-1]%32]
	if *k >= len(m.keys) || m.keys[*k].name != name {
		*k = m.lookUp(name)
	}
	return *k
}

// lookUp implements key with a map, which is several times slower.
func (m *model) lookUp(name string) int {
	k, ok := m.names[name]
	if !ok {
		k = len(m.keys)
		m.names[name] = k
		m.keys = append(m.keys, keyState{name: name, hash: hashName(name)})
	}
	return k
}

// longResult is the length, in bytes, from which a resultHasher remembers a value.
const longResult = 4096

// resultHasher hashes the values that servers return for one key. Appends make a value grow in place, and never
// change its old bytes. So if a value begins at the same address as the previous one, only its new part needs hashing.
type resultHasher struct {
	start *byte     // of the last long value, or nil
	hash  valueHash // of that value
}

func (h *resultHasher) digest(value []byte) digest {
	if len(value) < longResult {
		var v valueHash
		v.write(value)
		return v.digest()
	}

	extendsLast := h.start == &value[0] && h.hash.n <= uint64(len(value))
	if !extendsLast {
		*h = resultHasher{start: &value[0]}
	}
	h.hash.write(value[h.hash.n:])
	return h.hash.digest()
}
