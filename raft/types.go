package raft

import (
	"fmt"
	"math/bits"
	"strconv"
	"time"
)

// ID identifies a server. Servers are numbered from 1; [None] means no server.
type ID uint16

// None is the zero ID. It means "no vote" or "leader unknown".
const None ID = 0

// MaxServers is the maximum number of servers in a [Config].
const MaxServers = 25

// String returns the server's name, such as "s1" for ID 1, and "nobody" for [None].
func (id ID) String() string {
	if id == None {
		return "nobody"
	}
	return "s" + strconv.Itoa(int(id))
}

// Term is a logical clock that numbers elections (section 5.1). It starts at 0,
// before the first election.
type Term uint64

// Index is a position in the log. The first entry has index 1; 0 is the position
// before it.
type Index uint64

// EntryKind is the type of a log entry.
type EntryKind uint8

const (
	// EntryCommand carries a service command in Data.
	EntryCommand EntryKind = iota
	// EntryNoOp is the empty entry that a new leader appends, so that entries from earlier terms can commit (section
	// 8).
	EntryNoOp
	// EntryConfig changes the cluster's membership. Its Data is encoded by [Config.AppendTo]. The service ignores these
	// entries.
	EntryConfig
)

// String returns "command", "no-op" or "configuration".
func (k EntryKind) String() string {
	switch k {
	case EntryCommand:
		return "command"
	case EntryNoOp:
		return "no-op"
	case EntryConfig:
		return "configuration"
	}
	return fmt.Sprintf("EntryKind(%d)", uint8(k))
}

// Entry is a log entry (section 5.3). Entries are shared, so Data must never be modified.
type Entry struct {
	Term  Term
	Index Index
	Kind  EntryKind
	Data  []byte
}

// Size returns the length of the entry's canonical encoding, in bytes.
func (e *Entry) Size() int {
	n := uint64(len(e.Data))
	return varintSize(uint64(e.Term)) + varintSize(uint64(e.Index)) + 1 + varintSize(n) + len(e.Data)
}

// varintSize returns the length of a varint, in bytes. Each byte holds seven bits.
func varintSize(v uint64) int { return (bits.Len64(v|1) + 6) / 7 }

// Snapshot is the service's state after the entry at Index. It replaces the log up to and including that entry (section
// 7). Snapshots are shared, so neither the struct nor its Data may be modified.
type Snapshot struct {
	Index  Index
	Term   Term   // term of the entry at Index
	Config Config // configuration at Index; if it has no voters, [Start.Servers] applies
	Data   []byte // the service's encoded state, opaque to the node
}

// HardState is the persistent state of Figure 2, except the log.
type HardState struct {
	Term Term // latest term that the server has seen
	Vote ID   // candidate that received this server's vote in Term, or None
}

// Timing holds the durations of a machine's timers.
type Timing struct {
	// Heartbeat is the interval between an idle leader's heartbeats.
	Heartbeat time.Duration
	// ElectionMin and ElectionMax are the inclusive bounds of the randomised election timeout (section 5.2).
	// ElectionMax must exceed the time that an election takes: two durable writes and a round trip.
	ElectionMin, ElectionMax time.Duration
	// Lease is how long a leader's lease lasts, measured from when it sends the heartbeats that confirm it
	// (dissertation, 6.4.1). If 0, it defaults to 90% of ElectionMin, which is safe as long as no clock runs more than
	// 10% faster than another.
	Lease time.Duration
}

// DefaultTiming suits links with a latency of up to about 10 ms. It uses the paper's election timeout of 150-300 ms,
// and heartbeats every 50 ms.
//
// Don't change it: a scenario or link that sets no timing would replay differently, and so would the lessons.
var DefaultTiming = Timing{
	Heartbeat:   50 * time.Millisecond,
	ElectionMin: 150 * time.Millisecond,
	ElectionMax: 300 * time.Millisecond,
}

// Limits bounds a machine's message sizes and its backlog of uncommitted entries. Sizes are in bytes of [Entry.Data] or
// snapshot data. Zero fields fall back to [DefaultLimits]. A machine may use its own limits instead.
type Limits struct {
	// Batch limits the total size of the entries in one AppendEntries. A single entry may exceed it.
	Batch int
	// Uncommitted limits the total size of a leader's uncommitted entries. Once it's reached, the leader answers
	// proposals with [Busy]. The proposal that crosses the limit may be any size, so that small commands can't starve a
	// large one.
	Uncommitted int
	// Chunk is the amount of snapshot data in one message. For a very large snapshot, a
	// machine may send larger chunks.
	Chunk int
}

// DefaultLimits suits commands of up to a few KiB.
var DefaultLimits = Limits{Batch: 256 << 10, Uncommitted: 16 << 20, Chunk: 64 << 10}

// OrDefault returns l with any zero or negative fields taken from [DefaultLimits].
func (l Limits) OrDefault() Limits {
	if l.Batch <= 0 {
		l.Batch = DefaultLimits.Batch
	}
	if l.Uncommitted <= 0 {
		l.Uncommitted = DefaultLimits.Uncommitted
	}
	if l.Chunk <= 0 {
		l.Chunk = DefaultLimits.Chunk
	}
	return l
}

// Quorum returns the size of a majority of n servers.
func Quorum(n int) int { return n/2 + 1 }
