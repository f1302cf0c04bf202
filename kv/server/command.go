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
	old        []byte // of a CompareAndSwap
}

// decodeCommand accepts the same input as kv.DecodeCommand, but copies nothing. If ok is
// false, c is undefined.
func decodeCommand(b []byte) (c decodedCommand, ok bool) {
	client, b, ok := varint.Number(b)
	if !ok || client > 1<<32-1 {
		return c, false
	}
	c.client = kv.ClientID(client)
	c.seq, b, ok = varint.Number(b)
	if !ok || len(b) == 0 {
		return c, false
	}

	c.kind = kv.Kind(b[0] &^ kv.InSession)
	inSession := b[0]&kv.InSession != 0
	b = b[1:]
	if c.kind < kv.Get || c.kind > kv.CompareAndSwap {
		return c, false
	}
	if inSession {
		c.session, c.lowest, b, ok = decodeSession(b)
	}

	if ok {
		c.key, b, ok = varint.Bytes(b)
	}
	if ok {
		c.value, b, ok = varint.Bytes(b)
	}
	if ok && c.kind == kv.CompareAndSwap {
		c.old, b, ok = varint.Bytes(b)
	}
	return c, ok && len(b) == 0
}

// decodeSession reads the session and the lowest outstanding number. A command omits them
// if both are 0.
func decodeSession(b []byte) (session raft.Index, lowest uint64, rest []byte, ok bool) {
	id, b, ok := varint.Number(b)
	if !ok {
		return 0, 0, b, false
	}
	lowest, rest, ok = varint.Number(b)
	return raft.Index(id), lowest, rest, ok && (id != 0 || lowest != 0)
}
