package wire

import (
	"bytes"
	"fmt"

	"raftarium/kv"
	"raftarium/raft"
)

// Session is the token of a session: the index of its registration, then a signature.
type Session [16]byte

// Index returns the index of the entry that registered the session.
func (s *Session) Index() raft.Index { return raft.Index(order.Uint64(s[:])) }

// The kinds of requests beyond those of package kv. Their Value is an identity.Member in
// JSON.
const (
	AddMember kv.Kind = 64 + iota
	RemoveMember
)

// Request is a client's message. It has no ClientID: the server derives one from the
// session. Put, Append and Expire need a session.
type Request struct {
	Tag     uint64 // the response repeats it
	Session Session
	Seq     uint64
	kv.Op
}

// Check returns an error if the key or the value exceeds its limits.
func (r *Request) Check() error {
	switch {
	case r.Key == "" && r.Kind <= kv.Append:
		return fmt.Errorf("the key is empty; a key has 1 to %d bytes", MaxKey)
	case len(r.Key) > MaxKey:
		return fmt.Errorf("the key has %d bytes; the limit is %d", len(r.Key), MaxKey)
	case len(r.Value) > MaxValue:
		return fmt.Errorf("the value exceeds the limit of %d bytes", MaxValue)
	}
	return nil
}

// AppendTo appends the encoding.
func (r *Request) AppendTo(b []byte) []byte {
	b = append(order.AppendUint64(b, r.Tag), r.Session[:]...)
	b = append(order.AppendUint64(b, r.Seq), byte(r.Kind))
	b = order.AppendUint16(b, uint16(len(r.Key)))
	return append(append(b, r.Key...), r.Value...)
}

// DecodeRequest decodes a request, which shares no memory with b.
func DecodeRequest(b []byte) (Request, error) {
	const header = 35
	if len(b) < header || len(b) < header+int(order.Uint16(b[33:])) {
		return Request{}, fmt.Errorf("%w: the request is cut short", ErrFrame)
	}
	text, key := string(b[header:]), order.Uint16(b[33:])
	return Request{
		Tag: order.Uint64(b), Session: Session(b[8:24]), Seq: order.Uint64(b[24:]),
		Op: kv.Op{Kind: kv.Kind(b[32]), Key: text[:key], Value: text[key:]},
	}, nil
}

// The statuses beyond those of package kv. The request had no effect, and a retry is
// useless.
const (
	Invalid    kv.Status = 64 + iota
	TooLarge             // a value or the store would exceed its limit
	Superseded           // the session has a request with a higher sequence number
)

// Response answers a request. Each request gets at most one.
type Response struct {
	Tag       uint64
	Status    kv.Status
	Duplicate bool
	Leader    raft.ID
	// Value is the result of a Get or the Session of a Register. With NotLeader it is the
	// leader's address, and with other refusals their reason.
	Value []byte
}

// AppendTo appends the encoding.
func (r *Response) AppendTo(b []byte) []byte {
	b = append(order.AppendUint64(b, r.Tag), byte(r.Status), 0)
	if r.Duplicate {
		b[len(b)-1] = 1
	}
	return append(order.AppendUint16(b, uint16(r.Leader)), r.Value...)
}

// DecodeResponse decodes a response, which shares no memory with b.
func DecodeResponse(b []byte) (Response, error) {
	if len(b) < 12 || b[9] > 1 {
		return Response{}, fmt.Errorf("%w: it is no response", ErrFrame)
	}
	return Response{
		Tag: order.Uint64(b), Status: kv.Status(b[8]), Duplicate: b[9] == 1,
		Leader: raft.ID(order.Uint16(b[10:])), Value: bytes.Clone(b[12:]),
	}, nil
}

// Message is a message of Raft with the time of the step that sent it (see package
// record).
type Message struct {
	Sent int64
	Msg  raft.Message
}

// AppendTo appends the encoding.
func (m *Message) AppendTo(b []byte) []byte {
	return m.Msg.AppendTo(order.AppendUint64(b, uint64(m.Sent)))
}

// DecodeMessage decodes a message, which shares no memory with b.
func DecodeMessage(b []byte) (Message, error) {
	if len(b) < 8 {
		return Message{}, fmt.Errorf("%w: the message is cut short", ErrFrame)
	}
	m, err := raft.DecodeMessage(b[8:])
	return Message{Sent: int64(order.Uint64(b)), Msg: m}, err
}

// Status describes a server. It is the first frame to a client, in JSON.
type Status struct {
	ID       raft.ID
	Disk     string
	Cluster  string // "" until the server has joined one
	Role     string
	Term     raft.Term
	Leader   raft.ID
	Commit   raft.Index
	Snapshot raft.Index
	Members  map[raft.ID]string // addresses of the voters and learners
}
