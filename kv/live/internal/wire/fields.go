package wire

// fields reads the fields of a payload one after the other. If the payload ends too early, it sets short
// and returns zero values, so a decoder needs only one check, at its end.
type fields struct {
	rest  []byte
	short bool
}

// bytes returns the next n bytes without a copy.
func (f *fields) bytes(n uint64) []byte {
	if n > uint64(len(f.rest)) {
		*f = fields{short: true}
		return nil
	}
	b := f.rest[:n]
	f.rest = f.rest[n:]
	return b
}

// number reads a big-endian number of up to 8 bytes.
func (f *fields) number(size uint64) (n uint64) {
	for _, b := range f.bytes(size) {
		n = n<<8 | uint64(b)
	}
	return n
}
