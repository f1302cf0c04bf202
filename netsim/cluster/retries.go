package cluster

import (
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// LostReply describes a reply that an action dropped, and what became of the client's retry.
type LostReply struct {
	Event netsim.EventID // when the reply was lost; 0 if none was
	// Client, Seq and Op are the operation that the reply would have completed.
	Client kv.ClientID
	Seq    uint64
	Op     kv.Op
	Index  raft.Index // the operation's log index, according to the reply

	// Recognized is the first later event in which a session table recognized a retry as a duplicate, or 0.
	Recognized netsim.EventID
	By         raft.ID    // the server that recognised the retry
	Skipped    raft.Index // the log entry of that retry, or 0 if it got none
	// Repeated is the first later event in which the write took effect again, or 0.
	Repeated netsim.EventID
	// Waits means that the operation is still outstanding.
	Waits bool
}

// concerns reports whether the lost reply was for the given request.
func (l *LostReply) concerns(c kv.ClientID, seq uint64) bool { return l.Client == c && l.Seq == seq }

// requestID identifies a client's request and its retries.
type requestID struct {
	client kv.ClientID
	seq    uint64
}

// retries records how the service handles repeated requests. Suppose entry 5 holds a write by C1, an action drops the
// reply, and C1 retries. The LostReply then records one of three outcomes:
//
//	a server replies from its session table     Recognized is set, and Skipped is 0
//	the retry gets entry 6, which is skipped    Recognized is set, and Skipped is 6
//	the retry gets entry 6, which is executed   Repeated is set
type retries struct {
	lost          LostReply                 // the last reply that an action dropped
	lastDuplicate [script.MaxClients]uint64 // sequence number of the last suppressed duplicate, by ID-1
}

// track starts tracking the retry of an operation whose reply an action dropped.
func (rs *retries) track(event netsim.EventID, r *kv.Reply, call *operation) {
	willRetry := call.via == raft.None // a "via" operation gets only one attempt
	if willRetry {
		rs.lost = LostReply{Event: event, Client: r.Client, Seq: r.Seq, Op: call.op, Index: r.Index}
	}
}

// recordDuplicate records that a session table caught a duplicate. skipped is the duplicate's log index, or 0 if it
// never reached the log.
func (rs *retries) recordDuplicate(sys *system, s *server, id requestID, skipped raft.Index) {
	if !sys.clients.has(id.client) {
		return
	}
	rs.lastDuplicate[id.client-1] = id.seq

	// Keep only the first event that recognises the retry.
	if l := &rs.lost; l.concerns(id.client, id.seq) && l.Recognized == 0 {
		l.Recognized = sys.event
		l.By = s.id
		l.Skipped = skipped
	}
}

// recordExecution records the first event in which the lost reply's write is executed again, from another entry.
func (rs *retries) recordExecution(event netsim.EventID, p *kv.Performed) {
	l := &rs.lost
	writes := p.Kind != kv.Get && !p.Expired
	isRetry := l.concerns(p.Client, p.Seq) && p.Index != l.Index
	if writes && isRetry && l.Repeated == 0 {
		l.Repeated = event
	}
}
