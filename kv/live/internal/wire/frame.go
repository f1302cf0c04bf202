// Package wire implements the real service's network protocol. Every connection starts as an HTTP request, so that
// peers, clients and curl can share one port. After an upgrade, a [Conn] carries frames in both directions: [Request]
// and [Response] for clients, and [Message] for peers.
package wire

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"slices"
)

// Limits, in bytes.
const (
	MaxKey   = 1 << 10
	MaxValue = 1 << 20
	// MaxClientFrame fits any request, response or greeting. A compare-and-swap carries two values.
	MaxClientFrame = MaxKey + 2*MaxValue + 64
	// MaxPeerFrame fits 1/64 of the largest snapshot (see package raft).
	MaxPeerFrame = 32 << 20
)

// ErrFrame indicates a frame with a bad length, checksum or encoding.
var ErrFrame = errors.New("invalid frame")

// Payload is the content of a frame.
type Payload interface{ AppendTo(b []byte) []byte }

// Bytes is a payload that is already encoded.
type Bytes []byte

// AppendTo appends the bytes.
func (p Bytes) AppendTo(b []byte) []byte { return append(b, p...) }

const frameHeader = 8

var byteOrder = binary.BigEndian

// AppendFrame appends a frame: p's length, its CRC-32, and p itself.
func AppendFrame(b []byte, p Payload) []byte {
	at := len(b)
	b = p.AppendTo(append(b, make([]byte, frameHeader)...))
	body := b[at+frameHeader:]
	byteOrder.PutUint32(b[at:], uint32(len(body)))
	byteOrder.PutUint32(b[at+4:], crc32.ChecksumIEEE(body))
	return b
}

// ReadFrame reads a payload of at most limit bytes, reusing buf. It returns io.EOF only between frames.
func ReadFrame(r io.Reader, buf []byte, limit int) ([]byte, error) {
	buf = slices.Grow(buf[:0], frameHeader)[:frameHeader]
	if _, err := io.ReadFull(r, buf); err != nil {
		return nil, err
	}
	size, sum := byteOrder.Uint32(buf), byteOrder.Uint32(buf[4:])
	if uint64(size) > uint64(limit) {
		return nil, fmt.Errorf("%w: it has %d bytes; the limit is %d", ErrFrame, size, limit)
	}
	// Grow the buffer as data arrives, so a bogus length can't force a huge allocation.
	for buf = buf[:0]; len(buf) < int(size); {
		have := len(buf)
		more := min(int(size)-have, max(have, 64<<10))
		buf = slices.Grow(buf, more)[:have+more]
		if _, err := io.ReadFull(r, buf[have:]); err == io.EOF {
			return nil, io.ErrUnexpectedEOF
		} else if err != nil {
			return nil, err
		}
	}
	if crc32.ChecksumIEEE(buf) != sum {
		return nil, fmt.Errorf("%w: its checksum is wrong", ErrFrame)
	}
	return buf, nil
}
