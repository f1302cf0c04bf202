package probe

import (
	"hash/maphash"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// The probe can't decode the snapshots that the student's service takes, but it remembers the index of each. That lets
// the checkers notice if Raft later delivers the data with a different index.

// snapshotTable identifies the service's snapshots by hashing their data.
type snapshotTable struct {
	hashSeed maphash.Seed
	indexes  map[uint64]int // by hash; 0 if several indexes have that data
}

// snapshots is guarded by mu.
var snapshots = snapshotTable{hashSeed: maphash.MakeSeed(), indexes: map[uint64]int{}}

// Snapshot is the hook before the Raft's Snapshot method. Its parameters are the Raft, the index and the data. Up to
// 2020, students designed that method themselves, so the last two may have other types.
func Snapshot(_, indexArg, dataArg any) func(...any) {
	index, _ := indexArg.(int)
	data, isData := dataArg.([]byte)
	if !isData {
		return ignoreResults
	}

	mu.Lock()
	defer mu.Unlock()
	hash := maphash.Bytes(snapshots.hashSeed, data)
	if earlier, known := snapshots.indexes[hash]; known && earlier != index {
		index = 0
	}
	snapshots.indexes[hash] = index
	return ignoreResults
}

// snapshotRemark returns the event for a snapshot that the service gets from Raft or its Persister. N is the index at
// which the snapshot was taken, or 0 if unknown. The caller holds mu.
func snapshotRemark(server int, data []byte) tape.Event {
	index := snapshots.indexes[maphash.Bytes(snapshots.hashSeed, data)]
	return tape.Event{Kind: tape.Remark, Server: server, N: index, Text: job.SnapshotRemark}
}

// snapshotReader is implemented by the course's Persister.
type snapshotReader interface{ ReadSnapshot() []byte }

// savedSnapshot returns the snapshot in a Persister, or nil.
func savedSnapshot(persister any) []byte {
	if p, ok := persister.(snapshotReader); ok {
		return p.ReadSnapshot()
	}
	return nil
}
