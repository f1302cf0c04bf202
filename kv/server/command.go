package server

import (
	"slices"

	"raftarium/kv"
	"raftarium/kv/internal/varint"
	"raftarium/raft"
)

// commandBuffer has the memory for the commands of proposals. The written part is immutable,
// because log entries share it. Only the spare capacity is used for new commands.
type commandBuffer []byte

// commandBufferSize is the usual capacity of a commandBuffer, in bytes.
const commandBufferSize = 4096

// encode returns the encoded command, which is immutable.
func (b *commandBuffer) encode(c *kv.Command) []byte {
	const numbers = 5 + 10 + 1 + 10 + 10 + 3*10 // client, seq, kind, session, lowest and three lengths, at most
	if need := numbers + len(c.Op.Key) + len(c.Op.Value) + len(c.Op.Old); cap(*b)-len(*b) < need {
		*b = make([]byte, 0, max(need, commandBufferSize))
	}
	from := len(*b)
	*b = c.AppendTo(*b)
	return slices.Clip((*b)[from:])
}

// decodedCommand is a kv.Command whose key and values share the memory of the log entry,
// which is immutable.
type decodedCommand struct {
	client     kv.ClientID
	seq        uint64
	kind       kv.Kind
	session    raft.Index
	lowest     uint64
	key, value []byte
	old        []byte // of a CompareAndSwap; otherwise undefined
}

// decode decodes b into c. It accepts the same input as kv.DecodeCommand, but does not
// allocate. If it returns false, the content of c is undefined.
func (c *decodedCommand) decode(b []byte) bool { return c.decodeShort(b) || c.decodeAny(b) }

// decodeShort decodes the most common commands: a client below 128, a sequence number of at
// most two bytes, and a short key and value. Each server decodes each command, so this
// saves time. It may change c and return false.
func (c *decodedCommand) decodeShort(b []byte) bool {
	if len(b) < 6 || b[0]|b[2] >= 0x80 {
		return false
	}
	seq, n := uint64(b[1]), 2
	if seq >= 0x80 {
		seq, n = seq&0x7f|uint64(b[2])<<7, 3
		if b[2] == 0 {
			return false
		}
	}
	kind, key := kv.Kind(b[n]), n+2
	value := key + int(b[n+1]) + 1
	if value > len(b) || kind-kv.Get > kv.Expire-kv.Get || int(b[value-1]) != len(b)-value || len(b) >= 0x80 {
		return false
	}
	c.client, c.seq, c.kind, c.session, c.lowest = kv.ClientID(b[0]), seq, kind, 0, 0
	c.key, c.value = b[key:value-1:value-1], b[value:len(b):len(b)]
	return true
}

// decodeAny decodes all commands.
func (c *decodedCommand) decodeAny(b []byte) bool {
	client, b, ok := varint.Number(b)
	if !ok || client > 1<<32-1 {
		return false
	}
	c.client = kv.ClientID(client)
	if c.seq, b, ok = varint.Number(b); !ok || len(b) == 0 {
		return false
	}
	c.session, c.lowest = 0, 0
	c.kind, b = kv.Kind(b[0]), b[1:]
	if c.kind < kv.Get || c.kind > kv.CompareAndSwap {
		if b, ok = c.decodeSession(b); !ok {
			return false
		}
	}
	if c.key, b, ok = varint.Bytes(b); !ok {
		return false
	}
	if c.value, b, ok = varint.Bytes(b); ok && c.kind == kv.CompareAndSwap {
		c.old, b, ok = varint.Bytes(b)
	}
	return ok && len(b) == 0
}

// decodeSession reads the session and the lowest outstanding number, which follow the kind
// of some commands.
func (c *decodedCommand) decodeSession(b []byte) (rest []byte, ok bool) {
	c.kind -= kv.InSession // turns an invalid kind into another invalid one
	if c.kind < kv.Get || c.kind > kv.CompareAndSwap {
		return b, false
	}
	session, b, ok := varint.Number(b)
	if !ok {
		return b, false
	}
	c.session = raft.Index(session)
	c.lowest, b, ok = varint.Number(b)
	return b, ok && session|c.lowest != 0
}
