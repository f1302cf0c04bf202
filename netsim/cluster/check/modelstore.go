package check

// modelStore has the keys of the model. It keeps a hash of each value in place of the value.
type modelStore struct {
	keys   []keyState     // in the order of their first use; an int that stands for a key is its position here
	names  map[string]int // the position of each key
	recent [32]int        // a cache of names, by the last byte of the key; an element may be outdated
	digest uint64         // of the whole store: the sum of the keys' digestPart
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

// key returns the position of a key, and adds the key if it is new.
func (m *modelStore) key(name string) int {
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
func (m *modelStore) lookUp(name string) int {
	k, ok := m.names[name]
	if !ok {
		k = len(m.keys)
		m.names[name] = k
		m.keys = append(m.keys, keyState{name: name, hash: hashName(name), keyRecords: keyRecords{cutoff: noCutoff}})
	}
	return k
}

// digestPartOf returns a key's contribution to the digest of a store. A key without a value
// contributes nothing, like an absent key.
func digestPartOf(name uint64, d digest) uint64 {
	if d.n == 0 {
		return 0
	}
	return finishHash(mixHash(mixHash(name, d.hash), d.n))
}

func hashName(name string) uint64 { return valueOf(name).digest().hash }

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
