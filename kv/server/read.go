package server

import (
	"encoding/binary"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// Reads without a log entry (section 8; dissertation, 6.4). The server asks the consensus
// node for an index. Once the state includes that index, the server may answer, even if
// another server leads by then. Such a Get is not in the session table, because it can be
// repeated.

// pendingReads holds the read mode and the pending Gets without a log entry.
type pendingReads struct {
	mode kv.Reads
	list []reader // by increasing handle
}

// reader is a Get that waits for the node's answer, and then for its index.
type reader struct {
	handle raft.Handle
	client kv.ClientID
	seq    uint64
	key    string

	// The last two fields are valid only if the node has confirmed the read.
	confirmed bool
	lease     bool       // a lease justified the answer
	index     raft.Index // the server must apply it before it replies
}

// read requests an index for a Get from the node.
func (s *machine) read(req *kv.Request, out *kv.ServerEffects) {
	s.lastHandle++
	s.reads.list = append(s.reads.list, reader{
		handle: s.lastHandle, client: req.Client, seq: req.Seq, key: req.Op.Key,
	})
	out.Reads = append(out.Reads, raft.Read{
		Handle: s.lastHandle, Lease: s.reads.mode == kv.ReadsByLease,
	})
}

// setReads changes the read mode. After a change to ReadsByLog, Gets without an answer
// from the node are refused, because the node may never answer. Their clients retry, now
// by the log.
func (s *machine) setReads(by kv.Reads, out *kv.ServerEffects) {
	s.reads.mode = by
	if by != kv.ReadsByLog {
		return
	}
	s.reads.list = slices.DeleteFunc(s.reads.list, func(q reader) bool {
		if !q.confirmed {
			out.Reply(kv.Reply{Client: q.client, Seq: q.seq, Status: kv.NotLeader})
		}
		return !q.confirmed
	})
}

// admit compares a request with the pending Gets of its client. It returns false if the server should ignore
// the request. Otherwise it drops the Gets that the request replaces. If Get 5 of a client without a window is pending:
//
//	request 4   is an old copy, and is ignored
//	request 5   is a retry: it is ignored until the Get is confirmed, and replaces it after that
//	request 6   replaces the Get, for which the client no longer waits
//
// A confirmed Get starts again because its leader may be deposed, and its log may never reach the index.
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

// readAnswered handles the node's answer to a read. It returns false if no Get waits for
// it. All refusals lead to the same reply, because a read has no effect that could be in
// doubt.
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
