package raft

import (
	"encoding/binary"
	"errors"
	"fmt"
	"strings"
)

var errTruncated = errors.New("the data ends early")

// decoder reads fields sequentially. The first error is sticky, and all later reads return zero values.
type decoder struct {
	typeName    string // prefix for errors, such as "message"
	buf         []byte
	offset      int // start of the next field
	fieldOffset int // start of the most recently read field
	err         error
}

// fail records an error for the most recently read field.
func (d *decoder) fail(field, why string) {
	if d.err == nil {
		d.err = fmt.Errorf("%s: %s at byte %d: %s", d.typeName, d.shortName(field), d.fieldOffset, why)
	}
}

// truncated records that the input ended before the field was complete.
func (d *decoder) truncated(field string) {
	d.err = fmt.Errorf("%s: %s at byte %d: %w", d.typeName, d.shortName(field), d.fieldOffset, errTruncated)
}

// tooLong records that a length exceeds the remaining data. verb is "is" or "are".
func (d *decoder) tooLong(field, verb string) {
	d.fail(field, fmt.Sprintf("%s more than the %d remaining bytes can hold", verb, len(d.buf)-d.offset))
}

// shortName strips the type name from field, because the error already includes it. For example, "entry's kind" becomes
// "kind" when decoding an entry.
func (d *decoder) shortName(field string) string { return strings.TrimPrefix(field, d.typeName+"'s ") }

// end records an error if there are trailing bytes.
func (d *decoder) end() {
	if d.err == nil && d.offset != len(d.buf) {
		d.fieldOffset = d.offset
		d.fail("end", fmt.Sprintf("unread bytes: %d", len(d.buf)-d.offset))
	}
}

func (d *decoder) byte(field string) byte {
	if d.err != nil {
		return 0
	}
	d.fieldOffset = d.offset
	if d.offset >= len(d.buf) {
		d.truncated(field)
		return 0
	}
	d.offset++
	return d.buf[d.offset-1]
}

func (d *decoder) bool(field string) bool {
	v := d.byte(field)
	if v > 1 {
		d.fail(field, "is neither 0 nor 1")
	}
	return v == 1
}

func (d *decoder) uvarint(field string) uint64 {
	if d.err != nil {
		return 0
	}
	d.fieldOffset = d.offset
	v, n := binary.Uvarint(d.buf[d.offset:])
	switch {
	case n == 0:
		d.truncated(field)
		return 0
	case n < 0:
		d.fail(field, "does not fit into 64 bits")
		return 0
	case n > 1 && d.buf[d.offset+n-1] == 0:
		d.fail(field, "is not in its shortest encoding")
		return 0
	}
	d.offset += n
	return v
}

func (d *decoder) id(field string) ID {
	v := d.uvarint(field)
	if v > 1<<16-1 {
		d.fail(field, fmt.Sprintf("there is no server %d", v))
		return None
	}
	return ID(v)
}

// bytes reads a length-prefixed byte string and returns a copy, or nil if it's empty.
func (d *decoder) bytes(field string) []byte {
	n := d.uvarint(field)
	if d.err == nil && n > uint64(len(d.buf)-d.offset) {
		d.tooLong(field, "is")
	}
	if d.err != nil || n == 0 {
		return nil
	}
	d.offset += int(n)
	return append([]byte(nil), d.buf[d.offset-int(n):d.offset]...)
}
