package kv

import (
	"encoding/binary"

	"raftarium/raft"
)

// Request is a client's message to a server. Each try of an operation sends a new one. A
// sent request is immutable.
type Request struct {
	Command
	Try uint32 // number of the try, from 1 for each operation
}

// Status is the result of a try.
type Status uint8

const (
	// OK: the operation took effect, in this try or an earlier one. This includes a
	// CompareAndSwap whose comparison failed.
	OK Status = iota
	// NotLeader: this try had no effect. Leader is a hint for the next try.
	NotLeader
	// Lost: this try's log entry was overwritten, or the server lost its leadership. The
	// operation may or may not have taken effect. The client must retry with the same
	// sequence number.
	Lost
	// Expired: the session of the operation has ended. This try had no effect, but an
	// earlier one may have had. A try in another session could execute the operation
	// again.
	Expired
	// Busy: this try had no effect. The server leads, but has reached its limit of
	// uncommitted entries. A later try may succeed.
	Busy
)

var statusNames = [...]string{OK: "ok", NotLeader: "not leader", Lost: "lost", Expired: "expired", Busy: "busy"}

// String returns "ok", "not leader", "lost", "expired" or "busy".
func (s Status) String() string {
	if int(s) < len(statusNames) {
		return statusNames[s]
	}
	return "unknown status"
}

// Reply answers a Request. A sent reply is immutable.
type Reply struct {
	Client ClientID
	Seq    uint64
	Status Status
	Leader raft.ID // with NotLeader: the leader, or None if unknown
	// Value is the result of a Get. It is immutable, and may share memory with the store.
	Value []byte
	// Index is, with OK, the index of the operation's log entry. For a Get without an
	// entry, it is the last index applied to the state that was read. For a Register, it
	// is the session. It is 0 if unknown.
	Index raft.Index
	// By is the read mode that answered a Get. It is ReadsByLease only if the leader held
	// a lease.
	By Reads
	// Duplicate is true if the operation had already taken effect. The entry at Index
	// then changed nothing. If the server answered a repeated request without a new
	// entry, Index is the entry that took effect.
	Duplicate bool
	// Swapped is the result of a CompareAndSwap: true if the value equalled Old. The reply
	// to a duplicate has the result of the first execution (dissertation 6.3).
	Swapped bool
}

// The last byte of an encoded Reply has these flags, and By in the two bits between them.
const (
	duplicateFlag = 1
	swappedFlag   = 8
)

// AppendTo appends the canonical encoding, which [DecodeRequest] decodes: the command,
// then the try.
func (r *Request) AppendTo(b []byte) []byte {
	return binary.AppendUvarint(r.Command.AppendTo(b), uint64(r.Try))
}

// DecodeRequest decodes the result of [Request.AppendTo]. For all other input, it returns
// an error that names the field. The request shares no memory with b.
func DecodeRequest(b []byte) (Request, error) {
	d := decoder{typeName: "request", buf: b}
	r := Request{Command: d.command(), Try: uint32(d.uvarint("try", 32))}
	if err := d.end(); err != nil {
		return Request{}, err
	}
	return r, nil
}

// AppendTo appends the canonical encoding, which [DecodeReply] decodes: the fields in
// their order, with the last three in one byte.
func (r *Reply) AppendTo(b []byte) []byte {
	b = binary.AppendUvarint(b, uint64(r.Client))
	b = binary.AppendUvarint(b, r.Seq)
	b = append(b, byte(r.Status))
	b = binary.AppendUvarint(b, uint64(r.Leader))
	b = binary.AppendUvarint(b, uint64(len(r.Value)))
	b = append(b, r.Value...)
	b = binary.AppendUvarint(b, uint64(r.Index))
	flags := byte(r.By) << 1
	if r.Duplicate {
		flags |= duplicateFlag
	}
	if r.Swapped {
		flags |= swappedFlag
	}
	return append(b, flags)
}

// DecodeReply decodes the result of [Reply.AppendTo]. For all other input, it returns an
// error that names the field. The reply shares no memory with b. An empty Value is nil.
func DecodeReply(b []byte) (Reply, error) {
	d := decoder{typeName: "reply", buf: b}
	r := Reply{
		Client: ClientID(d.uvarint("client", 32)),
		Seq:    d.uvarint("sequence number", 64),
		Status: Status(d.byte("status", byte(Busy), "ok, not leader, lost, expired and busy")),
		Leader: raft.ID(d.uvarint("leader", 16)),
		Value:  append([]byte(nil), d.bytes("value", "value's length")...),
		Index:  raft.Index(d.uvarint("index", 64)),
	}
	flags := d.byte("way to read", 0xff, "log, index and lease")
	r.By = Reads((flags &^ swappedFlag) >> 1)
	r.Duplicate = flags&duplicateFlag != 0
	r.Swapped = flags&swappedFlag != 0
	if r.By > ReadsByLease {
		d.fail("way to read is not one of log, index and lease")
	}
	if err := d.end(); err != nil {
		return Reply{}, err
	}
	return r, nil
}
