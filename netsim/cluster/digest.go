package cluster

import (
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// A message's digest is a 64-bit hash of its contents. The most frequent types are hashed field by field, because
// encoding them took a tenth of the run time in WebAssembly. Other types are encoded first. Small fields are packed
// into one word to save hash rounds.
//
// A message's latency and loss depend on its digest, so any change here changes all saved runs.

// The initial hash value for each type.
const (
	initialAppend uint64 = iota + 1
	initialAppendReply
	initialRequest
	initialReply
)

// digester computes the digests and sizes of messages without allocating. Its zero value is ready for use.
type digester struct {
	buf              []byte
	lastAppend       *raft.AppendEntries // cache for ofMessageCached
	lastAppendDigest uint64
}

// encode returns m's encoding, which is valid until the next call to any of d's methods.
func (d *digester) encode(m raft.Message) []byte {
	d.buf = m.AppendTo(d.buf[:0])
	return d.buf
}

// of returns the digest of a payload.
func (d *digester) of(payload any) uint64 {
	switch m := payload.(type) {
	case *kv.Request:
		return digestRequest(m)
	case *kv.Reply:
		return digestReply(m)
	case raft.Message:
		return d.ofMessage(m)
	}
	return 0
}

func (d *digester) ofMessage(m raft.Message) uint64 {
	switch m := m.(type) {
	case *raft.AppendEntries:
		return digestAppend(m)
	case *raft.AppendEntriesReply:
		h := netsim.Fold(initialAppendReply, uint64(m.Term)<<1|bit(m.Success))
		h = netsim.Fold(netsim.Fold(h, uint64(m.Index)), m.Round)
		return netsim.Fold(netsim.Fold(h, uint64(m.ConflictTerm)), uint64(m.ConflictIndex))
	}
	return netsim.Digest(d.encode(m))
}

// ofMessageCached is like ofMessage, but caches the last AppendEntries, which often goes to several servers. Messages
// are immutable, so equal pointers mean equal contents.
func (d *digester) ofMessageCached(m raft.Message) uint64 {
	a, ok := m.(*raft.AppendEntries)
	if !ok {
		return d.ofMessage(m)
	}
	if a != d.lastAppend {
		d.lastAppend = a
		d.lastAppendDigest = digestAppend(a)
	}
	return d.lastAppendDigest
}

func digestAppend(m *raft.AppendEntries) uint64 {
	h := netsim.Fold(netsim.Fold(initialAppend, uint64(m.Term)), uint64(m.PrevIndex))
	h = netsim.Fold(netsim.Fold(h, uint64(m.PrevTerm)), uint64(m.Commit))
	h = netsim.Fold(netsim.Fold(h, m.Round), uint64(len(m.Entries)))
	for i := range m.Entries {
		e := &m.Entries[i]
		h = netsim.Fold(netsim.Fold(h, uint64(e.Term)<<2^uint64(e.Kind)), uint64(e.Index))
		h = netsim.Fold(h, netsim.Digest(e.Data))
	}
	return h
}

func digestRequest(m *kv.Request) uint64 {
	h := netsim.Fold(netsim.Fold(initialRequest, uint64(m.Client)), m.Seq)
	h = netsim.Fold(netsim.Fold(h, uint64(m.Session)), m.Lowest)
	h = netsim.Fold(h, uint64(m.Try)<<8|uint64(m.Op.Kind))
	if m.Op.Old != "" { // set only for CompareAndSwap
		h = foldString(h, m.Op.Old)
	}
	return foldString(foldString(h, m.Op.Key), m.Op.Value)
}

func digestReply(m *kv.Reply) uint64 {
	h := netsim.Fold(netsim.Fold(initialReply, uint64(m.Client)), m.Seq)
	h = netsim.Fold(h, uint64(m.Leader)<<24|uint64(m.Status)<<16|uint64(m.By)<<8|bit(m.Swapped)<<1|bit(m.Duplicate))
	return netsim.Fold(netsim.Fold(h, uint64(m.Index)), netsim.Digest(m.Value))
}

// foldEvent mixes an event into the run's digest. Small fields share a word with a large one, to save hash rounds.
func foldEvent(h uint64, at netsim.Time, kind netsim.Kind, node, peer netsim.NodeID, content uint64) uint64 {
	h = netsim.Fold(h, uint64(at)^uint64(kind)<<56)
	return netsim.Fold(h, content^uint64(node)<<48^uint64(peer)<<40)
}

// foldViolation mixes a violation into the run's digest. It omits the text, so that rewording doesn't change digests.
func foldViolation(h uint64, v *check.Violation) uint64 {
	h = netsim.Fold(h, uint64(v.At))
	h = netsim.Fold(h, uint64(v.Event)<<8^uint64(v.Server))
	return foldString(h, string(v.Property))
}

// foldString mixes s and its length into h.
func foldString(h uint64, s string) uint64 {
	word := uint64(len(s))
	for i := range len(s) {
		if i&7 == 7 { // the word is full
			h = netsim.Fold(h, word)
			word = 0
		}
		word = word<<8 | uint64(s[i])
	}
	return netsim.Fold(h, word)
}

func bit(v bool) uint64 {
	if v {
		return 1
	}
	return 0
}
