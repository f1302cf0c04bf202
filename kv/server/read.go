package server

import (
	"encoding/binary"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// Reads that bypass the log (section 8; dissertation, 6.4). The server asks the consensus
// node for a read index. Once it has applied that index it may reply, even if it's no
// longer the leader. These Gets aren't recorded in the session table, because repeating
// them is harmless.

// pendingReads holds the read mode and the pending Gets that bypass the log.
type pendingReads struct {
	mode kv.Reads
	list []reader // sorted by handle
}

// reader is a Get waiting for its read index, and then for that index to be applied.
type reader struct {
	handle raft.Handle
	client kv.ClientID
	seq    uint64
	key    string

	// lease and index are valid only once the node has confirmed the read.
	confirmed bool
	lease     bool       // the node relied on a lease
	index     raft.Index // must be applied before replying
}

// read asks the node for a Get's read index.
func (s *machine) read(req *kv.Request, out *kv.ServerEffects) {
	s.lastHandle++
	s.reads.list = append(s.reads.list, reader{
		handle: s.lastHandle, client: req.Client, seq: req.Seq, key: req.Op.Key,
	})
	out.Reads = append(out.Reads, raft.Read{
		Handle: s.lastHandle, Lease: s.reads.mode == kv.ReadsByLease,
	})
}

// setReads changes the read mode. Switching to ReadsByLog refuses all unconfirmed Gets,
// because the node may never answer them. Their retries then go through the log.
func (s *machine) setReads(mode kv.Reads, out *kv.ServerEffects) {
	s.reads.mode = mode
	if mode != kv.ReadsByLog {
		return
	}
	s.reads.list = slices.DeleteFunc(s.reads.list, func(q reader) bool {
		if !q.confirmed {
			out.Reply(kv.Reply{Client: q.client, Seq: q.seq, Status: kv.NotLeader})
		}
		return !q.confirmed
	})
}

// admit checks req against its client's pending Gets. It returns false if req should be
// ignored, and otherwise drops the Gets that req supersedes. Suppose Get 5 is pending for a
// client without a window:
//
//	request 4   is a stale copy, and is ignored
//	request 5   is a retry: ignored until the Get is confirmed, then replaces it
//	request 6   replaces the Get, which the client is no longer waiting for
//
// A confirmed Get starts over because this server may have been deposed, and its log may
// never reach the read index.
func (r *pendingReads) admit(req *kv.Request) bool {
	if slices.ContainsFunc(r.list, func(q reader) bool { return q.makesRedundant(req) }) {
		return false
	}
	r.list = slices.DeleteFunc(r.list, func(q reader) bool { return q.isReplacedBy(req) })
	return true
}

func (q *reader) makesRedundant(req *kv.Request) bool {
	inProgress := q.seq == req.Seq && !q.confirmed
	oldCopy := req.Seq < q.seq && req.Lowest == 0 // a client with a window may still wait for an earlier operation
	return q.client == req.Client && (inProgress || oldCopy)
}

func (q *reader) isReplacedBy(req *kv.Request) bool {
	return q.client == req.Client && (q.seq == req.Seq || q.seq < lowestAwaited(req.Lowest, req.Seq))
}

// readAnswered returns false unless a is the answer to a pending Get. Every refusal becomes
// NotLeader rather than Lost, because a read has no effect to be unsure about.
func (s *machine) readAnswered(a *raft.Answer, out *kv.ServerEffects) bool {
	r := &s.reads
	i := slices.IndexFunc(r.list, func(q reader) bool { return q.handle == a.Handle })
	if i < 0 {
		return false
	}
	q := &r.list[i]
	switch {
	case a.Outcome != raft.Done:
		out.Reply(kv.Reply{Client: q.client, Seq: q.seq, Status: kv.NotLeader, Leader: a.Leader})
		r.list = slices.Delete(r.list, i, i+1)
	case a.Index <= s.applied || !s.rules.On(waitForReadIndex):
		q.lease = a.Lease
		s.serveRead(q, out)
		r.list = slices.Delete(r.list, i, i+1)
	default:
		q.confirmed = true
		q.lease = a.Lease
		q.index = a.Index
	}
	return true
}

// serveReads answers the Gets whose index has been applied.
func (s *machine) serveReads(out *kv.ServerEffects) {
	s.reads.list = slices.DeleteFunc(s.reads.list, func(q reader) bool {
		if !q.confirmed || q.index > s.applied {
			return false
		}
		s.serveRead(&q, out)
		return true
	})
}

func (s *machine) serveRead(q *reader, out *kv.ServerEffects) {
	by := kv.ReadsByIndex
	if q.lease {
		by = kv.ReadsByLease
	}
	out.Reply(kv.Reply{Client: q.client, Seq: q.seq, Value: s.store.Get([]byte(q.key)), Index: s.applied, By: by})
}

// appendState appends nothing if the mode is ReadsByLog and no Get waits.
func (r *pendingReads) appendState(b []byte) []byte {
	if r.mode == kv.ReadsByLog && len(r.list) == 0 {
		return b
	}
	b = append(b, 0, byte(r.mode)) // 0 distinguishes this part from the log limit, which can precede it
	b = binary.AppendUvarint(b, uint64(len(r.list)))
	for i := range r.list {
		q := &r.list[i]
		b = binary.AppendUvarint(b, uint64(q.handle))
		b = binary.AppendUvarint(b, uint64(q.client))
		b = binary.AppendUvarint(b, q.seq)
		b = binary.AppendUvarint(b, uint64(len(q.key)))
		b = append(b, q.key...)
		var flags byte
		if q.confirmed {
			flags = 1
		}
		if q.lease {
			flags |= 2
		}
		b = append(b, flags)
		b = binary.AppendUvarint(b, uint64(q.index))
	}
	return b
}
