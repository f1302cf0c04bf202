package probe

import (
	"hash/maphash"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// The probe cannot decode the snapshots of the student's service. But it remembers the index at which the
// service has made each one. So the judge can tell if Raft later delivers that data with another index.

// snapshotTable identifies the snapshots of the service by the hash of their data.
type snapshotTable struct {
	hashSeed maphash.Seed
	indexes  map[uint64]int // by hash; 0 if several indexes have that data
}

// snapshots is guarded by mu.
var snapshots = snapshotTable{hashSeed: maphash.MakeSeed(), indexes: map[uint64]int{}}

// Snapshot is the hook before the Raft's method Snapshot. Its parameters are the Raft, the index and the data.
// Up to 2020, students designed that method themselves, so the last two may have other types.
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

// snapshotRemark returns the event for a snapshot that the service gets from Raft or from its Persister. The event
// has the index at which the data was made, or 0 if that is unknown. The caller holds mu.
func snapshotRemark(server int, data []byte) tape.Event {
	index := snapshots.indexes[maphash.Bytes(snapshots.hashSeed, data)]
	return tape.Event{Kind: tape.Remark, Server: server, N: index, Text: job.SnapshotRemark}
}

// snapshotReader is the course's Persister.
type snapshotReader interface{ ReadSnapshot() []byte }

// savedSnapshot returns the snapshot in a Persister, or nil.
func savedSnapshot(persister any) []byte {
	if p, ok := persister.(snapshotReader); ok {
		return p.ReadSnapshot()
	}
	return nil
}
