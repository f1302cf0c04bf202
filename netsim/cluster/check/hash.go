package check

import (
	"encoding/binary"
	"math/bits"

	"raftarium/raft"
)

// These hash functions give the same results on all platforms, using only 64-bit integer operations. They aren't
// cryptographic.

const (
	mulA = 0x9e3779b97f4a7c15
	mulB = 0xbf58476d1ce4e5b9
	// rootChain is the chain hash of the empty log.
	rootChain = 0x6a09e667f3bcc909
)

// mixHash mixes w into h. The result depends on the order of the calls.
func mixHash(h, w uint64) uint64 {
	h = (bits.RotateLeft64(h, 23) ^ w) * mulA
	return h ^ h>>29
}

// finishHash spreads the last word that was mixed in over all bits.
func finishHash(h uint64) uint64 {
	h = (h ^ h>>30) * mulB
	return h ^ h>>31
}

// hashBytes hashes a complete byte string. The last word read may overlap the previous one, which is unambiguous
// because the length is hashed too.
func hashBytes(b []byte) uint64 {
	h, n := uint64(len(b))*mulB, len(b)
	switch {
	case n >= 8:
		last := binary.LittleEndian.Uint64(b[n-8:])
		for len(b) > 8 {
			h = mixHash(h, binary.LittleEndian.Uint64(b))
			b = b[8:]
		}
		h = mixHash(h, last)
	case n >= 4:
		h = mixHash(h, uint64(binary.LittleEndian.Uint32(b))|uint64(binary.LittleEndian.Uint32(b[n-4:]))<<32)
	case n > 0:
		h = mixHash(h, uint64(b[0])|uint64(b[n/2])<<8|uint64(b[n-1])<<16)
	}
	return h
}

// hashEntry hashes all fields of an entry. data is the hash of its Data.
func hashEntry(e *raft.Entry, data uint64) uint64 {
	h := mixHash(data, uint64(e.Term))
	h = mixHash(h, uint64(e.Index))
	return mixHash(h, uint64(e.Kind))
}

// extendChain returns a log's chain hash after appending an entry with the given hash.
func extendChain(chain, entry uint64) uint64 { return finishHash(mixHash(chain, entry)) }

// valueHash is an incremental hash of a byte string, so appending doesn't rehash the existing bytes. hash covers the
// complete words, tail buffers the final partial word, and n is the length.
type valueHash struct {
	hash uint64
	tail uint64
	n    uint64
}

// digest is the hash of a complete value. Equal digests count as equal values.
type digest struct {
	hash uint64
	n    uint64
}

func (v valueHash) digest() digest {
	return digest{finishHash(mixHash(mixHash(v.hash, v.tail), v.n)), v.n}
}

// equals reports whether v is the hash of s.
func (v valueHash) equals(s string) bool {
	return v.n == uint64(len(s)) && v.digest() == valueOf(s).digest()
}

// write appends bytes to the hashed string.
func (v *valueHash) write(b []byte) {
	tailBytes := v.n & 7
	v.n += uint64(len(b))
	if tailBytes != 0 { // complete the last word first
		for len(b) > 0 && tailBytes < 8 {
			v.tail |= uint64(b[0]) << (8 * tailBytes)
			b = b[1:]
			tailBytes++
		}
		if tailBytes < 8 {
			return
		}
		v.hash, v.tail = mixHash(v.hash, v.tail), 0
	}
	h := v.hash
	for len(b) >= 8 {
		h = mixHash(h, binary.LittleEndian.Uint64(b))
		b = b[8:]
	}
	v.hash = h
	for i, c := range b {
		v.tail |= uint64(c) << (8 * i)
	}
}

// writeString is like write, but takes a string. It doesn't allocate.
func (v *valueHash) writeString(s string) {
	var buf [64]byte
	for len(s) > 0 {
		n := copy(buf[:], s)
		v.write(buf[:n])
		s = s[n:]
	}
}

func valueOf(s string) valueHash {
	var v valueHash
	v.writeString(s)
	return v
}
