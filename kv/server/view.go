package server

import (
	"raftarium/kv"
	"raftarium/kv/internal/varint"
	"raftarium/raft"
)

// view is a decoded command. Its key and value share the memory of the log entry, which
// is immutable.
type view struct {
	client     kv.ClientID
	seq        uint64
	kind       kv.Kind
	session    raft.Index
	lowest     uint64
	key, value []byte
	old        []byte // of a CompareAndSwap; otherwise undefined
}

// read decodes b into v. It accepts the same input as kv.DecodeCommand, but does not
// allocate. If it returns false, the content of v is undefined.
func (v *view) read(b []byte) bool { return v.readPlain(b) || v.readAny(b) }

// readPlain decodes the most common commands: a client below 128, a sequence number of at
// most two bytes, and a short key and value. Each server decodes each command, so this
// saves time. It may change v and return false.
func (v *view) readPlain(b []byte) bool {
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
	v.client, v.seq, v.kind, v.session, v.lowest = kv.ClientID(b[0]), seq, kind, 0, 0
	v.key, v.value = b[key:value-1:value-1], b[value:len(b):len(b)]
	return true
}

// readAny decodes all commands.
func (v *view) readAny(b []byte) bool {
	client, b, ok := varint.Number(b)
	if !ok || client > 1<<32-1 {
		return false
	}
	v.client = kv.ClientID(client)
	if v.seq, b, ok = varint.Number(b); !ok || len(b) == 0 {
		return false
	}
	v.session, v.lowest = 0, 0
	v.kind, b = kv.Kind(b[0]), b[1:]
	if v.kind < kv.Get || v.kind > kv.CompareAndSwap {
		if b, ok = v.readSession(b); !ok {
			return false
		}
	}
	if v.key, b, ok = varint.Bytes(b); !ok {
		return false
	}
	if v.value, b, ok = varint.Bytes(b); ok && v.kind == kv.CompareAndSwap {
		v.old, b, ok = varint.Bytes(b)
	}
	return ok && len(b) == 0
}

// readSession reads the session and the lowest outstanding number, which follow the kind
// of some commands.
func (v *view) readSession(b []byte) (rest []byte, ok bool) {
	v.kind -= kv.InSession // turns an invalid kind into another invalid one
	if v.kind < kv.Get || v.kind > kv.CompareAndSwap {
		return b, false
	}
	session, b, ok := varint.Number(b)
	if !ok {
		return b, false
	}
	v.session = raft.Index(session)
	v.lowest, b, ok = varint.Number(b)
	return b, ok && session|v.lowest != 0
}
