package kv

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"strconv"

	"raftarium/raft"
)

// ClientID identifies a client. IDs start at 1, and 0 means no client. Unless clients register sessions, an ID must
// never be reused, even in a later run of the program, because the service would treat the second client's operations
// as duplicates.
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
	// Register opens a session (dissertation 6.3). The client sends it automatically; users don't invoke it. Its Value
	// is [ClientStart.Nonce].
	Register
	// Expire ends the session identified by Command.Client and Command.Session, without changing the store. A leader
	// proposes it at an operator's request, so its sequence number is 0 and no client awaits a reply. It has no effect
	// unless clients register sessions.
	Expire
	// CompareAndSwap sets Key to Value if its current value equals Old. A missing key counts as "". A failed comparison
	// isn't an error; see [Reply.Swapped]. Servers and clients opt in through [ServerStatus] and [ClientStatus].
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

// Op is an operation on the key-value store.
type Op struct {
	Kind  Kind
	Key   string
	Value string // empty for Get
	Old   string // the value that a CompareAndSwap expects; other kinds ignore it
}

// String formats the operation in the action language's syntax. Nothing is quoted except a CompareAndSwap's empty
// values.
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

// Command is what the service stores in a log entry: an operation and its client. Client and Seq identify the operation
// across retries. Seq doesn't reset when the client opens a new session.
type Command struct {
	Client ClientID
	Seq    uint64
	Op     Op
	// Session identifies the operation's session by the log index of its registration. It's 0 if clients don't
	// register.
	Session raft.Index
	// Lowest is the lowest sequence number that the client is still waiting for, and implicitly acknowledges all
	// earlier replies. A client that runs one operation at a time can leave it 0, which means Seq.
	Lowest uint64
}

// InSession is a flag in an encoded command's kind byte, indicating that Session and Lowest follow.
const InSession = 0x80

// AppendTo appends the canonical encoding, which [DecodeCommand] decodes: client, seq, kind, session and lowest (unless
// both are 0), key, value, and Old (only for a CompareAndSwap). Numbers are minimal unsigned varints, and strings are
// length-prefixed.
func (c *Command) AppendTo(b []byte) []byte {
	key, value := len(c.Op.Key), len(c.Op.Value)
	if uint64(c.Client) < 0x80 && c.Seq-0x80 < 1<<14-0x80 && c.Session|raft.Index(c.Lowest) == 0 && key|value < 0x80 && c.Op.Kind != CompareAndSwap {
		// Fast path for typical commands. Appending several fields at once saves capacity checks.
		b = append(b, byte(c.Client), byte(c.Seq)|0x80, byte(c.Seq>>7), byte(c.Op.Kind), byte(key))
		b = append(append(b, c.Op.Key...), byte(value))
		return append(b, c.Op.Value...)
	}
	return c.appendSlow(b)
}

// appendSlow is the general case of AppendTo.
func (c *Command) appendSlow(b []byte) []byte {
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

// DecodeCommand decodes the output of [Command.AppendTo]. Any other input yields an error that names the bad field. The
// command doesn't alias b.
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
