package varint_test

import (
	"bytes"
	"encoding/binary"
	"testing"

	"raftarium/kv/internal/varint"
)

// eachInput visits all prefixes of all pairs of bytes, followed by enough data for short lengths.
func eachInput(visit func(b []byte)) {
	b := bytes.Repeat([]byte{1}, 300)
	for pair := range 1 << 16 {
		binary.BigEndian.PutUint16(b, uint16(pair))
		for _, length := range []int{0, 1, 2, 3, len(b)} {
			visit(b[:length])
		}
	}
}

func TestNumberAcceptsExactlyTheShortestEncodings(t *testing.T) {
	eachInput(func(b []byte) {
		want, size := binary.Uvarint(b)
		shortest := size == binary.PutUvarint(make([]byte, binary.MaxVarintLen64), want)

		got, rest, ok := varint.Number(b)
		if ok != shortest {
			t.Fatalf("Number(%.3x) reports %v, want %v", b, ok, shortest)
		}
		if ok && (got != want || len(rest) != len(b)-size) {
			t.Fatalf("Number(%.3x) reads %d from %d bytes, want %d from %d", b, got, len(b)-len(rest), want, size)
		}
	})
}

func TestBytesReadsALengthAndAsManyBytes(t *testing.T) {
	eachInput(func(b []byte) {
		length, data, valid := varint.Number(b)
		complete := valid && length <= uint64(len(data))

		got, rest, ok := varint.Bytes(b)
		if ok != complete {
			t.Fatalf("Bytes(%.3x) of %d bytes reports %v, want %v", b, len(b), ok, complete)
		}
		if !ok {
			return
		}
		if !bytes.Equal(got, data[:length]) {
			t.Fatalf("Bytes(%.3x) = %x, want %x", b, got, data[:length])
		}
		if want := len(data) - len(got); len(rest) != want {
			t.Fatalf("Bytes(%.3x) leaves %d bytes, want %d", b, len(rest), want)
		}
		if cap(got) != len(got) {
			t.Fatalf("Bytes(%.3x) has capacity %d, want %d", b, cap(got), len(got))
		}
	})
}
