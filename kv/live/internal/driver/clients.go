//go:build !js

package driver

import (
	"raftarium/kv"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// clients tracks the requests that are waiting for the machines, and buffers responses until the end of the round.
type clients struct {
	signer  *signer
	address func(raft.ID) string // looks up a server's address for redirects

	pending   map[kv.ClientID]request // awaiting the service's reply; keys and values are stripped
	responses []response

	// Membership changes wait for a read instead. See memberHandler.
	unconfirmed map[raft.Handle]request // keyed by the read's handle
	answered    []answeredChange

	// Each pending Get borrows a ClientID from this pool. Every server has its own maxRequests IDs, so they never run
	// out.
	idleReaders []kv.ClientID
	readSeq     uint64 // incremented for each Get, so the service never mistakes one for a retry
}

// answeredChange is a membership request whose read the node has answered.
type answeredChange struct {
	request request
	read    raft.Answer
}

func newClients(id raft.ID, secret string, address func(raft.ID) string) *clients {
	readers := make([]kv.ClientID, maxRequests)
	for i := range readers { // in reverse, so the lowest ID is lent first
		readers[maxRequests-1-i] = firstReader + kv.ClientID(id)*maxRequests + kv.ClientID(i)
	}
	return &clients{
		signer: newSigner(secret), address: address, idleReaders: readers,
		pending: map[kv.ClientID]request{}, unconfirmed: map[raft.Handle]request{},
	}
}

func (c *clients) isFull() bool { return len(c.pending)+len(c.unconfirmed) >= maxRequests }

// respond queues a response, and returns it so that the caller can set more fields.
func (c *clients) respond(r *request, status kv.Status, reason string) *wire.Response {
	response := r.response(status, reason)
	c.responses = append(c.responses, response)
	return response.Response
}

func (c *clients) redirect(r *request, leader raft.ID) {
	c.respond(r, kv.NotLeader, c.address(leader)).Leader = leader
}

func (c *clients) sendResponses() {
	for _, r := range c.responses {
		r.send()
	}
	clear(c.responses)
	c.responses = c.responses[:0]
}

// lendReader allocates a ClientID and sequence number for a Get. takePending reclaims the ClientID.
func (c *clients) lendReader() (kv.ClientID, uint64) {
	reader := c.idleReaders[len(c.idleReaders)-1]
	c.idleReaders = c.idleReaders[:len(c.idleReaders)-1]
	c.readSeq++
	return reader, c.readSeq
}

// awaitReply makes r the client's pending request.
func (c *clients) awaitReply(r *request, client kv.ClientID, seq uint64) {
	waiting := *r
	waiting.Request = wire.Request{Tag: r.Tag, Seq: seq, Op: kv.Op{Kind: r.Kind}}
	if r.Kind.Writes() {
		waiting.Session = r.Session
	}
	c.pending[client] = waiting
}

// refusePending rejects a pending write on the service's behalf.
func (c *clients) refusePending(write *request, status kv.Status, reason string) {
	delete(c.pending, clientOf(write.Session.Index()))
	c.respond(write, status, reason)
}

// route turns the service's replies into responses. An export gets a clone of service.
func (c *clients) route(out *kv.ServerEffects, service kv.Server) {
	for _, reply := range out.Replies {
		r, ok := c.takePending(reply.Client, reply.Seq)
		switch {
		case !ok:
		case reply.Status == kv.NotLeader:
			c.redirect(&r, reply.Leader)
		case reply.Status == kv.Busy:
			c.respond(&r, kv.Busy, overloaded)
		case reply.Status == kv.Expired:
			c.respond(&r, kv.Expired, "the session has ended")
		case reply.Status == kv.OK && r.export != nil:
			r.export.passClone(service)
			c.respond(&r, kv.OK, "")
		case reply.Status == kv.OK && r.Kind == kv.Register:
			token := c.signer.sign(reply.Index)
			c.respond(&r, kv.OK, string(token[:]))
		default:
			response := c.respond(&r, reply.Status, "")
			response.Value = reply.Value
			response.Duplicate = reply.Duplicate
			response.Swapped = reply.Swapped
		}
	}
	// The service doesn't reply to a request that went stale while in the log. A retry gets the result from the session
	// table.
	for i := range out.Performed {
		if p := &out.Performed[i]; p.Duplicate {
			if r, ok := c.takePending(p.Client, p.Seq); ok {
				c.respond(&r, kv.Lost, "")
			}
		}
	}
}

// takePending removes and returns the client's pending request if its sequence number is seq.
func (c *clients) takePending(client kv.ClientID, seq uint64) (request, bool) {
	r, ok := c.pending[client]
	if !ok || r.Seq != seq {
		return r, false
	}
	delete(c.pending, client)
	if client >= firstReader {
		c.idleReaders = append(c.idleReaders, client)
	}
	return r, true
}

// noteAnswer moves the membership request waiting for this answer, if any, to c.answered.
func (c *clients) noteAnswer(answer raft.Answer) {
	if r, waits := c.unconfirmed[answer.Handle]; waits {
		delete(c.unconfirmed, answer.Handle)
		c.answered = append(c.answered, answeredChange{r, answer})
	}
}
