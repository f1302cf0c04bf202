package history

import "encoding/binary"

// opSet is a bitset of indexes into search.ops, stored as a string so that it can be part of a map key. It consists of
// whole 64-bit words, and the last word is never zero.
type opSet string

// wordSize is in bytes.
const wordSize = 8

// setOf returns the indexes in [first, n) for which member is true.
func setOf(first, n int, member func(i int) bool) opSet {
	var bits []byte
	for i := first; i < n; i++ {
		if member(i) {
			bits = setBit(bits, i)
		}
	}
	return opSet(bits)
}

func setBit(bits []byte, i int) []byte {
	for len(bits) <= i/8 {
		bits = binary.LittleEndian.AppendUint64(bits, 0)
	}
	bits[i/8] |= 1 << (i % 8)
	return bits
}

func (s opSet) has(i int) bool { return i/8 < len(s) && s[i/8]>>(i%8)&1 != 0 }

func (s opSet) with(i int) opSet { return opSet(setBit([]byte(s), i)) }

// contains reports whether t is a subset of s. It compares the latest operations first, because those are most often
// missing.
func (s opSet) contains(t opSet) bool {
	if len(t) > len(s) {
		return false
	}
	for at := len(t) - wordSize; at >= 0; at -= wordSize {
		if t.word(at)&^s.word(at) != 0 {
			return false
		}
	}
	return true
}

// word returns the 64 bits that begin at a byte offset.
func (s opSet) word(at int) uint64 { return binary.LittleEndian.Uint64([]byte(s[at : at+wordSize])) }
