package probe

import (
	"reflect"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// This file has the methods of incarnation that put the state of its Raft on the tape, with the lines that have made it.
//
// A state behind a held lock may be half updated, so the scheduler does not record it. If a goroutine sleeps with the
// lock, the last state on the tape can therefore be seconds old. recordOutdated keeps a report from showing that state
// as the present one. The probe reads a Raft only while no goroutine runs, and never with the race detector.

// attachRaft connects a server with the result of its Make. From now on, the scheduler reads its state.
// The caller holds mu.
func (inc *incarnation) attachRaft(raft, persister any) {
	_, hasKill := raft.(interface{ Kill() })
	servers.killable = hasKill && !Processes
	servers.byRaft.Store(raft, inc)

	inc.reader = stateReader{raft: reflect.ValueOf(raft), persister: reflect.ValueOf(persister), servers: len(inc.peers)}
	if !raceDetectorOn {
		inc.inspectRaft()
	}
	for _, w := range inc.writesInMake {
		inc.noteWrite(w)
	}
	inc.writesInMake = nil

	inc.mayHaveChanged.Store(true)
	wakeScheduler()
}

// inspectRaft finds the mutexes of a new Raft, and warns of the fields that it lacks. It also records a
// lastApplied that Make has restored, which is a common mistake. The caller holds mu.
func (inc *incarnation) inspectRaft() {
	raft := inc.reader.raft
	raftType := pointee(raft.Type())
	inc.reader.locks = stateLocks(raft)
	if !thisJob.Single {
		requireState(raftType)
	}
	lastApplied := layoutOf(raftType).readInt(raft, job.Applied)
	if lastApplied > 0 && inc.isRecorded() {
		emit(tape.Event{Kind: tape.Remark, Server: inc.globalID, N: lastApplied, Text: job.AppliedRemark})
	}
}

// beforeWrite notes an assignment, and lets the scheduler read the state after this step.
func (inc *incarnation) beforeWrite(w write) {
	mu.Lock()
	defer mu.Unlock()
	if w.meaning == job.Next {
		inc.nextIndexWrites.note(w, inc.reader.raft)
		return
	}

	switch {
	case w.meaning == job.OK: // the result of a reply is no part of the state
		inc.writeSites[job.OK] = w.at
	case inc.reader.raft.IsValid():
		inc.noteWrite(w)
	default:
		inc.writesInMake = append(inc.writesInMake, w)
	}
	inc.mayHaveChanged.Store(true)
	wakeScheduler()
}

// noteWrite notes the line of an assignment, if it changes the server's own state. The caller holds mu.
func (inc *incarnation) noteWrite(w write) {
	r := &inc.reader
	if !w.changes(r.raft) {
		return
	}
	// Many handlers assign the new term again when they grant a vote. That line has not raised it.
	if w.meaning == job.Term && r.hasNewTerm() {
		return
	}

	inc.writeSites[w.meaning] = w.at
	if w.meaning == job.Log && !r.logAssigned {
		r.logAssigned = true
		inc.firstLogWrite = w.at
	}
}

// stateIsLocked reports whether a blocked goroutine is in a critical section, and so may have left the
// state half changed. The caller holds mu.
func (inc *incarnation) stateIsLocked() bool {
	if len(inc.reader.locks) == 0 {
		return inc.locksHeld.Load() > 0
	}
	return slices.ContainsFunc(inc.reader.locks, (*RWMutex).hasWriter)
}

// recordState records the state of the server if it can be read and has changed. Only the scheduler
// calls it, while all other goroutines are blocked. The caller holds mu.
func (inc *incarnation) recordState() {
	makeReturned := inc.reader.raft.IsValid()
	inc.stateIsFresh = !raceDetectorOn && makeReturned && !inc.stateIsLocked()
	inc.recordOutdated()
	if !inc.stateIsFresh || !inc.mayHaveChanged.Swap(false) {
		return
	}
	inc.recordTermSite()
	if state, changed := inc.reader.read(); changed {
		inc.recordChange(state)
	}
}

// recordTermSite records the line that has changed the term since the last read of the state, if there is one.
// The state itself must follow. The caller holds mu.
func (inc *incarnation) recordTermSite() {
	at := inc.writeSites[job.Term]
	inc.writeSites[job.Term] = site{} // a later change without a hook, such as an atomic one, must not get this line
	if at != (site{}) && inc.reader.hasNewTerm() {
		emit(tape.Event{Kind: tape.Remark, Server: inc.globalID, Text: job.TermRemark + at.String()})
	}
}

// recordChange records a new state with the lines that have made it. The caller holds mu.
func (inc *incarnation) recordChange(state tape.State) {
	state.VoteSite = inc.writeSites[job.Vote].String()
	state.RoleSite = inc.writeSites[job.Role].String()
	state.CommitSite = inc.writeSites[job.Commit].String()
	state.LogSite = inc.writeSites[job.Log].String()
	if first := inc.firstLogWrite.String(); first != "" && first != state.LogSite {
		state.LogSite = first + ", then " + state.LogSite
	}
	emit(tape.Event{Kind: tape.Change, Server: inc.globalID, State: &state})
}

// hasVotedFor reports whether the last recorded state of a server has a vote. inc may be nil. The caller holds mu.
func (inc *incarnation) hasVotedFor(candidate, term int) bool {
	return inc != nil && inc.reader.last != nil && inc.reader.last.Vote == candidate && inc.reader.last.Term == term
}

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
