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

// The kinds of requests beyond those of package kv.
const (
	AddMember    kv.Kind = 64 + iota // its Value is an identity.Member in JSON
	RemoveMember                     // likewise
	// Export binds a linearizable state to the connection. Each NextPage then returns further
	// entries whose keys begin with its Key. An empty Page is the end.
	Export
	NextPage
)

// Page is a list of keys with their values. An entry has the length of its key (2 bytes), that of its value (4), and then both.
type Page []byte

// Add appends an entry.
func (p Page) Add(key string, value []byte) Page {
	p = order.AppendUint32(order.AppendUint16(p, uint16(len(key))), uint32(len(value)))
	return append(append(p, key...), value...)
}

// Each visits the entries, up to the first error.
func (p Page) Each(visit func(key, value string) error) error {
	in := Fields{Rest: p}
	for len(in.Rest) > 0 {
		keySize := in.Number(2)
		valueSize := in.Number(4)
		key := in.Bytes(keySize)
		value := in.Bytes(valueSize)
		if in.Short {
			return fmt.Errorf("%w: the page is cut short", ErrFrame)
		}
		if err := visit(string(key), string(value)); err != nil {
			return err
		}
	}
	return nil
}

// Request is a client's message. It has no ClientID: the server derives one from the
// session. A write and an Expire need a session. In a Get, Session is a random name that all
// its tries share.
type Request struct {
	Tag     uint64 // the response repeats it
	Session Session
	Seq     uint64
	kv.Op
	// Condition restricts a Put or an Append, which then has the result of a compare-and-swap.
	// The gateway encodes it for the leader.
	Condition string
}

// conditional is a flag in the byte of the kind. An older server refuses such a kind.
const conditional = 0x80

// Check returns an error if the key or the value exceeds its limits.
func (r *Request) Check() error {
	switch {
	case r.Key == "" && (r.Kind == kv.Get || r.Kind.Writes()):
		return fmt.Errorf("the key is empty; a key has 1 to %d bytes", MaxKey)
	case len(r.Key) > MaxKey:
		return fmt.Errorf("the key has %d bytes; the limit is %d", len(r.Key), MaxKey)
	case max(len(r.Value), len(r.Old)) > MaxValue:
		return fmt.Errorf("the value exceeds the limit of %d bytes", MaxValue)
	}
	return nil
}

// Size returns the bytes of the values and the condition.
func (r *Request) Size() int { return len(r.Value) + len(r.Old) + len(r.Condition) }

// AppendTo appends the encoding. Numbers are big-endian, and these are their sizes in bytes:
//
//	Tag (8), Session (16), Seq (8), Kind (1)
//	length (2), Key
//	length (4), Old or Condition   only if hasExtra
//	Value                          up to the end
//
// So a Put of "v" to the key "k" ends with its Kind and the bytes 0, 1, 'k', 'v'.
func (r *Request) AppendTo(b []byte) []byte {
	b = append(order.AppendUint64(b, r.Tag), r.Session[:]...)
	kind, extra := r.Kind, r.Old
	if r.Condition != "" {
		kind, extra = kind|conditional, r.Condition
	}
	b = append(order.AppendUint64(b, r.Seq), byte(kind))
	b = append(order.AppendUint16(b, uint16(len(r.Key))), r.Key...)
	if hasExtra(kind) {
		b = append(order.AppendUint32(b, uint32(len(extra))), extra...)
	}
	return append(b, r.Value...)
}

// hasExtra reports whether an old value or a condition follows the key.
func hasExtra(kind kv.Kind) bool { return kind == kv.CompareAndSwap || kind&conditional != 0 }

var errShortRequest = fmt.Errorf("%w: the request is cut short", ErrFrame)

// DecodeRequest decodes a request, which shares no memory with b.
func DecodeRequest(b []byte) (Request, error) {
	var r Request
	in := Fields{Rest: b}
	r.Tag = in.Number(8)
	copy(r.Session[:], in.Bytes(uint64(len(r.Session))))
	r.Seq = in.Number(8)
	kind := kv.Kind(in.Number(1))
	keySize := in.Number(2)

	all := string(in.Rest) // the texts share one allocation
	text := func(size uint64) string {
		unread := all[len(all)-len(in.Rest):]
		return unread[:len(in.Bytes(size))]
	}
	r.Kind = kind &^ conditional
	r.Key = text(keySize)
	isConditional := kind&conditional != 0
	if isConditional {
		r.Condition = text(in.Number(4))
	} else if kind == kv.CompareAndSwap {
		r.Old = text(in.Number(4))
	}
	r.Value = text(uint64(len(in.Rest)))

	if in.Short || (isConditional && r.Condition == "") {
		return Request{}, errShortRequest
	}
	return r, nil
}

// The statuses beyond those of package kv. The request had no effect, and a retry is
// useless.
const (
	Invalid    kv.Status = 64 + iota
	TooLarge             // a value or the store would exceed its limit
	Superseded           // the session has a request with a higher sequence number
	// Unfinished refuses a later step of a membership change. Earlier tries may have taken the
	// first steps. In contrast, Invalid means that no try can have begun the change.
	Unfinished
)

// Unrequested is the Tag of a response to no request: an Arrival, or a new Status.
const Unrequested = 0

// arriving is the status of an Arrival.
const arriving kv.Status = 96

// Arrival returns the response that tells a client that its requests are still arriving. The
// server has received a number of them on this connection. Its Tag is 0, so older clients skip it.
func Arrival(requests uint64) *Response {
	return &Response{Status: arriving, Value: order.AppendUint64(nil, requests)}
}

// Arrived returns the number of requests, if the response is an Arrival.
func (r *Response) Arrived() (requests uint64, ok bool) {
	if r.Tag != Unrequested || r.Status != arriving || len(r.Value) != 8 {
		return 0, false
	}
	return order.Uint64(r.Value), true
}

// UnknownKind ends the reason for an Invalid kind, in all versions.
const UnknownKind = " is not a known operation"

// Response answers a request. Each request gets at most one.
type Response struct {
	Tag       uint64
	Status    kv.Status
	Duplicate bool
	Swapped   bool // only for a compare-and-swap, so that older clients never meet this flag
	Leader    raft.ID
	// Value is the result of a Get or the Session of a Register. With NotLeader it is the
	// leader's address, and with other refusals their reason.
	Value []byte
}

// The flags of a response.
const (
	duplicateFlag = 1
	swappedFlag   = 2
	knownFlags    = duplicateFlag | swappedFlag
)

// AppendTo appends the encoding: Tag (8 bytes), Status (1), flags (1), Leader (2), and Value up to the end.
func (r *Response) AppendTo(b []byte) []byte {
	var flags byte
	if r.Duplicate {
		flags |= duplicateFlag
	}
	if r.Swapped {
		flags |= swappedFlag
	}
	b = append(order.AppendUint64(b, r.Tag), byte(r.Status), flags)
	return append(order.AppendUint16(b, uint16(r.Leader)), r.Value...)
}

// DecodeResponse decodes a response, which shares no memory with b.
func DecodeResponse(b []byte) (Response, error) {
	var r Response
	in := Fields{Rest: b}
	r.Tag = in.Number(8)
	r.Status = kv.Status(in.Number(1))
	flags := in.Number(1)
	r.Leader = raft.ID(in.Number(2))
	if in.Short || flags&^knownFlags != 0 {
		return Response{}, fmt.Errorf("%w: it is no response", ErrFrame)
	}

	r.Duplicate = flags&duplicateFlag != 0
	r.Swapped = flags&swappedFlag != 0
	r.Value = bytes.Clone(in.Rest)
	return r, nil
}

// Message is a message of Raft with the time of the step that sent it (see package
// record).
type Message struct {
	Sent int64
	Msg  raft.Message
}

// AppendTo appends the encoding: Sent (8 bytes), and then Msg.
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

// Status describes a server. It is the first frame to a client, in JSON. After a membership
// change, it is also the Value of a Response with the Tag 0.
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
	Store    int                // bytes of all keys and values
	Lags     []Lag              // a leader's view of the other members
	Problem  string             // the reason why the server is not healthy, or ""
}

// Lag is the number of committed entries that a server has not acknowledged.
type Lag struct {
	ID      raft.ID
	Entries raft.Index
}
