package probe

import (
	"hash/maphash"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

var (
	// snapshotIndexes has the index of each snapshot of the service, by the hash of its data. It is 0
	// if several indexes have that data. It is guarded by mu.
	snapshotIndexes = map[uint64]int{}
	snapshotSeed    = maphash.MakeSeed()
)

// Snapshot is called before the Raft's Snapshot. Up to 2020, that method can have other parameters.
func Snapshot(_, first, second any) func(...any) {
	index, _ := first.(int)
	if data, ok := second.([]byte); ok {
		defer locked()()
		hash := maphash.Bytes(snapshotSeed, data)
		if old, known := snapshotIndexes[hash]; known && old != index {
			index = 0
		}
		snapshotIndexes[hash] = index
	}
	return ignoreResults
}

// snapshotRemark returns the event for data that the service gets from Raft. The caller holds mu.
func snapshotRemark(server int, data []byte) tape.Event {
	return tape.Event{Kind: tape.Remark, Server: server, N: snapshotIndexes[maphash.Bytes(snapshotSeed, data)], Text: job.SnapshotRemark}
}

func savedSnapshot(persister any) []byte {
	if p, ok := persister.(interface{ ReadSnapshot() []byte }); ok {
		return p.ReadSnapshot()
	}
	return nil
}
