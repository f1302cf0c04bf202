package recording

import (
	"bytes"
	"slices"

	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// This file handles the events Change and Apply. The tape has only states, but the simulation needs
// effects too: saves for the disk that it shows while a server is down, and applies for the service.
// The builder derives them from the difference between two states.
//
// A tape comes either from real processes or from a lab, which is a student's Raft. The first kind is exact. The
// second may lack fields and hide no-ops, so changeLab and applyLab infer what is missing.

// toIndex and toTerm convert a number from the tape, which may be tape.Unknown or out of range.
func toIndex(n int) raft.Index { return raft.Index(min(max(n, 0), 2*tape.MaxEvents)) }
func toTerm(n int) raft.Term   { return raft.Term(max(n, 0)) }

// enterTerm makes a server a follower without a vote or a leader, if the term is another one.
func (st *state) enterTerm(t raft.Term) {
	if t != st.term {
		st.term = t
		st.role = raft.Follower
		st.vote = raft.None
		st.leader = raft.None
		st.votes = 0
	}
}

// change gives a server a new state from the tape.
func (b *builder) change(s *server, to *tape.State) {
	s.termUnknown = to.Term < 0
	s.roleUnknown = to.Role < 0
	s.commitUnknown = to.Commit < 0

	st := b.edit(s)
	before := st.hardState()
	if b.playback.Real() {
		b.addSave(s, before, b.changeReal(s, st, to))
		s.saveCounts = append(s.saveCounts, s.saved) // for the events tape.Synced
	} else {
		b.addSave(s, before, b.changeLab(s, st, to))
	}

	if !s.commitUnknown {
		st.commit = toIndex(to.Commit)
	}
	st.commit = min(st.commit, st.last())
	st.applied = min(st.applied, st.last())
	st.next, st.match = to.Next, to.Match

	if st.applied < st.snapshot.Index { // the service takes over the snapshot
		st.applied = st.snapshot.Index
		b.highestApplied = max(b.highestApplied, st.applied)
		b.applies.add().Snapshot = st.snapshot
	}
}

// changeLab sets the term, the role, the vote and the log in st, the new state of a lab's server.
// It returns the change of the log as a save.
func (b *builder) changeLab(s *server, st *state, to *tape.State) raft.Save {
	if !s.termUnknown {
		st.enterTerm(toTerm(to.Term))
	}
	b.changeRoleAndVote(s, st, to)

	// The tape can have a compaction before the applies of the same instant. The first snapshot of
	// an entry comes from the server's own service, so this server has applied the entry.
	base := toIndex(to.Base)
	appliedNowhere := base > max(b.highestApplied, st.lastAppliedOrCompacted())
	if appliedNowhere && base <= st.last() {
		b.addApply(st, base)
	}
	return b.changeLog(st, to)
}

// changeReal is changeLab for a real process.
func (b *builder) changeReal(s *server, st *state, to *tape.State) raft.Save {
	if !s.termUnknown {
		st.term = toTerm(to.Term) // its leader and its votes are recorded, so they need no reset
	}
	b.changeRoleAndVote(s, st, to)

	save := b.changeLog(st, to)
	if firstSinceBoot := len(s.saveCounts) == 0; firstSinceBoot {
		// The real disk may have writes whose end is not recorded, so replace the whole simulated disk at once.
		save = raft.Save{Snapshot: st.snapshot, From: st.snapshot.Index + 1, Entries: slices.Clip(st.log)}
		*b.remarks.add() = remark{kind: tape.Synced, synced: 1}
	}
	return save
}

func (b *builder) changeRoleAndVote(s *server, st *state, to *tape.State) {
	if !s.roleUnknown {
		st.role = raft.Role(to.Role)
	}
	if st.role == raft.Leader {
		st.leader = s.id
	} else if st.leader == s.id {
		st.leader = raft.None
	}

	st.vote = raft.None
	if to.Vote >= 0 && to.Vote < len(b.servers) {
		st.vote = serverID(to.Vote)
	}
}

// addSave completes a save with the server's term and vote, and adds it unless it changes nothing.
func (b *builder) addSave(s *server, before raft.HardState, save raft.Save) {
	save.State = s.state.hardState()
	logChanged := save.Snapshot != nil || save.From != 0
	if logChanged || save.State != before {
		*b.saves.add() = save
		s.saved++
	}
}

// changeLog updates the snapshot and the log of st, and returns the save that does the same to a disk.
//
// For example, the log has a, b, c, d at the indexes 1 to 4, and the tape has Base 1, Keep 1 and the
// Entries c, x. The snapshot takes a, Keep covers b, and c is already there. So the log becomes b, c, x,
// and the save has the snapshot, From 4, and the entry x.
func (b *builder) changeLog(st *state, to *tape.State) (save raft.Save) {
	base, oldBase := toIndex(to.Base), st.snapshot.Index
	if base != oldBase {
		b.moveSnapshot(st, base)
		save.Snapshot = st.snapshot
	}

	// After a restart, the tape repeats the whole log. Entries that the log already has are no change.
	keep := min(to.Keep, len(st.log))
	added := to.Entries
	for len(added) > 0 && keep < len(st.log) && b.isSameEntry(&st.log[keep], added[0]) {
		keep++
		added = added[1:]
	}

	truncates := keep < len(st.log)
	if truncates {
		st.log = slices.Clip(st.log[:keep]) // earlier states share the array, so the next append must copy it
		b.spend(keep, 0)
	}
	for _, e := range added {
		st.log = append(st.log, b.entry(e, st.last()+1))
	}

	if truncates || len(added) > 0 || base < oldBase {
		save.From = base + raft.Index(keep) + 1
		save.Entries = slices.Clip(st.log[keep:])
	}
	return save
}

// moveSnapshot makes the snapshot end at another index. If the log has that index, it keeps the later
// entries. Otherwise it becomes empty.
func (b *builder) moveSnapshot(st *state, base raft.Index) {
	var kept []raft.Entry
	if base > st.snapshot.Index && base <= st.last() {
		kept = st.entriesBetween(base, st.last())
		if b.snapshotTerms[base] == 0 {
			b.snapshotTerms[base] = st.entryAt(base).Term
		}
	}
	st.snapshot = &raft.Snapshot{Index: base, Term: b.snapshotTerms[base]}
	st.log = kept
}

func (b *builder) isSameEntry(have *raft.Entry, e tape.Entry) bool {
	return have.Term == toTerm(e.Term) && bytes.Equal(have.Data, b.entry(e, have.Index).Data)
}

// applyReal handles an Apply of a real process. It ignores one that matches no unapplied entry of the log.
func (b *builder) applyReal(s *server, index raft.Index) {
	if st := b.edit(s); index > st.lastAppliedOrCompacted() && index <= st.last() {
		b.addApply(st, index)
		st.applied = index
	}
}

// applyLab applies and commits a lab's log up to the next entry with a label, if there is one. If the Raft hides
// no-ops from its service, that entry comes after the reported index: in the log no-op, x, y, the service
// reports x at index 1, and the search finds it at index 2.
func (b *builder) applyLab(s *server, reported raft.Index, label []byte) {
	const maxNoOps = 1000
	const comparisonsPerCopy, bytesPerCopy = 16, 1024 // the budget counts copies of entries, and a comparison costs less

	st := s.state
	done := st.lastAppliedOrCompacted()
	first := max(reported, done+1)
	last := min(st.last(), done+maxNoOps)
	if reported <= done && !s.commitUnknown {
		last = min(last, st.commit) // a repeated apply must not commit a later entry with an equal command
	}

	for i := first; i <= last; i++ {
		if b.hasLabel(st.entryAt(i), label) {
			st = b.edit(s)
			b.addApply(st, i)
			st.applied = i
			st.commit = max(st.commit, i)
			return
		}
		if compared := i - first + 1; compared%comparisonsPerCopy == 0 {
			b.spend(1+len(label)/bytesPerCopy, 0)
		}
	}
}

// addApply adds the effect that applies the next entries of a log, up to last. It does not change st.
func (b *builder) addApply(st *state, last raft.Index) {
	b.applies.add().Entries = slices.Clip(st.entriesBetween(st.lastAppliedOrCompacted(), last))
	b.highestApplied = max(b.highestApplied, last)
}
