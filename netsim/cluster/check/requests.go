package check

import (
	"raftarium/kv"
	"raftarium/raft"
)

// Servers recognise a retry by its sequence number (section 8). So each request of a client must contain an operation
// that the client was asked to perform, under a sequence number that stands for no other operation.
//
// Example: C1 is asked for the operation A, and sends these requests.
//
//	A with number 4   the first request; 4 now stands for A
//	A with number 4   a retry
//	A with number 5   5 stands for A too; this becomes a violation if a server executes both
//	B with number 5   violation: 5 stands for A
//	B with number 6   violation: C1 was not asked for B

// checkRequest implements [Judge.Requested].
func (svc *service) checkRequest(id kv.ClientID, to raft.ID, r *kv.Request) {
	c := svc.client(id)
	if c == nil || r == nil {
		return
	}
	switch {
	case r.Client != id:
		svc.findings.fail(Contract, raft.None, "%v sent a request in the name of %v", id, r.Client)
	case c.operations == 0:
		svc.findings.fail(Contract, raft.None, "%v sent a request to %v before it was asked for anything", id, to)
	case svc.isFirstRequest(c, r): // a shortcut for checkNewSeq
		c.seqs.addHighest(r.Seq, c.ops[0].number)
		svc.recordRequest(&c.ops[0], r)
	case r.Op.Kind == kv.Register:
		// The client makes this operation by itself, and it changes no value.
	default:
		if number := c.seqs.numberOf(r.Seq); number != 0 {
			svc.checkKnownSeq(c, number, r)
		} else {
			svc.checkNewSeq(c, r)
		}
	}
}

// isFirstRequest reports whether a request is the first one of the client's only operation, with its highest
// sequence number so far. This is the most common case.
func (svc *service) isFirstRequest(c *client, r *kv.Request) bool {
	if len(c.ops) != 1 {
		return false
	}
	o := &c.ops[0]
	return o.isOpen() && !o.requested && c.seqs.allBelow(r.Seq) && svc.equalsOp(o, &r.Op)
}

// checkNewSeq checks a request with a sequence number that the client has not used before.
func (svc *service) checkNewSeq(c *client, r *kv.Request) {
	switch o := svc.matchingOperation(c, &r.Op); {
	case o != nil:
		c.seqs.insert(r.Seq, o.number)
		svc.recordRequest(o, r)
	case c.hasOutstanding():
		svc.failWrongOperation(r, c.last())
	default:
		svc.findings.fail(Contract, raft.None, "%v sent a new request, sequence number %d, with no operation outstanding", c.id, r.Seq)
	}
}

// checkKnownSeq checks a request whose sequence number stands for the operation with the given number.
func (svc *service) checkKnownSeq(c *client, number uint32, r *kv.Request) {
	o := c.operationByNumber(number)
	if o == nil {
		// That operation is over. A late retry of it does no harm, but a new operation would count as its duplicate.
		if newer := svc.matchingOperation(c, &r.Op); newer != nil {
			svc.findings.fail(ExactlyOnce, raft.None, "%v uses sequence number %d of an earlier operation again for %s",
				c.id, r.Seq, opText(svc.opOf(newer)))
		}
		return
	}

	sameOperation := svc.equalsOp(o, &r.Op)
	isLatestSeq := o.seq == r.Seq
	switch {
	case sameOperation && isLatestSeq:
		// A plain retry needs no record.
	case sameOperation:
		svc.recordRequest(o, r)
	case isLatestSeq:
		svc.findings.fail(ExactlyOnce, raft.None, "%v sent %q under sequence number %d, which stands for %q", c.id, r.Op, r.Seq, svc.opOf(o))
	default:
		svc.failWrongOperation(r, o)
	}
}

func (svc *service) failWrongOperation(r *kv.Request, asked *operation) {
	svc.findings.fail(ExactlyOnce, raft.None, "%v sent %q, but it was asked for %q", r.Client, r.Op, svc.opOf(asked))
}

// matchingOperation returns the outstanding operation that equals op, or nil. Of several, it returns the one whose
// request is due first.
func (svc *service) matchingOperation(c *client, op *kv.Op) (found *operation) {
	for k := range c.ops {
		o := &c.ops[k]
		matches := o.isOpen() && svc.equalsOp(o, op)
		if matches && (found == nil || o.isDueBefore(found)) {
			found = o
		}
	}
	return found
}

// isDueBefore puts the operations without a request first, and otherwise the older one.
func (o *operation) isDueBefore(other *operation) bool {
	if o.requested != other.requested {
		return !o.requested
	}
	return o.number < other.number
}

// recordRequest records the latest request of an operation.
func (svc *service) recordRequest(o *operation, r *kv.Request) {
	svc.scratch = r.Command.AppendTo(svc.scratch[:0])
	o.requested = true
	o.seq = r.Seq
	o.session = r.Session
	o.command = hashBytes(svc.scratch)
}
