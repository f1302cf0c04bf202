package cluster

import (
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// LostReply describes a result that an action dropped, and the fate of the client's retry.
type LostReply struct {
	Event netsim.EventID // of the loss; 0 if no reply was dropped
	From  raft.ID        // the server that sent the reply
	// Client, Seq and Op are the operation that the reply would have completed.
	Client kv.ClientID
	Seq    uint64
	Op     kv.Op
	Index  raft.Index // of the operation's entry, according to the reply

	// Recognized is the first later event in which a session table recognized a retry as a duplicate, or 0.
	Recognized netsim.EventID
	By         raft.ID    // the server of that table
	Skipped    raft.Index // the log entry of that retry, or 0 if it got none
	// Repeated is the first later event in which the write took effect again, or 0.
	Repeated netsim.EventID
	// Waits means that the operation is still outstanding.
	Waits bool
}

// concerns reports whether the lost reply answered the given request.
func (l *LostReply) concerns(c kv.ClientID, seq uint64) bool { return l.Client == c && l.Seq == seq }

// requestID names a client's request and its retries.
type requestID struct {
	client kv.ClientID
	seq    uint64
}

// retries records how the service handles a repeated request. Suppose that entry 5 has a write of C1, an action drops
// the reply, and C1 retries. Then one of these happens to the lost reply:
//
//	a server answers from its session table     Recognized is set, and Skipped is 0
//	the retry gets entry 6, which is skipped    Recognized is set, and Skipped is 6
//	the retry gets entry 6, which is executed   Repeated is set
type retries struct {
	lost          LostReply                 // the last one that an action has dropped
	lastDuplicate [script.MaxClients]uint64 // sequence number of the last suppressed duplicate, by ID-1
}

// follow starts to follow the retry of an operation whose reply an action has dropped.
func (rs *retries) follow(event netsim.EventID, from raft.ID, r *kv.Reply, call *operation) {
	willRetry := call.via == raft.None // an operation for a named server, as in "put c1 x A via s2", has only one try
	if willRetry {
		rs.lost = LostReply{Event: event, From: from, Client: r.Client, Seq: r.Seq, Op: call.op, Index: r.Index}
	}
}

// recordDuplicate records a duplicate of either kind. skipped is its log entry, or 0.
func (rs *retries) recordDuplicate(sys *system, s *server, id requestID, skipped raft.Index) {
	if !sys.clients.has(id.client) {
		return
	}
	rs.lastDuplicate[id.client-1] = id.seq

	// The lost reply keeps the first event that recognizes its retry.
	if l := &rs.lost; l.concerns(id.client, id.seq) && l.Recognized == 0 {
		l.Recognized = sys.event
		l.By = s.id
		l.Skipped = skipped
	}
}

// recordExecution records the first event that executes the write of the lost reply in a further entry.
func (rs *retries) recordExecution(event netsim.EventID, p *kv.Performed) {
	l := &rs.lost
	writes := p.Kind != kv.Get && !p.Expired
	isRetry := l.concerns(p.Client, p.Seq) && p.Index != l.Index
	if writes && isRetry && l.Repeated == 0 {
		l.Repeated = event
	}
}
