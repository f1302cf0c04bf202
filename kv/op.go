package kv

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"strconv"

	"raftarium/raft"
)

// ClientID identifies a client. Clients are numbered from 1; 0 is no client. Without
// registered sessions, an ID must never be reused, not even in a later run of the
// program: the service would treat the operations of the second client as duplicates.
type ClientID uint32

// String returns the client's name, such as "c1" for ID 1.
func (id ClientID) String() string { return "c" + strconv.FormatUint(uint64(id), 10) }

// Kind is the type of an operation.
type Kind uint8

// The operations.
const (
	Get    Kind = iota + 1 // reads the value of Key, or "" if there is none
	Put                    // sets the value of Key
	Append                 // appends Value to the value of Key
	// Register opens a session (dissertation 6.3). The client sends it on its own; users
	// do not invoke it. Its Value is [ClientStart].Nonce.
	Register
	// Expire ends the session Command.Session of the client Command.Client. An operator
	// lets a leader propose it. No client sends it or waits for a reply, and its sequence
	// number is 0. It changes no value. If clients do not register, it has no effect.
	Expire
	// CompareAndSwap sets the value of Key to Value if it equals Old. A missing key equals
	// "". A failed comparison is a result: see [Reply].Swapped. Servers and clients opt in:
	// see [ServerStatus] and [ClientStatus].
	CompareAndSwap
)

// Writes reports whether an operation of this kind can change a value.
func (k Kind) Writes() bool { return k == Put || k == Append || k == CompareAndSwap }

var kindNames = [...]string{Get: "get", Put: "put", Append: "append", Register: "register", Expire: "expire", CompareAndSwap: "cas"}

// String returns "get", "put", "append", "register", "expire" or "cas".
func (k Kind) String() string {
	if k >= Get && int(k) < len(kindNames) {
		return kindNames[k]
	}
	return fmt.Sprintf("Kind(%d)", uint8(k))
}

// Op is an operation that a user of the client invokes.
type Op struct {
	Kind  Kind
	Key   string
	Value string // empty for Get
	Old   string // the value that a CompareAndSwap expects; other kinds ignore it
}

// String returns the operation in the syntax of the action language. Only the empty
// values of a CompareAndSwap have quotes.
func (o Op) String() string {
	if o.Kind == Register || o.Kind == Expire {
		return o.Kind.String()
	}
	if o.Kind == Get {
		return "get " + o.Key
	}
	if o.Kind == CompareAndSwap {
		return "cas " + o.Key + " " + cmp.Or(o.Old, `""`) + " " + cmp.Or(o.Value, `""`)
	}
	return o.Kind.String() + " " + o.Key + " " + o.Value
}

// Command is the content of a log entry of the service: an operation and its client.
// Client and Seq identify the operation across all its tries. A client continues to count
// in a new session.
type Command struct {
	Client ClientID
	Seq    uint64
	Op     Op
	// Session is the session of the operation: the index of the entry that registered it,
	// or 0 without registered sessions.
	Session raft.Index
	// Lowest is the lowest sequence number that the client still waits for. It
	// acknowledges the replies to all lower ones. 0 means Seq, for a client with one
	// outstanding operation at a time.
	Lowest uint64
}

// InSession is a flag in the byte of the kind. If it is set, Session and Lowest follow.
const InSession = 0x80

// AppendTo appends the canonical encoding, which [DecodeCommand] decodes: client, seq,
// kind, session and lowest (unless both are 0), key, value, and Old (only for a
// CompareAndSwap). Numbers are minimal unsigned varints, and strings follow their length.
func (c *Command) AppendTo(b []byte) []byte {
	key, value := len(c.Op.Key), len(c.Op.Value)
	if uint64(c.Client) < 0x80 && c.Seq-0x80 < 1<<14-0x80 && c.Session|raft.Index(c.Lowest) == 0 && key|value < 0x80 && c.Op.Kind != CompareAndSwap {
		// Fast path for most commands: one append instead of one for each field, because
		// each checks the capacity.
		b = append(b, byte(c.Client), byte(c.Seq)|0x80, byte(c.Seq>>7), byte(c.Op.Kind), byte(key))
		b = append(append(b, c.Op.Key...), byte(value))
		return append(b, c.Op.Value...)
	}
	return c.appendAny(b)
}

// appendAny implements AppendTo for all commands.
func (c *Command) appendAny(b []byte) []byte {
	b = binary.AppendUvarint(b, uint64(c.Client))
	b = binary.AppendUvarint(b, c.Seq)
	if c.Session|raft.Index(c.Lowest) != 0 {
		b = append(b, byte(c.Op.Kind)|InSession)
		b = binary.AppendUvarint(b, uint64(c.Session))
		b = binary.AppendUvarint(b, c.Lowest)
	} else {
		b = append(b, byte(c.Op.Kind))
	}
	b = appendString(appendString(b, c.Op.Key), c.Op.Value)
	if c.Op.Kind == CompareAndSwap {
		b = appendString(b, c.Op.Old)
	}
	return b
}

// DecodeCommand decodes the result of [Command.AppendTo]. For all other input, it returns
// an error that names the field. The command shares no memory with b.
func DecodeCommand(b []byte) (Command, error) {
	d := decoder{typeName: "command", buf: b}
	c := d.command()
	if err := d.end(); err != nil {
		return Command{}, err
	}
	return c, nil
}

func appendString(b []byte, s string) []byte {
	b = binary.AppendUvarint(b, uint64(len(s)))
	return append(b, s...)
}
