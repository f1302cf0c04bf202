package netsim

import (
	"encoding/binary"
	"math/bits"
)

// Random draws don't come from a stream. Each is a hash of the seed and the draw's purpose, so an extra message or
// client doesn't affect any other message's latency or loss, and a forked run differs only by the changes made to it.
//
// For example, a timer's duration is a hash of the seed, domainTimer, the node and timer key, the node's crash count,
// and how often the timer has been set.
//
// The large constants in this file are arbitrary odd numbers with well-mixed bits. Every saved run depends on them and
// on the order of operations, so neither may change.

// Domain keeps random draws for different purposes independent.
type Domain uint64

// Domains below DomainUser are reserved for this package.
const (
	domainMessage Domain = iota + 1
	domainTimer
	// DomainUser is the first domain available to other packages.
	DomainUser Domain = 1 << 16
)

// Draw returns 64 uniformly distributed bits that depend only on the arguments, and are the same on all platforms. a, b
// and c identify the draw within its domain, for example by client and operation number. Pass 0 for any that you don't
// need.
func Draw(seed uint64, d Domain, a, b, c uint64) uint64 {
	return d.hash(seed).draw(a, b, c)
}

// A draw is computed in three stages (Domain.hash, domainHash.key and drawKey.draw), so that callers can cache the
// first two.

// domainHash is the part of a draw that depends only on the seed and the domain.
type domainHash uint64

func (d Domain) hash(seed uint64) domainHash {
	return domainHash(Mix(seed^0x9e3779b97f4a7c15, uint64(d)*0xd6e8feb86659fd93))
}

func (h domainHash) draw(a, b, c uint64) uint64 { return h.key(a, b).draw(c) }

// drawKey is the part of a draw that depends on all arguments except the last.
type drawKey uint64

func (h domainHash) key(a, b uint64) drawKey {
	x := Mix(uint64(h)^a, 0xa0761d6478bd642f)
	return drawKey(Mix(x^b, 0xe7037ed1a0b428db))
}

func (k drawKey) draw(c uint64) uint64 { return Mix(uint64(k)^c, 0x8ebc6af09c88c6e3) }

// Mix hashes two words into one. It XORs both halves of a 128-bit product with a, so that a still counts if the product
// is zero, and ends with an avalanche step.
func Mix(a, b uint64) uint64 {
	hi, lo := bits.Mul64(a^0x2d358dccaa6c78a5, b^0x8bb84b93962eacc9)
	x := hi ^ lo ^ a
	x ^= x >> 32
	x *= 0xd6e8feb86659fd93
	return x ^ x>>29
}

// Below maps 64 uniform bits to a number from 0 to n-1. n must not be 0. It reads u as a
// fraction of 2^64 and multiplies it by n, which is faster than a remainder.
func Below(u, n uint64) uint64 {
	hi, _ := bits.Mul64(u, n)
	return hi
}

// Hit returns true with probability r, given 64 uniformly random bits u.
func (r Ratio) Hit(u uint64) bool { return Below(u, uint64(Always)) < uint64(r) }

// Fold mixes word into the digest h, at a fraction of the cost of [Mix]. For a fixed h, different words never collide.
func Fold(h, word uint64) uint64 {
	h = (h ^ word) * 0x9e3779b97f4a7c15
	return h ^ h>>32
}

// Digest hashes b. To get a payload's digest, pass its canonical encoding.
func Digest(b []byte) uint64 {
	h := uint64(len(b)) * 0x9e3779b97f4a7c15
	if len(b) < 8 {
		if len(b) > 0 {
			var w uint64
			for i, c := range b {
				w |= uint64(c) << (8 * i)
			}
			h = Fold(h, w)
		}
		return h
	}

	// Read any trailing bytes as part of one overlapping word, and shift out the overlap below. This is faster than a
	// byte-by-byte loop.
	last := binary.LittleEndian.Uint64(b[len(b)-8:])
	extraBytes := len(b) % 8
	for len(b) >= 16 {
		h = Fold(Fold(h, binary.LittleEndian.Uint64(b)), binary.LittleEndian.Uint64(b[8:]))
		b = b[16:]
	}
	if len(b) >= 8 {
		h = Fold(h, binary.LittleEndian.Uint64(b))
	}
	if extraBytes > 0 {
		h = Fold(h, last>>(64-8*extraBytes))
	}
	return h
}
