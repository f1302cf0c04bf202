package raft

import (
	"encoding/binary"
	"errors"
	"fmt"
	"strings"
)

var errTruncated = errors.New("the data ends early")

// decoder reads fields in order and keeps the first error. After an error, all fields
// are zero.
type decoder struct {
	of    string // name of the decoded type, for errors: "message"
	buf   []byte
	at    int // offset of the next field
	field int // offset of the last field
	err   error
}

// fail records an error in the field that was read last.
func (d *decoder) fail(field, why string) {
	if d.err == nil {
		d.err = fmt.Errorf("%s: %s at byte %d: %s", d.of, d.short(field), d.field, why)
	}
}

// truncated records that the data ends within a field.
func (d *decoder) truncated(field string) {
	d.err = fmt.Errorf("%s: %s at byte %d: %w", d.of, d.short(field), d.field, errTruncated)
}

// tooLong records that a length exceeds the remaining data. verb is "is" or "are".
func (d *decoder) tooLong(field, verb string) {
	d.fail(field, fmt.Sprintf("%s more than the %d remaining bytes can hold", verb, len(d.buf)-d.at))
}

// short returns the name of a field without the type that the error already names: "kind"
// for the "entry's kind" of an entry.
func (d *decoder) short(field string) string { return strings.TrimPrefix(field, d.of+"'s ") }

// end records an error if bytes remain.
func (d *decoder) end() {
	if d.err == nil && d.at != len(d.buf) {
		d.field = d.at
		d.fail("end", fmt.Sprintf("unread bytes: %d", len(d.buf)-d.at))
	}
}

func (d *decoder) byte(field string) byte {
	if d.err != nil {
		return 0
	}
	d.field = d.at
	if d.at >= len(d.buf) {
		d.truncated(field)
		return 0
	}
	d.at++
	return d.buf[d.at-1]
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
	d.field = d.at
	v, n := binary.Uvarint(d.buf[d.at:])
	switch {
	case n == 0:
		d.truncated(field)
		return 0
	case n < 0:
		d.fail(field, "does not fit into 64 bits")
		return 0
	case n > 1 && d.buf[d.at+n-1] == 0:
		d.fail(field, "is not in its shortest encoding")
		return 0
	}
	d.at += n
	return v
}

// id reads a server ID.
func (d *decoder) id(field string) ID {
	v := d.uvarint(field)
	if v > 1<<16-1 {
		d.fail(field, fmt.Sprintf("there is no server %d", v))
		return None
	}
	return ID(v)
}

// bytes reads a length and a byte string. It returns nil for an empty string.
func (d *decoder) bytes(field string) []byte {
	n := d.uvarint(field)
	if d.err == nil && n > uint64(len(d.buf)-d.at) {
		d.tooLong(field, "is")
	}
	if d.err != nil || n == 0 {
		return nil
	}
	d.at += int(n)
	return append([]byte(nil), d.buf[d.at-int(n):d.at]...)
}
