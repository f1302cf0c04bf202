package probe

import (
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// A state behind a held lock may be half updated, so the scheduler does not record it. If a goroutine sleeps with the
// lock, the last state on the tape can therefore be seconds old. This file keeps a report from showing that state as the
// present one. It reads a Raft only while no goroutine runs, and never with the race detector.

// recordOutdated records when the last state on the tape becomes outdated, and when that ends. The caller holds mu.
func (inc *incarnation) recordOutdated() {
	switch {
	case raceDetectorOn:
	case inc.stateIsFresh && inc.isOutdated:
		inc.isOutdated = false
		emit(tape.Event{Kind: tape.Remark, Server: inc.globalID, Text: job.UpToDateRemark})
	case !inc.stateIsFresh && !inc.isOutdated && inc.reader.hasVisibleChange():
		inc.isOutdated = true
		emit(tape.Event{Kind: tape.Remark, Server: inc.globalID, Text: job.OutdatedRemark + inc.lockSite().String()})
	}
}

// recordLockedStates records the present state of each server that has changed it behind a held lock. A failure must
// follow and end the tape, because the judge only displays such a state. The caller holds mu.
func recordLockedStates() {
	if watchdog.endsRun { // beside the watchdog, a goroutine may be running
		return
	}
	for _, inc := range servers.running {
		if inc != nil && !raceDetectorOn && inc.stateIsLocked() {
			inc.recordUnfinishedState()
		}
	}
}

// recordUnfinishedState records a state that may be half updated, if it has changed. inc may be nil. A failure must
// follow. The caller holds mu.
func (inc *incarnation) recordUnfinishedState() {
	if inc == nil || raceDetectorOn || !inc.reader.raft.IsValid() {
		return
	}
	if state, changed := inc.reader.read(); changed {
		emit(tape.Event{Kind: tape.Remark, Server: inc.globalID, Text: job.LockedRemark + inc.lockSite().String()})
		inc.recordChange(state)
	}
}

// lockSite returns the call of Lock that keeps the state of the server locked. The caller holds mu.
func (inc *incarnation) lockSite() site {
	for _, m := range inc.reader.locks {
		if m.hasWriter() {
			return m.holders[0].site
		}
	}
	return inc.firstLock
}

// hasVisibleChange reports whether the term, the role, commitIndex or the log differs from the last read. Unlike read,
// it leaves the reader unchanged. The caller holds mu.
func (r *stateReader) hasVisibleChange() bool {
	if r.last == nil {
		return r.raft.IsValid()
	}
	l := layoutOf(pointee(r.raft.Type()))
	newRole := readRole(l.get(r.raft, job.Role)) != r.last.Role
	newCommit := l.readInt(r.raft, job.Commit) != r.last.Commit
	if r.hasNewTerm() || newRole || newCommit {
		return true
	}

	entries := l.get(r.raft, job.Log)
	if !entries.IsValid() || !r.shadow.IsValid() {
		return false
	}
	entries = entries.Slice(min(structs.dummyEntries, entries.Len()), entries.Len())
	return commonPrefix(r.shadow, entries) < max(entries.Len(), r.shadow.Len())
}
