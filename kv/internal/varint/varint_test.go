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
			t.Fatalf("Number(%d bytes starting with %#.3x): ok = %v, want %v", len(b), b, ok, shortest)
		}
		if ok && got != want {
			t.Fatalf("Number(%d bytes starting with %#.3x) = %d, want %d", len(b), b, got, want)
		}
		if ok && len(rest) != len(b)-size {
			t.Fatalf("Number(%d bytes starting with %#.3x) consumes %d bytes, want %d", len(b), b, len(b)-len(rest), size)
		}
	})
}

func TestBytesReadsALengthAndAsManyBytes(t *testing.T) {
	eachInput(func(b []byte) {
		length, data, valid := varint.Number(b)
		complete := valid && length <= uint64(len(data))

		got, rest, ok := varint.Bytes(b)
		if ok != complete {
			t.Fatalf("Bytes(%d bytes starting with %#.3x): ok = %v, want %v (length prefix %d, valid: %v)", len(b), b, ok, complete, length, valid)
		}
		if !ok {
			return
		}
		if !bytes.Equal(got, data[:length]) {
			t.Fatalf("Bytes(%d bytes starting with %#.3x) = %x, want %x", len(b), b, got, data[:length])
		}
		if want := len(data) - len(got); len(rest) != want {
			t.Fatalf("Bytes(%d bytes starting with %#.3x) leaves %d bytes, want %d", len(b), b, len(rest), want)
		}
		if cap(got) != len(got) {
			t.Fatalf("Bytes(%d bytes starting with %#.3x) has capacity %d, want %d, so that an append can't overwrite the input", len(b), b, cap(got), len(got))
		}
	})
}
