//go:build !js

package driver

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/binary"
	"fmt"
	"maps"
	"net/http"
	"sort"
	"strconv"
	"time"

	"raftarium/kv"
	"raftarium/kv/live/internal/wire"
	kvserver "raftarium/kv/server"
	"raftarium/raft"
)

// The service trusts the ClientID and the session of a request, so clients choose neither.
// A session's ClientID follows from the index of its registration, and the session is
// valid only with its signature. A Get has no session and borrows a ClientID.
const (
	firstReader    kv.ClientID = 1 << 31
	firstOwnHandle raft.Handle = 1 << 63
)

func clientOf(session raft.Index) kv.ClientID {
	return kv.ClientID((session-1)%raft.Index(firstReader-1) + 1)
}

// request is a request with its connection.
type request struct {
	wire.Request
	conn   *wire.Conn
	export *export // of the connection, if the request is an Export
}

type response struct {
	*wire.Response
	conn *wire.Conn
}

func (r *request) response(status kv.Status, reason string) response {
	return response{&wire.Response{Tag: r.Tag, Status: status, Value: []byte(reason)}, r.conn}
}

// send disconnects a client that does not read its responses.
func (r response) send() {
	if !r.conn.Send(r.Response) {
		r.conn.Close()
	}
}

// clients is the loop's state of requests.
type clients struct {
	signer    cipher.Block
	token     wire.Session // result of sign
	pending   map[kv.ClientID]request
	responses []response

	readers     kv.ClientID // number of IDs for Gets
	idleReaders []kv.ClientID
	readSeq     uint64

	reads     []raft.Read
	proposals []raft.Proposal
	proposed  int // bytes of the values in proposals
	examined  int // see maxExamined

	// The driver's last own request to the node, and its answer.
	ownHandle  raft.Handle
	ownOutcome raft.Outcome
}

func newClients(secret string) clients {
	key := sha256.Sum256([]byte(secret))
	signer, _ := aes.NewCipher(key[:]) // the size of the key is valid
	return clients{signer: signer, pending: map[kv.ClientID]request{}, ownHandle: firstOwnHandle}
}

// sign returns the token of a session, valid until the next call. For a message of one
// block, a block cipher is a MAC.
func (c *clients) sign(session raft.Index) []byte {
	t := c.token[:]
	clear(t)
	binary.BigEndian.PutUint64(t, uint64(session))
	c.signer.Encrypt(t, t)
	binary.BigEndian.PutUint64(t, uint64(session))
	return t
}

const overloaded = "the server has too many requests"

func (s *server) acceptClient(w http.ResponseWriter, r *http.Request) {
	defer s.metrics.clients.Add(-1)
	if limit := s.connections / 2; s.metrics.clients.Add(1) > int64(limit) {
		http.Error(w, fmt.Sprintf("the server has reached its limit of %d clients", limit), http.StatusServiceUnavailable)
		return
	}
	status := *s.status.Load()
	status.Problem = s.problem()
	if conn := wire.Accept(w, r, &status); conn != nil {
		conn.OnProgress(reportArrival(conn))
		s.serveClient(conn, &status)
	}
}

// arrivalInterval is the least time between two reports to a client. It is well below the
// client's timeout.
const arrivalInterval = 100 * time.Millisecond

// reportArrival returns the function for Conn.OnProgress. Its reports keep a client from sending
// copies of requests that only wait for a slow link.
func reportArrival(conn *wire.Conn) func(int) {
	last := time.Now()
	return func(int) {
		if time.Since(last) >= arrivalInterval {
			last = time.Now()
			conn.Send(wire.Arrival(conn.Received()))
		}
	}
}

// connectLocally connects the gateway to its own server. The server's address may not work
// here: a name can mean another interface, or differ from that of the certificate.
func (s *server) connectLocally() (*wire.Conn, wire.Status) {
	near, far := wire.Pipe()
	status := s.status.Load()
	s.running.Go(func() { s.serveClient(far, status) })
	return near, *status
}

// serveClient queues the requests of a client that has received a status.
func (s *server) serveClient(conn *wire.Conn, told *wire.Status) {
	defer conn.Close()
	defer context.AfterFunc(s.ctx, conn.Close)()
	s.clientConns.Store(conn, nil)
	defer s.clientConns.Delete(conn)
	if !maps.Equal(told.Members, s.status.Load().Members) {
		conn.Send(s.news())
	}
	e := export{clones: make(chan kv.Server, 1)}
	for {
		r := request{conn: conn}
		b, err := conn.Receive(wire.MaxClientFrame)
		if err == nil {
			r.Request, err = wire.DecodeRequest(b)
		}
		if err != nil {
			return
		}
		s.metrics.requests.Add(1)
		if r.Kind == wire.Export { // any Get proves that the state is current
			r.Op, r.export = kv.Op{Kind: kv.Get, Key: "export"}, &e
		}
		if s.ctx.Err() != nil { // the server has stopped, and the connection is about to close
			return
		}
		if err := r.Check(); err != nil {
			r.response(wire.Invalid, err.Error()).send()
		} else if r.Kind == wire.NextPage {
			e.nextPage(&r).send()
		} else if !s.enqueue(r) {
			r.response(kv.Busy, overloaded).send()
		}
	}
}

func (s *server) enqueue(r request) bool {
	if s.queued.Add(int64(r.Size())) <= maxQueued {
		select {
		case s.requests <- r:
			return true
		default:
		}
	}
	s.queued.Add(-int64(r.Size()))
	return false
}

func (l *loop) respond(r *request, status kv.Status, reason string) *wire.Response {
	response := r.response(status, reason)
	l.responses = append(l.responses, response)
	return response.Response
}

func (l *loop) redirect(r *request, leader raft.ID) {
	l.respond(r, kv.NotLeader, l.address(leader)).Leader = leader
}

func (l *loop) request(r *request) {
	l.queued.Add(-int64(r.Size()))
	write := r.Kind.Writes()
	session := r.Session.Index()
	switch {
	case len(l.pending)+len(l.changes.unconfirmed) >= maxRequests:
		l.respond(r, kv.Busy, overloaded)
	case r.Kind == kv.Get:
		l.get(r)
	case (write || r.Kind == kv.Expire) && subtle.ConstantTimeCompare(l.sign(session), r.Session[:]) != 1:
		l.respond(r, wire.Invalid, "this cluster did not issue the session token")
	case write && r.Seq == 0:
		l.respond(r, wire.Invalid, "sequence numbers begin at 1")
	case write && r.Condition != "":
		l.conditionalUpdate(r)
	case write:
		l.update(r)
	case l.state.Role != raft.Leader:
		l.redirect(r, l.state.Leader)
	case r.Kind == kv.Register:
		l.register(r)
	case r.Kind == kv.Expire:
		// The client does not wait for the commit: a session that stays does no harm.
		end := kv.Command{Client: clientOf(session), Session: session, Op: kv.Op{Kind: kv.Expire}}
		if l.propose(end.AppendTo(nil)) == raft.Accepted {
			l.respond(r, kv.OK, "")
		} else {
			l.respond(r, kv.Busy, overloaded)
		}
	case r.Kind == wire.AddMember || r.Kind == wire.RemoveMember:
		l.requestChange(r)
	default:
		l.respond(r, wire.Invalid, strconv.Itoa(int(r.Kind))+wire.UnknownKind)
	}
}

// propose appends an entry of the driver.
func (l *loop) propose(data []byte) raft.Outcome {
	l.ownHandle++
	l.proposals = append(l.proposals, raft.Proposal{Handle: l.ownHandle, Data: data})
	l.submit()
	return l.ownOutcome
}

// forward hands a request to the service.
func (l *loop) forward(client kv.ClientID, r *request) {
	waiting := *r
	waiting.Op, waiting.Condition = kv.Op{Kind: r.Kind}, ""
	l.pending[client] = waiting
	l.stepService(&kv.ServerDeliver{Req: &kv.Request{
		Command: kv.Command{Client: client, Seq: r.Seq, Op: r.Op, Session: r.Session.Index()}, Try: 1,
	}})
}

func (l *loop) get(r *request) {
	if len(l.idleReaders) == 0 {
		l.idleReaders = append(l.idleReaders, firstReader+kv.ClientID(l.ID)*maxRequests+l.readers)
		l.readers++
	}
	last := len(l.idleReaders) - 1
	client := l.idleReaders[last]
	l.idleReaders = l.idleReaders[:last]
	l.readSeq++
	name := "" // the service ignores it, but a replay recognizes the tries of one Get
	if l.Record && r.Session != (wire.Session{}) {
		name = string(r.Session[:])
	}
	r.Session = wire.Session{}
	r.Seq = l.readSeq
	r.Value = name
	l.forward(client, r)
}

// register proposes a registration under the ClientID of the index that it will get.
func (l *loop) register(r *request) {
	l.submit()
	index := l.state.FirstIndex()
	for _, piece := range l.node.AppendLog(nil) {
		index += raft.Index(len(piece))
	}
	if _, taken := l.pending[clientOf(index)]; taken {
		l.respond(r, kv.Busy, overloaded)
		return
	}
	r.Session = wire.Session{}
	r.Seq = 1
	r.Key = ""
	r.Value = strconv.FormatUint(uint64(index), 10) // a nonce, because ClientIDs repeat after 2^31 entries
	l.forward(clientOf(index), r)
	l.submit()
}

const superseded = "the session has already used a higher sequence number"

// update handles a write.
func (l *loop) update(r *request) {
	client := clientOf(r.Session.Index())
	status, reason := l.admit(r)
	old, waits := l.pending[client]
	switch {
	case !waits:
	case old.Session != r.Session:
		l.respond(r, kv.Busy, overloaded)
		return
	case old.Seq > r.Seq:
		l.respond(r, wire.Superseded, superseded)
		return
	case old.conn != r.conn || old.Tag != r.Tag:
		l.respond(&old, kv.Lost, "") // r takes its place
	}
	l.forward(client, r)
	switch out := &l.serviceOut; {
	case len(out.Replies) > 0: // a duplicate needs no room
	case len(out.Proposals) == 0:
		// The service ignores a request that is in progress, and a stale one.
		if !waits || old.Seq != r.Seq {
			delete(l.pending, client)
			l.respond(r, wire.Superseded, superseded)
		}
	case status != kv.OK:
		delete(l.pending, client)
		l.respond(r, status, reason)
		l.proposals = l.proposals[:len(l.proposals)-1]
		l.stepService(&kv.Answered{Answer: raft.Answer{Handle: out.Proposals[0].Handle, Outcome: raft.Busy}})
	default:
		l.proposed += len(r.Value)
	}
}

// admit checks the limits of values and of the store. A leader knows all entries before
// the new one, so the limit of a value holds on all servers. The store can exceed its limit
// by the writes in progress.
func (l *loop) admit(r *request) (status kv.Status, reason string) {
	free := max(l.maxStore-kvserver.StoreSize(l.service), 0)
	replaces := r.Kind != kv.Append
	if len(r.Value) > wire.MaxValue { // a conditional Append
		return wire.TooLarge, valueTooLarge(len(r.Value))
	}
	surelyFits := replaces && len(r.Key)+len(r.Value) <= free
	if l.state.Role != raft.Leader || r.Value == "" || surelyFits {
		return kv.OK, ""
	}
	size := kvserver.ValueSize(l.service, r.Key)
	room := wire.MaxValue - size - len(r.Value)
	growth := len(r.Value)
	if size == 0 {
		growth += len(r.Key)
	} else if replaces {
		growth -= size
	}
	switch {
	case growth > free && l.appliedTerm != l.state.Term:
		return kv.Busy, "the new leader does not know the size of the store yet"
	case growth > free:
		return wire.TooLarge, fmt.Sprintf("the store has reached its limit of %d bytes: delete keys to make room", l.maxStore)
	case replaces || l.state.Uncommitted+l.proposed <= room:
		return kv.OK, ""
	}
	_, writes := l.unapplied(r.Key)
	for _, w := range writes {
		room -= len(w.Op.Value)
	}
	switch {
	case room >= 0:
		return kv.OK, ""
	case len(writes) > 0:
		return kv.Busy, "the value is near its limit, and other writes to it are in progress"
	}
	return wire.TooLarge, valueTooLarge(size + len(r.Value))
}

func valueTooLarge(size int) string {
	return fmt.Sprintf("the value would have %d bytes; the limit is %d", size, wire.MaxValue)
}

// unapplied returns the entries of the log that are not applied, and their writes to a key. It
// first submits the round's proposals, which the node may refuse. So the next proposal gets the
// index right after these entries, or none.
func (l *loop) unapplied(key string) (entries []raft.Entry, writes []kv.Command) {
	l.submit()
	for _, piece := range l.node.AppendLog(nil) {
		first := sort.Search(len(piece), func(i int) bool { return piece[i].Index > l.applied })
		entries = append(entries, piece[first:]...)
	}
	for i := range entries {
		if c, err := kv.DecodeCommand(entries[i].Data); err == nil && c.Op.Key == key {
			writes = append(writes, c)
		}
	}
	return entries, writes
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
