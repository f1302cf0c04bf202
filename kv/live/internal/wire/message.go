package wire

import (
	"bytes"
	"fmt"

	"raftarium/kv"
	"raftarium/raft"
)

// Session is a session token: the registration's log index, followed by a signature.
type Session [16]byte

// Index returns the index of the entry that registered the session.
func (s *Session) Index() raft.Index { return raft.Index(byteOrder.Uint64(s[:])) }

// Request kinds in addition to package kv's.
const (
	// For AddMember, Value is a JSON-encoded identity.Member, and Key names its current cluster, if any.
	AddMember    kv.Kind = 64 + iota
	RemoveMember         // Value is an identity.Member with just the ID
	// Export attaches a linearizable snapshot to the connection. Each NextPage then returns more entries, using its Key
	// as a prefix filter. An empty Page marks the end.
	Export
	NextPage
)

// Page is a list of key-value pairs, each encoded as key length (2 bytes), value length (4), key and value.
type Page []byte

// Add appends an entry.
func (p Page) Add(key string, value []byte) Page {
	p = byteOrder.AppendUint32(byteOrder.AppendUint16(p, uint16(len(key))), uint32(len(value)))
	return append(append(p, key...), value...)
}

// Each calls visit for each entry, stopping at the first error.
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

// Request is a message from a client. It has no ClientID, because the server derives that from the session. Writes and
// Expire require a session. For a Get, Session is instead a random name shared by all its attempts.
type Request struct {
	Tag     uint64 // echoed in the response
	Session Session
	Seq     uint64
	kv.Op
	// Condition makes a Put or Append conditional, so that it responds like a compare-and-swap. The HTTP gateway
	// encodes it for the leader.
	Condition string
}

// conditionalFlag is a bit in the kind byte. Older servers reject requests that set it.
const conditionalFlag = 0x80

// Check returns an error if the key or a value is too long, or a required key is empty.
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

// Size returns the combined length of the values and the condition.
func (r *Request) Size() int { return len(r.Value) + len(r.Old) + len(r.Condition) }

// AppendTo appends the encoded request to b. Numbers are big-endian, and sizes are in bytes:
//
//	Tag (8), Session (16), Seq (8), Kind (1)
//	length (2), Key
//	length (4), Old or Condition   only if hasExtra
//	Value                          the remaining bytes
//
// For example, a Put of "v" to key "k" ends with its Kind and the bytes 0, 1, 'k', 'v'.
func (r *Request) AppendTo(b []byte) []byte {
	b = append(byteOrder.AppendUint64(b, r.Tag), r.Session[:]...)
	kind, extra := r.Kind, r.Old
	if r.Condition != "" {
		kind, extra = kind|conditionalFlag, r.Condition
	}
	b = append(byteOrder.AppendUint64(b, r.Seq), byte(kind))
	b = append(byteOrder.AppendUint16(b, uint16(len(r.Key))), r.Key...)
	if hasExtra(kind) {
		b = append(byteOrder.AppendUint32(b, uint32(len(extra))), extra...)
	}
	return append(b, r.Value...)
}

// hasExtra reports whether an old value or a condition follows the key.
func hasExtra(kind kv.Kind) bool { return kind == kv.CompareAndSwap || kind&conditionalFlag != 0 }

var errShortRequest = fmt.Errorf("%w: the request is cut short", ErrFrame)

// DecodeRequest decodes a request. The result doesn't alias b.
func DecodeRequest(b []byte) (Request, error) {
	var r Request
	in := Fields{Rest: b}
	r.Tag = in.Number(8)
	copy(r.Session[:], in.Bytes(uint64(len(r.Session))))
	r.Seq = in.Number(8)
	kind := kv.Kind(in.Number(1))
	keySize := in.Number(2)

	all := string(in.Rest) // the strings share one allocation
	text := func(size uint64) string {
		unread := all[len(all)-len(in.Rest):]
		return unread[:len(in.Bytes(size))]
	}
	r.Kind = kind &^ conditionalFlag
	r.Key = text(keySize)
	isConditional := kind&conditionalFlag != 0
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

// Statuses in addition to package kv's. The attempt had no effect, and retrying won't help.
const (
	Invalid    kv.Status = 64 + iota
	TooLarge             // a value or the store would exceed its limit
	Superseded           // the session has already used a higher sequence number
	// Unfinished rejects a later step of a membership change, which earlier attempts may have started. By contrast,
	// Invalid means that no attempt can have started it.
	Unfinished
)

// Unrequested is the Tag of an unsolicited response: an Arrival or a new Status.
const Unrequested = 0

// arriving is the status of an Arrival.
const arriving kv.Status = 96

// Arrival returns a response telling a client that its data is still arriving, and how many complete requests this
// connection has received. Its Tag is 0, so older clients ignore it.
func Arrival(requests uint64) *Response {
	return &Response{Status: arriving, Value: byteOrder.AppendUint64(nil, requests)}
}

// Arrived returns an Arrival's request count. ok is false for other responses.
func (r *Response) Arrived() (requests uint64, ok bool) {
	if r.Tag != Unrequested || r.Status != arriving || len(r.Value) != 8 {
		return 0, false
	}
	return byteOrder.Uint64(r.Value), true
}

// UnknownKind is the suffix of every version's error for an unknown request kind.
const UnknownKind = " is not a known operation"

// Response answers a request. Each request gets at most one.
type Response struct {
	Tag       uint64
	Status    kv.Status
	Duplicate bool
	Swapped   bool // set only for compare-and-swap, so older clients never see this flag
	Leader    raft.ID
	// Value is a Get's result, a Register's Session or a Page. For NotLeader it is the leader's address, and for other
	// refusals, the reason.
	Value []byte
}

// Response flag bits.
const (
	duplicateFlag = 1
	swappedFlag   = 2
	knownFlags    = duplicateFlag | swappedFlag
)

// AppendTo appends the encoded response: Tag (8 bytes), Status (1), flags (1), Leader (2), and then Value.
func (r *Response) AppendTo(b []byte) []byte {
	var flags byte
	if r.Duplicate {
		flags |= duplicateFlag
	}
	if r.Swapped {
		flags |= swappedFlag
	}
	b = append(byteOrder.AppendUint64(b, r.Tag), byte(r.Status), flags)
	return append(byteOrder.AppendUint16(b, uint16(r.Leader)), r.Value...)
}

// DecodeResponse decodes a response. The result doesn't alias b.
func DecodeResponse(b []byte) (Response, error) {
	var r Response
	in := Fields{Rest: b}
	r.Tag = in.Number(8)
	r.Status = kv.Status(in.Number(1))
	flags := in.Number(1)
	r.Leader = raft.ID(in.Number(2))
	if in.Short || flags&^knownFlags != 0 {
		return Response{}, fmt.Errorf("%w: it isn't a response", ErrFrame)
	}

	r.Duplicate = flags&duplicateFlag != 0
	r.Swapped = flags&swappedFlag != 0
	r.Value = bytes.Clone(in.Rest)
	return r, nil
}

// Message is a Raft message with the sending step's timestamp (see package record).
type Message struct {
	Sent int64
	Msg  raft.Message
}

// AppendTo appends the encoding: Sent (8 bytes), and then Msg.
func (m *Message) AppendTo(b []byte) []byte {
	return m.Msg.AppendTo(byteOrder.AppendUint64(b, uint64(m.Sent)))
}

// DecodeMessage decodes a message. The result doesn't alias b.
func DecodeMessage(b []byte) (Message, error) {
	if len(b) < 8 {
		return Message{}, fmt.Errorf("%w: the message is cut short", ErrFrame)
	}
	m, err := raft.DecodeMessage(b[8:])
	return Message{Sent: int64(byteOrder.Uint64(b)), Msg: m}, err
}

// Status describes a server. Clients receive it as their JSON greeting, and again in an Unrequested response after each
// membership change.
type Status struct {
	ID       raft.ID
	Disk     string
	Cluster  string // empty until the server joins
	Role     string
	Term     raft.Term
	Leader   raft.ID
	Commit   raft.Index
	Snapshot raft.Index
	Members  map[raft.ID]string // addresses of the voters and learners
	Store    int                // total bytes in keys and values
	Lags     []Lag              // a leader's view of the other members
	Problem  string             // why the server is unhealthy, or ""
}

// Lag is the number of committed entries that a server has not acknowledged.
type Lag struct {
	ID      raft.ID
	Entries raft.Index
}
