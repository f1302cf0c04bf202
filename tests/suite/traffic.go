package suite

import (
	"raftarium/netsim"
	"raftarium/raft"
)

// traffic counts the messages between servers, as they arrive or are lost.
type traffic struct {
	requests int // all messages except replies
	bytes    int // in the canonical encoding
	refusals int // refused AppendEntries
	chunks   int // InstallSnapshot messages
	buf      []byte
}

func (tr *traffic) observe(rec *netsim.Record) {
	m, ok := rec.Payload.(raft.Message)
	if !ok || (rec.Kind != netsim.Delivery && rec.Kind != netsim.Lost) {
		return
	}
	tr.buf = m.AppendTo(tr.buf[:0])
	tr.bytes += len(tr.buf)
	switch m := m.(type) {
	case *raft.AppendEntriesReply:
		if !m.Success {
			tr.refusals++
		}
	case *raft.RequestVoteReply, *raft.PreVoteReply, *raft.InstallSnapshotReply:
	case *raft.InstallSnapshot:
		tr.requests++
		tr.chunks++
	default:
		tr.requests++
	}
}
