package probe

import (
	"reflect"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// This file records a Raft's state on the tape, along with the source lines that produced it.
//
// While a lock is held, the state may be half updated, so the scheduler doesn't record it. If a goroutine sleeps with
// the lock, the last recorded state can be seconds old, and recordOutdated keeps reports from presenting it as current.
// The probe reads a Raft only while no goroutine is running, and never under the race detector.

// attachRaft associates inc with the Raft that Make returned, so that the scheduler can read its state. The caller
// holds mu.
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

// inspectRaft finds a new Raft's mutexes and warns about missing fields. It also records lastApplied if Make restored
// it, which is a common mistake. The caller holds mu.
func (inc *incarnation) inspectRaft() {
	raft := inc.reader.raft
	raftType := pointee(raft.Type())
	inc.reader.locks = stateLocks(raft)
	if !thisJob.Single {
		requireState(raftType)
		requireRoleConstants(layoutOf(raftType).get(raft, job.Role))
	}
	lastApplied := layoutOf(raftType).readInt(raft, job.Applied)
	if lastApplied > 0 && inc.isRecorded() {
		emit(tape.Event{Kind: tape.Remark, Server: inc.globalID, N: lastApplied, Text: job.AppliedRemark})
	}
}

// beforeWrite notes an assignment and asks the scheduler to reread the state after this step.
func (inc *incarnation) beforeWrite(w write) {
	mu.Lock()
	defer mu.Unlock()
	if w.meaning == job.Next {
		inc.nextIndexWrites.note(w, inc.reader.raft)
		return
	}
	if w.meaning == job.Match {
		inc.matchIndexWrites.note(w, inc.reader.raft)
		return
	}

	switch {
	case w.meaning == job.OK: // a reply's result isn't part of the state
		inc.writeSites[job.OK] = w.at
	case inc.reader.raft.IsValid():
		inc.noteWrite(w)
	default:
		inc.writesInMake = append(inc.writesInMake, w)
	}
	inc.mayHaveChanged.Store(true)
	wakeScheduler()
}

// noteWrite remembers w's site if it changes the server's own state. The caller holds mu.
func (inc *incarnation) noteWrite(w write) {
	r := &inc.reader
	if !w.changes(r.raft) {
		return
	}
	// Many handlers assign the new term again when granting a vote. Keep the line that actually raised it.
	if w.meaning == job.Term && r.hasNewTerm() {
		return
	}

	inc.writeSites[w.meaning] = w.at
	inc.hooked[w.meaning] = true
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

// recordState records the server's state if it can be read and has changed. Only the scheduler calls it, while all
// other goroutines are blocked. The caller holds mu.
func (inc *incarnation) recordState() {
	makeReturned := inc.reader.raft.IsValid()
	inc.stateIsFresh = !raceDetectorOn && makeReturned && !inc.stateIsLocked()
	inc.recordOutdated()
	if !inc.stateIsFresh || !inc.mayHaveChanged.Swap(false) {
		return
	}
	inc.recordTermSite()
	if state, changed := inc.readState(); changed {
		for peer := range state.Match {
			inc.matchIndexWrites.recordSite(&inc.reader, inc.globalID, peer)
		}
		inc.recordChange(state)
	}
}

// readState is like stateReader.read. If a field has changed without a hook, as in an atomic store, it also forgets the
// field's last assignment, because that older line isn't responsible for the new value. The caller holds mu.
func (inc *incarnation) readState() (state tape.State, changed bool) {
	if inc.reader.last == nil {
		recordGuessedMatch(inc.globalID, pointee(inc.reader.raft.Type()))
	}
	before := inc.reader.last
	lastIndex := inc.reader.log.Last()
	state, changed = inc.reader.read()

	forgetIf := func(f job.Field, differs bool) {
		if differs && !inc.hooked[f] {
			inc.writeSites[f] = site{}
		}
	}
	if changed && before != nil {
		forgetIf(job.Vote, state.Vote != before.Vote)
		forgetIf(job.Role, state.Role != before.Role)
		forgetIf(job.Commit, state.Commit != before.Commit)
		forgetIf(job.Log, len(state.Entries) > 0 || inc.reader.log.Last() != lastIndex)
	}
	clear(inc.hooked[:])
	return state, changed
}

// recordTermSite records the line, if any, that changed the term since the last read. The state must be recorded next.
// The caller holds mu.
func (inc *incarnation) recordTermSite() {
	at := inc.writeSites[job.Term]
	inc.writeSites[job.Term] = site{} // don't blame this line for a later unhooked change, such as an atomic store
	if at != (site{}) && inc.reader.hasNewTerm() {
		emit(tape.Event{Kind: tape.Remark, Server: inc.globalID, Text: job.TermRemark + at.String()})
	}
}

// recordChange records a new state with the lines that produced it. The caller holds mu.
func (inc *incarnation) recordChange(state tape.State) {
	state.VoteSite = inc.writeSites[job.Vote].String()
	state.RoleSite = inc.writeSites[job.Role].String()
	state.CommitSite = inc.writeSites[job.Commit].String()
	state.LogSite = inc.writeSites[job.Log].String()
	if first := inc.firstLogWrite.String(); first != "" && state.LogSite != "" && first != state.LogSite {
		state.LogSite = first + ", then " + state.LogSite
	}
	emit(tape.Event{Kind: tape.Change, Server: inc.globalID, State: &state})
}

// hasVotedFor reports whether the last recorded state shows a vote for candidate in term. inc may be nil. The caller
// holds mu.
func (inc *incarnation) hasVotedFor(candidate, term int) bool {
	return inc != nil && inc.reader.last != nil && inc.reader.last.Vote == candidate && inc.reader.last.Term == term
}

// recordOutdated emits a remark when the recorded state goes stale, and another when it's current again. The caller
// holds mu.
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

// recordLockedStates records each state that has changed under a lock that's still held. Such states are only for
// display, so a failure must follow and end the tape. The caller holds mu.
func recordLockedStates() {
	if watchdog.endsRun { // another goroutine may be running alongside the watchdog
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
	if state, changed := inc.readState(); changed {
		emit(tape.Event{Kind: tape.Remark, Server: inc.globalID, Text: job.LockedRemark + inc.lockSite().String()})
		inc.recordChange(state)
	}
}

// lockSite returns the Lock call that is holding the server's state. The caller holds mu.
func (inc *incarnation) lockSite() site {
	for _, m := range inc.reader.locks {
		if m.hasWriter() {
			return m.holders[0].site
		}
	}
	return inc.firstLock
}
