package kv

import "slices"

// Reads is a server's read mode, which determines how it serves a Get (section 8; dissertation, 6.4). If the consensus
// node doesn't support [raft.Read], only ReadsByLog works, and the other modes leave clients retrying forever.
type Reads uint8

const (
	// ReadsByLog sends each Get through the log, like any other operation.
	ReadsByLog Reads = iota
	// ReadsByIndex makes the leader confirm its leadership with a round of heartbeats, then read its state as of its
	// commit index or later.
	ReadsByIndex
	// ReadsByLease lets the leader read its state immediately while it holds a lease, and falls back to ReadsByIndex
	// otherwise. Its safety depends on bounded clock drift.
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

// ParseReads parses the output of [Reads.String].
func ParseReads(s string) (r Reads, ok bool) {
	if i := slices.Index(readsNames[:], s); i >= 0 {
		return Reads(i), true
	}
	return ReadsByLog, false
}
