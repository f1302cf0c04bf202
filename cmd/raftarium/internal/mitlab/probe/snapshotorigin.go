package probe

import (
	"bytes"
	"fmt"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// In our tests of Raft alone, the minimal service notices a snapshot with the wrong data on applyCh. The send on that
// channel is rarely at fault, because a follower only passes on the leader's bytes. This file follows these bytes back
// through InstallSnapshot to the call that has put them into a Persister.

// snapshotSave is the call of a Persister that has begun to store some data as the snapshot.
type snapshotSave struct {
	server int
	data   []byte
	at     site
	time   time.Duration
}

// saves has the last snapshotSave of each server, also from before a restart. It is guarded by mu.
var saves = map[int]*snapshotSave{}

// snapshotTransfer describes an InstallSnapshot.
type snapshotTransfer struct {
	sender int
	index  int
	data   []byte
	at     site
	save   *snapshotSave // the sender's last one, or nil
}

// followsSnapshots reports whether the run has the minimal service with snapshots, and allows a hook to take mu.
func followsSnapshots() bool { return thisJob.Snapshots && !thisJob.Service && !raceDetectorOn }

// Save is the hook before the method of the Persister that saves a state and a snapshot. Most calls only save the
// same snapshot again, so it notes only the first call with new data, or after forgetSave.
func Save(_ any, _, snapshot []byte) func(...any) {
	inc := currentServer()
	if !followsSnapshots() || !inc.isRecorded() {
		return ignoreResults
	}
	mu.Lock()
	defer mu.Unlock()
	if !saves[inc.id].has(snapshot) {
		at := caller(1) // skips the wrapper that package build has put around the method
		saves[inc.id] = &snapshotSave{server: inc.id, data: bytes.Clone(snapshot), at: at, time: now()}
	}
	return ignoreResults
}

// forgetSave prepares for a new snapshot on a server. If its next save has the old data, that call is at fault.
// The caller holds mu.
func forgetSave(server int) { delete(saves, server) }

// has reports whether a save has stored some data. s may be nil.
func (s *snapshotSave) has(data []byte) bool { return s != nil && bytes.Equal(s.data, data) }

// originOf returns the evidence for the way of a wrong snapshot to a server's applyCh. transfer is the last
// InstallSnapshot that has reached this server, or nil. The caller holds mu.
func originOf(m applyMsg, server int, transfer *snapshotTransfer) []job.Line {
	fromLeader := transfer != nil && transfer.index == m.index && bytes.Equal(transfer.data, m.snapshot)
	if !fromLeader {
		return saves[server].evidenceFor(m.snapshot)
	}
	text := fmt.Sprintf("%s has sent these bytes to %s", job.Name(transfer.sender), job.Name(server))
	return append(transfer.save.evidenceFor(m.snapshot), job.Line{Text: text, Site: transfer.at.studentCalls(), NamesServer: true})
}

// evidenceFor returns a line for the save if it has stored some data, and otherwise none. s may be nil.
func (s *snapshotSave) evidenceFor(data []byte) []job.Line {
	if !s.has(data) {
		return nil
	}
	// The Persister is often called through two helpers, so this line shows all calls of its site.
	calls := thisJob.Tree.Site(frames(s.at[:]), len(s.at))
	text := fmt.Sprintf("%s has saved these bytes as its snapshot at %s", job.Name(s.server), job.Time(s.time))
	return []job.Line{{Text: text, Site: calls, NamesServer: true}}
}
