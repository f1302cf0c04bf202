// Package varint decodes the service's varints and length-prefixed strings.
package varint

import (
	"encoding/binary"
	"fmt"
)

// Number reads an unsigned varint. It accepts only the shortest encoding.
func Number(b []byte) (v uint64, rest []byte, ok bool) {
	if len(b) > 0 && b[0] < 0x80 {
		return uint64(b[0]), b[1:], true
	}
	if len(b) > 1 && b[1] > 0 && b[1] < 0x80 { // most sequence numbers take two bytes
		return uint64(b[0]&0x7f) | uint64(b[1])<<7, b[2:], true
	}
	v, n := binary.Uvarint(b)
	if n <= 0 || b[n-1] == 0 {
		return 0, b, false
	}
	return v, b[n:], true
}

// Bytes reads a length-prefixed byte string. The result aliases b.
func Bytes(b []byte) (s, rest []byte, ok bool) {
	if len(b) > 0 && int(b[0]) < min(0x80, len(b)) { // most lengths take one byte
		end := 1 + int(b[0])
		return b[1:end:end], b[end:], true
	}
	n, b, ok := Number(b)
	if !ok || n > uint64(len(b)) {
		return nil, b, false
	}
	return b[:n:n], b[n:], true
}

// Count reads an element count, and checks that the remaining input can hold that many elements of minSize bytes. name
// describes them in errors, such as "keys".
func Count(b []byte, name string, minSize int) (n uint64, rest []byte, err error) {
	n, rest, ok := Number(b)
	if !ok {
		return 0, b, fmt.Errorf("the number of %s is not a canonical number", name)
	}
	if n > uint64(len(rest)/minSize) {
		return 0, b, fmt.Errorf("%d %s are more than %d bytes can hold", n, name, len(rest))
	}
	return n, rest, nil
}
