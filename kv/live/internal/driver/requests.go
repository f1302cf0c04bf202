//go:build !js

package driver

import (
	"strconv"

	"raftarium/kv"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// requestHandler decides how to serve each client request. Most requests take this path:
//
//	handle                  checks it, and chooses its ClientID
//	machines.forward        makes it pending, and steps the service
//	clients.route           finds it again when the service replies, usually in a later round
//	clients.sendResponses   sends the response at the end of that round
type requestHandler struct {
	machines    *machines
	clients     *clients
	keepsRecord bool // Config.Record

	writes  writeHandler
	members memberHandler
}

// handle serves a request from the queue. The refusals come first.
func (h *requestHandler) handle(r *request) {
	write := r.Kind.Writes()
	needsSession := write || r.Kind == kv.Expire
	switch {
	case h.clients.isFull():
		h.clients.respond(r, kv.Busy, overloaded)
	case needsSession && !h.clients.signer.isAuthentic(&r.Session):
		h.clients.respond(r, wire.Invalid, "this cluster did not issue the session token")
	case write && r.Seq == 0:
		h.clients.respond(r, wire.Invalid, "sequence numbers begin at 1")

	// Any server handles these. Even a follower's service can answer the retry of a write.
	case r.Kind == kv.Get:
		h.get(r)
	case write && r.Condition != "":
		h.writes.conditionalUpdate(r)
	case write:
		h.writes.update(r)

	// Only a leader handles the rest.
	case !h.machines.leads():
		h.clients.redirect(r, h.machines.status().Leader)
	case r.Kind == kv.Register:
		h.register(r)
	case r.Kind == kv.Expire:
		h.expire(r)
	case r.Kind == wire.AddMember || r.Kind == wire.RemoveMember:
		h.machines.readForMemberChange(r) // h.members continues in endRound
	default:
		h.clients.respond(r, wire.Invalid, strconv.Itoa(int(r.Kind))+wire.UnknownKind)
	}
}

// endRound runs in every round, even one without requests, because a read's answer may have arrived.
func (h *requestHandler) endRound() {
	h.members.respondToAnswered()
	h.machines.submit()
	h.writes.resetBudget()
}

// expire proposes the end of a session. The client does not wait for the commit: a session that stays does no harm.
func (h *requestHandler) expire(r *request) {
	session := r.Session.Index()
	end := kv.Command{Client: clientOf(session), Session: session, Op: kv.Op{Kind: kv.Expire}}
	if h.machines.propose(end.AppendTo(nil)) == raft.Accepted {
		h.clients.respond(r, kv.OK, "")
	} else {
		h.clients.respond(r, kv.Busy, overloaded)
	}
}

func (h *requestHandler) get(r *request) {
	// In place of a token, the tries of a Get share a name. A replay needs it, and the service ignores a Get's Value.
	op := kv.Op{Kind: kv.Get, Key: r.Key}
	if name := r.Session; h.keepsRecord && name != (wire.Session{}) {
		op.Value = string(name[:])
	}

	reader, seq := h.clients.lendReader()
	h.machines.forward(r, kv.Command{Client: reader, Seq: seq, Op: op})
}

// register proposes a registration. Its ClientID follows from the index of its entry, so no other proposal may
// wait before it: if the log then ends at index 40, the registration gets index 41, or the node refuses it.
func (h *requestHandler) register(r *request) {
	index := h.machines.submitForNextIndex()
	if _, taken := h.clients.pending[clientOf(index)]; taken {
		h.clients.respond(r, kv.Busy, overloaded)
		return
	}

	nonce := strconv.FormatUint(uint64(index), 10) // because ClientIDs repeat after 2^31 entries
	h.machines.forward(r, kv.Command{Client: clientOf(index), Seq: 1, Op: kv.Op{Kind: kv.Register, Value: nonce}})
	h.machines.submit() // the registration alone
}
