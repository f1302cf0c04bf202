package check

import (
	"raftarium/kv"
	"raftarium/raft"
)

// Servers recognise retries by their sequence numbers (section 8). Each request must therefore carry an operation that
// the client was asked to perform, under a sequence number that no other operation uses.
//
// Example: C1 is asked to perform operation A, and sends these requests.
//
//	A with number 4   the first request; 4 now identifies A
//	A with number 4   a retry
//	A with number 5   5 identifies A too; a violation only if a server executes both
//	B with number 5   violation: 5 identifies A
//	B with number 6   violation: nobody invoked B

// Not detected: a client that sends no request at all. That is a stall, which package progress reports.

// requestCheck checks the requests of all clients. It records their sequence numbers in client.seqs.
type requestCheck struct {
	scratch []byte // reusable buffer for encoding commands
}

// check checks a request that client c sends to a server.
func (rc *requestCheck) check(f *findings, c *client, to raft.ID, r *kv.Request) {
	switch {
	case r.Client != c.id:
		f.fail(Contract, raft.None, "%v sent a request with %v's client ID", c.id, r.Client)
	case c.operations == 0:
		f.fail(Contract, raft.None, "%v sent a request to %v before it was given any operation", c.id, to)
	case isFirstRequest(c, r): // fast path for checkNewSeq
		c.seqs.addHighest(r.Seq, c.ops[0].number)
		rc.record(&c.ops[0], r)
	case r.Op.Kind == kv.Register:
		// Clients register on their own initiative, and it doesn't affect the store.
	default:
		if number := c.seqs.numberOf(r.Seq); number != 0 {
			rc.checkKnownSeq(f, c, number, r)
		} else {
			rc.checkNewSeq(f, c, r)
		}
	}
}

// isFirstRequest detects the common case: the first request for the client's only operation, using a new highest
// sequence number.
func isFirstRequest(c *client, r *kv.Request) bool {
	if len(c.ops) != 1 {
		return false
	}
	o := &c.ops[0]
	return o.isOpen() && !o.requested && c.seqs.allBelow(r.Seq) && o.op == r.Op
}

// checkNewSeq checks a request with a sequence number that the client has not used before.
func (rc *requestCheck) checkNewSeq(f *findings, c *client, r *kv.Request) {
	switch o := c.matchingOperation(&r.Op); {
	case o != nil:
		c.seqs.insert(r.Seq, o.number)
		rc.record(o, r)
	case c.hasOutstanding():
		failWrongOperation(f, r, c.last())
	default:
		f.fail(Contract, raft.None, "%v sent a new request, sequence number %d, with no operation outstanding", c.id, r.Seq)
	}
}

// checkKnownSeq checks a request whose sequence number already belongs to the given operation.
func (rc *requestCheck) checkKnownSeq(f *findings, c *client, number uint32, r *kv.Request) {
	o := c.operationByNumber(number)
	if o == nil {
		// That operation has finished. A late retry is harmless, but a new operation would be mistaken for a duplicate.
		if newer := c.matchingOperation(&r.Op); newer != nil {
			f.fail(ExactlyOnce, raft.None, "%v reused an earlier operation's sequence number, %d, for %s",
				c.id, r.Seq, opText(newer.op))
		}
		return
	}

	sameOperation := o.op == r.Op
	isLatestSeq := o.seq == r.Seq
	switch {
	case sameOperation && isLatestSeq:
		// There is nothing to record for a plain retry.
	case sameOperation:
		rc.record(o, r)
	case isLatestSeq:
		f.fail(ExactlyOnce, raft.None, "%v sent %q with sequence number %d, but it had already used that number for %q", c.id, r.Op, r.Seq, o.op)
	default:
		failWrongOperation(f, r, o)
	}
}

func failWrongOperation(f *findings, r *kv.Request, asked *operation) {
	f.fail(ExactlyOnce, raft.None, "%v sent %q, but it was asked to send %q", r.Client, r.Op, asked.op)
}

// record stores r as o's latest request.
func (rc *requestCheck) record(o *operation, r *kv.Request) {
	rc.scratch = r.Command.AppendTo(rc.scratch[:0])
	o.recordRequest(r, hashBytes(rc.scratch))
}
