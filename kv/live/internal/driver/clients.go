//go:build !js

package driver

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/binary"
	"strconv"

	"raftarium/kv"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// The loop handles the requests of clients here. A request takes this way:
//
//	request   checks it, and chooses its ClientID
//	forward   makes it pending, and steps the service
//	route     finds it again when the service replies, usually in a later round
//	respond   queues the response, which leaves at the end of that round

// The service trusts the ClientID and the session of a request, so clients choose neither.
// A session's ClientID follows from the index of its registration, and the session is
// valid only with its signature. A Get has no session and borrows a ClientID.
const firstReader kv.ClientID = 1 << 31

// clientOf returns the ClientID of a session. It equals the index, but wraps around to 1 at firstReader.
func clientOf(session raft.Index) kv.ClientID {
	return kv.ClientID((session-1)%raft.Index(firstReader-1) + 1)
}

// clients is the loop's state of requests.
type clients struct {
	signer    cipher.Block
	token     wire.Session            // memory for the result of sign
	pending   map[kv.ClientID]request // forwarded, and without a response; they keep no key or value
	responses []response              // of this round
	examined  int                     // bytes that conditions have read in this round; see maxExamined

	// Each pending Get borrows a ClientID. A server has maxRequests of its own, so they never run out.
	idleReaders []kv.ClientID
	readSeq     uint64 // of the last Get; it only grows, so that the service takes no Get for a retry
}

func newClients(id raft.ID, secret string) clients {
	key := sha256.Sum256([]byte(secret))
	signer, _ := aes.NewCipher(key[:]) // the size of the key is valid
	readers := make([]kv.ClientID, maxRequests)
	for i := range readers { // the lowest ID comes last, and is lent first
		readers[maxRequests-1-i] = firstReader + kv.ClientID(id)*maxRequests + kv.ClientID(i)
	}
	return clients{signer: signer, pending: map[kv.ClientID]request{}, idleReaders: readers}
}

// sign returns the token of a session, valid until the next call: its index, and then the second half of
// the encrypted index. For a message of one block, a block cipher is a MAC.
func (c *clients) sign(session raft.Index) []byte {
	t := c.token[:]
	clear(t)
	binary.BigEndian.PutUint64(t, uint64(session))
	c.signer.Encrypt(t, t)
	binary.BigEndian.PutUint64(t, uint64(session))
	return t
}

func (c *clients) isAuthentic(token *wire.Session) bool {
	return subtle.ConstantTimeCompare(c.sign(token.Index()), token[:]) == 1
}

// respond queues a response. The caller may set further fields of the result.
func (l *loop) respond(r *request, status kv.Status, reason string) *wire.Response {
	response := r.response(status, reason)
	l.responses = append(l.responses, response)
	return response.Response
}

func (l *loop) redirect(r *request, leader raft.ID) {
	l.respond(r, kv.NotLeader, l.address(leader)).Leader = leader
}

// request handles a request from the queue. The refusals come first.
func (l *loop) request(r *request) {
	l.queued.Add(-int64(r.Size()))
	write := r.Kind.Writes()
	needsSession := write || r.Kind == kv.Expire
	switch {
	case len(l.pending)+len(l.changes.unconfirmed) >= maxRequests:
		l.respond(r, kv.Busy, overloaded)
	case needsSession && !l.isAuthentic(&r.Session):
		l.respond(r, wire.Invalid, "this cluster did not issue the session token")
	case write && r.Seq == 0:
		l.respond(r, wire.Invalid, "sequence numbers begin at 1")

	// Any server handles these. Even a follower's service can answer the retry of a write.
	case r.Kind == kv.Get:
		l.get(r)
	case write && r.Condition != "":
		l.conditionalUpdate(r)
	case write:
		l.update(r)

	// Only a leader handles the rest.
	case l.state.Role != raft.Leader:
		l.redirect(r, l.state.Leader)
	case r.Kind == kv.Register:
		l.register(r)
	case r.Kind == kv.Expire:
		l.expire(r)
	case r.Kind == wire.AddMember || r.Kind == wire.RemoveMember:
		l.requestChange(r)
	default:
		l.respond(r, wire.Invalid, strconv.Itoa(int(r.Kind))+wire.UnknownKind)
	}
}

// expire proposes the end of a session. The client does not wait for the commit: a session that stays does no harm.
func (l *loop) expire(r *request) {
	session := r.Session.Index()
	end := kv.Command{Client: clientOf(session), Session: session, Op: kv.Op{Kind: kv.Expire}}
	if l.propose(end.AppendTo(nil)) == raft.Accepted {
		l.respond(r, kv.OK, "")
	} else {
		l.respond(r, kv.Busy, overloaded)
	}
}

// forward makes a request pending, and hands its command to the service. The effects that it returns are already routed.
func (l *loop) forward(r *request, c kv.Command) *kv.ServerEffects {
	waiting := *r
	waiting.Request = wire.Request{Tag: r.Tag, Seq: c.Seq, Op: kv.Op{Kind: r.Kind}}
	if r.Kind.Writes() {
		waiting.Session = r.Session
	}
	l.pending[c.Client] = waiting
	return l.stepService(&kv.ServerDeliver{Req: &kv.Request{Command: c, Try: 1}})
}

func (l *loop) get(r *request) {
	// In place of a token, the tries of a Get share a name. A replay needs it, and the service ignores a Get's Value.
	op := kv.Op{Kind: kv.Get, Key: r.Key}
	if name := r.Session; l.Record && name != (wire.Session{}) {
		op.Value = string(name[:])
	}

	reader := l.idleReaders[len(l.idleReaders)-1]
	l.idleReaders = l.idleReaders[:len(l.idleReaders)-1]
	l.readSeq++
	l.forward(r, kv.Command{Client: reader, Seq: l.readSeq, Op: op})
}

// register proposes a registration. Its ClientID follows from the index of its entry, so no other proposal may
// wait before it: if the log then ends at index 40, the registration gets index 41, or the node refuses it.
func (l *loop) register(r *request) {
	l.submit() // the earlier proposals
	index := l.state.FirstIndex()
	for _, piece := range l.node.AppendLog(nil) {
		index += raft.Index(len(piece))
	}
	if _, taken := l.pending[clientOf(index)]; taken {
		l.respond(r, kv.Busy, overloaded)
		return
	}

	nonce := strconv.FormatUint(uint64(index), 10) // because ClientIDs repeat after 2^31 entries
	l.forward(r, kv.Command{Client: clientOf(index), Seq: 1, Op: kv.Op{Kind: kv.Register, Value: nonce}})
	l.submit() // the registration alone
}

// route turns the service's replies into responses.
func (l *loop) route(out *kv.ServerEffects) {
	for _, reply := range out.Replies {
		r, ok := l.finish(reply.Client, reply.Seq)
		switch {
		case !ok:
		case reply.Status == kv.NotLeader:
			l.redirect(&r, reply.Leader)
		case reply.Status == kv.Busy:
			l.respond(&r, kv.Busy, overloaded)
		case reply.Status == kv.Expired:
			l.respond(&r, kv.Expired, "the session has ended")
		case reply.Status == kv.OK && r.export != nil:
			r.export.offer(l.service)
			l.respond(&r, kv.OK, "")
		case reply.Status == kv.OK && r.Kind == kv.Register:
			l.respond(&r, kv.OK, string(l.sign(reply.Index)))
		default:
			response := l.respond(&r, reply.Status, "")
			response.Value = reply.Value
			response.Duplicate = reply.Duplicate
			response.Swapped = reply.Swapped
		}
	}
	// The service does not reply to a request that became stale in the log. A retry learns
	// the result from the session table.
	for i := range out.Performed {
		if p := &out.Performed[i]; p.Duplicate {
			if r, ok := l.finish(p.Client, p.Seq); ok {
				l.respond(&r, kv.Lost, "")
			}
		}
	}
}

// finish removes and returns the pending request of a client, if it has this sequence number.
func (l *loop) finish(client kv.ClientID, seq uint64) (request, bool) {
	r, ok := l.pending[client]
	if !ok || r.Seq != seq {
		return r, false
	}
	delete(l.pending, client)
	if client >= firstReader {
		l.idleReaders = append(l.idleReaders, client)
	}
	return r, true
}
