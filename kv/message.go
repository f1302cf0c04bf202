package kv

import (
	"encoding/binary"

	"raftarium/raft"
)

// Request is a client's message to a server. Each attempt at an operation uses a new Request, which must not be
// modified once sent.
type Request struct {
	Command
	Try uint32 // attempt number, starting at 1 for each operation
}

// Status is the outcome of one attempt at an operation.
type Status uint8

const (
	// OK means that the operation took effect, on this attempt or an earlier one. A CompareAndSwap is OK even if its
	// comparison failed.
	OK Status = iota
	// NotLeader means that this attempt had no effect. [Reply.Leader] suggests where to retry.
	NotLeader
	// Lost means that this attempt's log entry was overwritten, or the server lost its leadership. The operation may or
	// may not have taken effect. The client must retry with the same sequence number.
	Lost
	// Expired means that the operation's session has ended. This attempt had no effect, but an earlier one may have, so
	// retrying in a new session could execute the operation twice.
	Expired
	// Busy means that the leader has too many uncommitted entries. This attempt had no effect, but a retry may succeed.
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

// Reply is a server's response to a [Request]. It must not be modified once sent.
type Reply struct {
	Client ClientID
	Seq    uint64
	Status Status
	Leader raft.ID // the leader hint for NotLeader, or None if unknown
	// Value is the result of a Get. It may alias the store, and must not be modified.
	Value []byte
	// Index is the operation's log index if Status is OK, or 0 if unknown. For a Get that bypassed the log, it's the
	// applied index of the state that was read. For a Register, it's the session ID.
	Index raft.Index
	// By is the read mode that served a Get. It is ReadsByLease only if the leader held a lease.
	By Reads
	// Duplicate is true if the operation had already taken effect. Index then refers to the retry's entry, which
	// changed nothing, or to the original entry if the server replied without appending a new one.
	Duplicate bool
	// Swapped is the result of a CompareAndSwap: true if the value equalled Old. The reply to a duplicate repeats the
	// result of the first execution (dissertation 6.3).
	Swapped bool
}

// Flags in the last byte of an encoded Reply. The two bits between them hold By.
const (
	duplicateFlag = 1
	swappedFlag   = 8
)

// AppendTo appends the canonical encoding: the command followed by Try. See [DecodeRequest].
func (r *Request) AppendTo(b []byte) []byte {
	return binary.AppendUvarint(r.Command.AppendTo(b), uint64(r.Try))
}

// DecodeRequest decodes the output of [Request.AppendTo]. Any other input yields an error that names the bad field. The
// request doesn't alias b.
func DecodeRequest(b []byte) (Request, error) {
	d := decoder{typeName: "request", buf: b}
	r := Request{Command: d.command(), Try: uint32(d.uvarint("try", 32))}
	if err := d.end(); err != nil {
		return Request{}, err
	}
	return r, nil
}

// AppendTo appends the canonical encoding: the fields in declaration order, with the last three packed into one byte.
// See [DecodeReply].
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

// DecodeReply decodes the output of [Reply.AppendTo]. Any other input yields an error that names the bad field. The
// reply doesn't alias b. An empty Value decodes as nil.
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
