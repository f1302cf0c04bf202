// Package wire is the network protocol of the real service. A connection begins as an
// HTTP request, so that servers, clients and curl share one port. After an upgrade it
// carries frames in both directions.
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
	// MaxClientFrame holds any request, response or greeting. A compare-and-swap has two values.
	MaxClientFrame = MaxKey + 2*MaxValue + 64
	// MaxPeerFrame holds a 64th of the largest snapshot (see package raft).
	MaxPeerFrame = 32 << 20
)

// ErrFrame marks a frame with a wrong length or checksum.
var ErrFrame = errors.New("invalid frame")

// Payload is the content of a frame.
type Payload interface{ AppendTo(b []byte) []byte }

// Bytes is a payload that is already encoded.
type Bytes []byte

// AppendTo appends the bytes.
func (p Bytes) AppendTo(b []byte) []byte { return append(b, p...) }

const frameHeader = 8

var order = binary.BigEndian

// AppendFrame appends the length of p, its CRC-32, and p.
func AppendFrame(b []byte, p Payload) []byte {
	at := len(b)
	b = p.AppendTo(append(b, make([]byte, frameHeader)...))
	body := b[at+frameHeader:]
	order.PutUint32(b[at:], uint32(len(body)))
	order.PutUint32(b[at+4:], crc32.ChecksumIEEE(body))
	return b
}

// ReadFrame reads a payload of at most limit bytes, and reuses the memory of buf. It
// returns io.EOF only between frames.
func ReadFrame(r io.Reader, buf []byte, limit int) ([]byte, error) {
	buf = slices.Grow(buf[:0], frameHeader)[:frameHeader]
	if _, err := io.ReadFull(r, buf); err != nil {
		return nil, err
	}
	size, sum := order.Uint32(buf), order.Uint32(buf[4:])
	if uint64(size) > uint64(limit) {
		return nil, fmt.Errorf("%w: it has %d bytes; the limit is %d", ErrFrame, size, limit)
	}
	// The buffer grows with the data, so that a false length costs no memory.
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
