package check

import (
	"raftarium/kv"
	"raftarium/netsim/cluster/check/internal/progress"
	"raftarium/raft"
)

// These methods pass the observations of clients and of their operations to the service and to the monitor of
// progress. An operation is Invoked, Requested at least once, Performed by each server, and Returned.

// Invoked records that a client starts an operation.
func (j *Judge) Invoked(id kv.ClientID, op kv.Op) {
	c := j.service.client(id)
	if c == nil {
		return
	}
	o := c.freeOperation(j.service.window)
	if o.isAwaited() { // the window is full, so the new operation displaces this one
		j.progress.GaveUp(id)
	}
	j.service.invoke(id, c, o, &op)
	j.progress.Invoked(id)
}

// Requested records that a client sends a request.
func (j *Judge) Requested(id kv.ClientID, to raft.ID, r *kv.Request) {
	j.service.checkRequest(id, to, r)
}

// Performed records a server's report that it applied a command.
func (j *Judge) Performed(id raft.ID, p *kv.Performed) {
	if j.server(id) != nil && p != nil {
		j.service.checkPerformed(id, p)
	}
}

// Returned records that a client received the result of an operation.
func (j *Judge) Returned(id kv.ClientID, r *kv.Result) {
	c := j.service.client(id)
	if c == nil || r == nil {
		return
	}
	o := j.service.operationOfResult(c, r)
	if o == nil {
		j.findings.fail(Contract, raft.None, "%v reported a result with no operation outstanding", id)
		return
	}

	wait := progress.Operation{CallAt: o.callAt, WasAwaited: o.isAwaited()}
	if r.Expired {
		j.service.endExpired(id, o)
		j.progress.Expired(id, wait)
		return
	}
	j.service.checkResult(id, c, o, r)
	j.progress.Served(id, wait)
}

// Abandoned records that a client gives up the operation with a sequence number, and goes on with other
// operations. The operation may still take effect, because its request may be in flight or in a log.
// This ends once a committed command shows that the client no longer waits for it (dissertation 6.3).
func (j *Judge) Abandoned(id kv.ClientID, seq uint64) {
	c := j.service.client(id)
	if c == nil {
		return
	}
	o := j.service.operationOfResult(c, &kv.Result{Seq: seq})
	if o == nil {
		return
	}
	if o.isAwaited() {
		j.progress.GaveUp(id)
	}
	j.service.abandon(id, c, o)
}

// Stopped records that a client stops. Its outstanding operations stay pending.
func (j *Judge) Stopped(id kv.ClientID) {
	c := j.service.client(id)
	if c == nil {
		return
	}
	for k := range c.ops {
		if o := &c.ops[k]; o.isAwaited() {
			o.state = clientStopped
			j.progress.GaveUp(id)
		}
	}
}

// Store compares the store of a server with the model, if both have applied the same
// entries. Its cost is proportional to the size of the store.
func (j *Judge) Store(id raft.ID, st *kv.ServerStatus) {
	if s := j.server(id); s != nil && st != nil && s.up && s.applied == st.Applied {
		j.service.checkStore(id, st)
	}
}

// Restored checks the state of the service after it restored a snapshot. Its cost is
// proportional to the size of the store.
func (j *Judge) Restored(id raft.ID, st *kv.ServerStatus) {
	if s := j.server(id); s != nil && st != nil {
		j.service.checkRestored(id, s.applied, st)
	}
}

// ReadsWithoutLog records that Gets may have no log entry from now on. The server that
// answers them may have applied fewer or more entries than others.
func (j *Judge) ReadsWithoutLog() {
	j.service.model.readsWithoutLog = true
	j.service.model.versions.enable()
}

// ReusesSessions declares that a repeated registration gets the session of the first one, and opens no
// new session. See [kv.ServerStatus].ReusesSessions.
func (j *Judge) ReusesSessions() { j.service.sessions.reuses = true }

// AtLeastOnce declares that the service has no protection against duplicates: it executes every
// committed write. Its results are correct until the log has a write that a complete service would
// skip, such as a retry. From that entry on, the judge checks neither [ExactlyOnce] nor
// [Linearizability], and [Verdict.Judged] omits them.
func (j *Judge) AtLeastOnce() { j.service.model.atLeastOnce = true }

// Operations returns the number of invoked operations.
func (j *Judge) Operations() int { return j.service.operations }

// FirstEntry returns the index of the first applied entry with an operation, or 0. The operation may
// have had another sequence number there.
func (j *Judge) FirstEntry(id kv.ClientID, seq uint64) raft.Index {
	if !j.service.hasInvoked(id) {
		return 0
	}
	c := &j.service.clients[id-1]
	return raft.Index(c.firstIndexOf(c.seqs.numberOf(seq)))
}
