package probe

import (
	"bytes"
	"fmt"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// In our Raft-only tests, the minimal service detects snapshots that arrive on applyCh with the wrong data. The send is
// rarely at fault, because a follower just passes on the leader's bytes. This file traces those bytes back through
// InstallSnapshot to the call that put them in a Persister.

// snapshotSave is the Persister call that first stored data as the snapshot.
type snapshotSave struct {
	server int
	data   []byte
	at     site
	time   time.Duration
}

// saves holds each server's last snapshotSave, and survives restarts. It is guarded by mu.
var saves = map[int]*snapshotSave{}

// snapshotTransfer describes an InstallSnapshot.
type snapshotTransfer struct {
	sender int
	index  int
	data   []byte
	at     site
	save   *snapshotSave // the sender's last save, or nil
}

// followsSnapshots reports whether snapshots are traced: the minimal service must be taking them, and hooks must be
// free to take mu.
func followsSnapshots() bool { return thisJob.Snapshots && !thisJob.Service && !raceDetectorOn }

// Save is the hook before the Persister method that saves state and a snapshot. Most calls just save the same snapshot
// again, so it notes only the first call with new data, or the first after forgetSave.
func Save(_ any, _, snapshot []byte) func(...any) {
	inc := currentServer()
	at := caller(1) // skip package build's wrapper
	inc.beforeSave(at)
	if followsSnapshots() && inc.isRecorded() {
		mu.Lock()
		defer mu.Unlock()
		if !saves[inc.id].has(snapshot) {
			saves[inc.id] = &snapshotSave{server: inc.id, data: bytes.Clone(snapshot), at: at, time: now()}
		}
	}
	return func(...any) { afterSave(inc, at) }
}

// forgetSave is called before a server takes a new snapshot, so that its next save gets the blame if it stores the old
// data. The caller holds mu.
func forgetSave(server int) { delete(saves, server) }

// has reports whether s stored exactly this data. s may be nil.
func (s *snapshotSave) has(data []byte) bool { return s != nil && bytes.Equal(s.data, data) }

// originOf returns evidence of how a bad snapshot reached the server's applyCh. transfer is the last InstallSnapshot
// that the server received, or nil. The caller holds mu.
func originOf(m applyMsg, server int, transfer *snapshotTransfer) []job.Line {
	fromLeader := transfer != nil && transfer.index == m.index && bytes.Equal(transfer.data, m.snapshot)
	if !fromLeader {
		return saves[server].evidenceFor(m.snapshot)
	}
	text := fmt.Sprintf("%s sent these bytes to %s", job.Name(transfer.sender), job.Name(server))
	return append(transfer.save.evidenceFor(m.snapshot), job.Line{Text: text, Site: transfer.at.studentCalls(), NamesServer: true})
}

// evidenceFor describes s if it stored this data, and otherwise returns nil. s may be nil.
func (s *snapshotSave) evidenceFor(data []byte) []job.Line {
	if !s.has(data) {
		return nil
	}
	text := fmt.Sprintf("%s saved these bytes as its snapshot at %s", job.Name(s.server), job.Time(s.time))
	return []job.Line{{Text: text, Site: s.at.allStudentCalls(), NamesServer: true}}
}
