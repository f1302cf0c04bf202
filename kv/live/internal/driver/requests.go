//go:build !js

package driver

import (
	"strconv"

	"raftarium/kv"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// requestHandler dispatches client requests. Most take this path:
//
//	handle                  validates it and picks its ClientID
//	machines.forward        marks it as pending and steps the service
//	clients.route           matches it to the service's reply, usually in a later round
//	clients.sendResponses   sends the response at the end of that round
type requestHandler struct {
	machines  *machines
	clients   *clients
	recording bool // copied from Config.Record

	writes  writeHandler
	members memberHandler
}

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

	// Any server can handle these. Even a follower's service can reply to a retried write.
	case r.Kind == kv.Get:
		h.get(r)
	case write && r.Condition != "":
		h.writes.conditionalUpdate(r)
	case write:
		h.writes.update(r)

	// Only a leader handles the rest.
	case !h.machines.isLeader():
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

// expire proposes ending a session. It responds without waiting for the commit, because a leftover session is harmless.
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
	// A Get's Session is a name shared by its attempts. Replay needs that name, so record it in Value, which the
	// service ignores.
	op := kv.Op{Kind: kv.Get, Key: r.Key}
	if name := r.Session; h.recording && name != (wire.Session{}) {
		op.Value = string(name[:])
	}

	reader, seq := h.clients.lendReader()
	h.machines.forward(r, kv.Command{Client: reader, Seq: seq, Op: op})
}

// register proposes a new session. Its ClientID is derived from its log index, so queued proposals are submitted first.
// If the log then ends at index 40, the registration either gets index 41 or is refused.
func (h *requestHandler) register(r *request) {
	index := h.machines.submitForNextIndex()
	if _, taken := h.clients.pending[clientOf(index)]; taken {
		h.clients.respond(r, kv.Busy, overloaded)
		return
	}

	nonce := strconv.FormatUint(uint64(index), 10) // because ClientIDs repeat after 2^31 entries
	h.machines.forward(r, kv.Command{Client: clientOf(index), Seq: 1, Op: kv.Op{Kind: kv.Register, Value: nonce}})
	h.machines.submit() // submits just the registration
}
