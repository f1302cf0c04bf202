package kv

import (
	"fmt"

	"raftarium/kv/internal/varint"
	"raftarium/raft"
)

// decoder reads fields sequentially. The first error is sticky, and all later reads return zero values.
type decoder struct {
	typeName string // prefix for errors, such as "command"
	buf      []byte // unread input
	err      error
}

func (d *decoder) fail(format string, args ...any) {
	if d.err == nil {
		d.err = fmt.Errorf(d.typeName+": "+format, args...)
		d.buf = nil
	}
}

// end checks for trailing bytes, and returns the first error.
func (d *decoder) end() error {
	if len(d.buf) != 0 {
		d.fail("unread bytes: %d", len(d.buf))
	}
	return d.err
}

// uvarint reads a varint that must fit in the given number of bits.
func (d *decoder) uvarint(field string, bits int) uint64 {
	v, rest, ok := varint.Number(d.buf)
	if !ok {
		d.fail("%s is not a canonical number", field)
		return 0
	}
	if v>>(bits-1)>>1 != 0 {
		d.fail("%s does not fit into %d bits", field, bits)
		return 0
	}
	d.buf = rest
	return v
}

// byte reads a byte that must not exceed limit. names lists the valid values for the error message.
func (d *decoder) byte(field string, limit byte, names string) byte {
	if len(d.buf) == 0 || d.buf[0] > limit {
		d.fail("%s is not one of %s", field, names)
		return 0
	}
	v := d.buf[0]
	d.buf = d.buf[1:]
	return v
}

// bytes reads a length-prefixed byte string. The result aliases the input.
func (d *decoder) bytes(field, length string) []byte {
	n := d.uvarint(length, 64)
	if n > uint64(len(d.buf)) {
		d.fail("%s is cut short", field)
		return nil
	}
	v := d.buf[:n]
	d.buf = d.buf[n:]
	return v
}

// command reads a Command. The result is valid only if d.err is nil.
func (d *decoder) command() Command {
	var c Command
	c.Client = ClientID(d.uvarint("client", 32))
	c.Seq = d.uvarint("sequence number", 64)
	if len(d.buf) == 0 || Kind(d.buf[0]&^InSession) < Get || Kind(d.buf[0]&^InSession) > CompareAndSwap {
		d.fail("kind is none of get, put, append, register, expire and cas")
		return Command{}
	}
	kind := d.buf[0]
	c.Op.Kind, d.buf = Kind(kind&^InSession), d.buf[1:]
	if kind&InSession != 0 {
		c.Session = raft.Index(d.uvarint("session", 64))
		c.Lowest = d.uvarint("lowest outstanding number", 64)
		if d.err == nil && c.Session|raft.Index(c.Lowest) == 0 {
			d.fail("session and lowest outstanding number are both 0 and should be left out")
		}
	}
	c.Op.Key = string(d.bytes("key", "key's length"))
	c.Op.Value = string(d.bytes("value", "value's length"))
	if c.Op.Kind == CompareAndSwap {
		c.Op.Old = string(d.bytes("old value", "old value's length"))
	}
	return c
}
