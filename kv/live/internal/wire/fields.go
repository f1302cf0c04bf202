package wire

import "encoding/binary"

// Fields reads a payload's fields in sequence. If the payload is truncated, it sets Short and returns zero values, so a
// decoder only needs to check once at the end.
type Fields struct {
	Rest  []byte
	Short bool
}

// Bytes returns the next n bytes without copying.
func (f *Fields) Bytes(n uint64) []byte {
	if n > uint64(len(f.Rest)) {
		*f = Fields{Short: true}
		return nil
	}
	b := f.Rest[:n:n]
	f.Rest = f.Rest[n:]
	return b
}

// Number reads a big-endian number of up to 8 bytes.
func (f *Fields) Number(size uint64) (n uint64) {
	for _, b := range f.Bytes(size) {
		n = n<<8 | uint64(b)
	}
	return n
}

// Uvarint reads an unsigned varint.
func (f *Fields) Uvarint() uint64 {
	v, n := binary.Uvarint(f.Rest)
	if n <= 0 {
		*f = Fields{Short: true}
		return 0
	}
	f.Rest = f.Rest[n:]
	return v
}
