package spy

import (
	"fmt"
	"slices"

	"raftarium/internal/conformance/describe"
	"raftarium/raft"
)

// storedLog is a log in memory or on a disk.
type storedLog struct {
	snapshotIndex raft.Index
	snapshotTerm  raft.Term // 0 if unknown
	entries       []raft.Entry
}

func logOnDisk(disk raft.Start) storedLog {
	if disk.Snapshot == nil {
		return storedLog{entries: disk.Log}
	}
	return storedLog{disk.Snapshot.Index, disk.Snapshot.Term, disk.Log}
}

// commonPrefix returns the index up to which l matches other, which must not be compacted.
func (l storedLog) commonPrefix(other []raft.Entry) raft.Index {
	has := func(index raft.Index, term raft.Term) bool {
		return slices.ContainsFunc(other, func(e raft.Entry) bool { return e.Index == index && e.Term == term })
	}
	if l.snapshotTerm != 0 && !has(l.snapshotIndex, l.snapshotTerm) {
		return 0
	}
	shared := l.snapshotIndex
	for _, e := range l.entries {
		if e.Index == shared+1 && has(e.Index, e.Term) {
			shared++
		}
	}
	return shared
}

func (l storedLog) last() raft.Index {
	if n := len(l.entries); n > 0 {
		return l.entries[n-1].Index
	}
	return l.snapshotIndex
}

func (l storedLog) isPrefixOf(other []raft.Entry) bool { return l.commonPrefix(other) == l.last() }

func (l storedLog) String() string {
	text := describe.Entries(l.entries)
	if l.snapshotTerm != 0 {
		return fmt.Sprintf("a snapshot up to index %d of term %d, and %s", l.snapshotIndex, l.snapshotTerm, text)
	}
	return text
}
