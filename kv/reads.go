package kv

import "slices"

// Reads is the read mode of a server: the way in which it answers a Get (section 8;
// dissertation, 6.4). If the consensus node does not support [raft.Read], only ReadsByLog
// works: in the other modes, clients retry forever.
type Reads uint8

const (
	// ReadsByLog: a Get is a log entry, like any other operation.
	ReadsByLog Reads = iota
	// ReadsByIndex: the leader confirms with a round of heartbeats that it still leads,
	// and then reads its state at its commit index or later.
	ReadsByIndex
	// ReadsByLease: while the leader holds a lease, it reads its state immediately. This
	// is correct if the speeds of the clocks differ less than a limit. Without a lease,
	// it reads by index.
	ReadsByLease
)

var readsNames = [...]string{"log", "index", "lease"}

// String returns "log", "index" or "lease".
func (r Reads) String() string {
	if int(r) < len(readsNames) {
		return readsNames[r]
	}
	return "unknown way to read"
}

// ParseReads parses the result of [Reads.String].
func ParseReads(s string) (r Reads, ok bool) {
	if i := slices.Index(readsNames[:], s); i >= 0 {
		return Reads(i), true
	}
	return ReadsByLog, false
}
