package recording

import (
	"bytes"
	"slices"

	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// The tape has only the states of a server, but the simulation needs the effects of its steps too: saves for the disk,
// and applies for the service. The functions here change a state, and derive these effects from the difference.
// Their state must come from timeline.edit, which returns a copy that only the newest step has.

// state is the part of a raft.Status that a recording has.
type state struct {
	role            raft.Role
	vote, leader    raft.ID
	votes           serverSet // those that a candidate has received
	term            raft.Term
	commit, applied raft.Index
	snapshot        *raft.Snapshot // never nil
	log             []raft.Entry   // the entries after the snapshot; states share its array
	next, match     []int          // nextIndex and matchIndex of a leader, by ID-1
	detail          *detail        // nil in a lab
}

func (st *state) last() raft.Index { return st.snapshot.Index + raft.Index(len(st.log)) }

func (st *state) hardState() raft.HardState { return raft.HardState{Term: st.term, Vote: st.vote} }

// entryAt needs an index after the snapshot, and up to last.
func (st *state) entryAt(i raft.Index) *raft.Entry { return &st.log[i-st.snapshot.Index-1] }

// entriesBetween returns the entries with after < Index <= upTo, without a copy.
func (st *state) entriesBetween(after, upTo raft.Index) []raft.Entry {
	return st.log[after-st.snapshot.Index : upTo-st.snapshot.Index]
}

// lastAppliedOrCompacted returns the last index that is applied or compacted.
func (st *state) lastAppliedOrCompacted() raft.Index { return max(st.applied, st.snapshot.Index) }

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

// setRoleAndVote updates the state of the server self. An unknown role, which is negative, keeps the old one.
func (st *state) setRoleAndVote(to *tape.State, self raft.ID, servers int) {
	if to.Role >= 0 {
		st.role = raft.Role(to.Role)
	}
	if st.role == raft.Leader {
		st.leader = self
	} else if st.leader == self {
		st.leader = raft.None
	}

	st.vote = raft.None
	if to.Vote >= 0 && to.Vote < servers {
		st.vote = serverID(to.Vote)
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
		st.moveSnapshot(base, b.snapshotTerms)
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
		b.budget.spend(keep)                // the cost of that copy
	}
	for _, e := range added {
		st.log = append(st.log, b.commands.entry(e, st.last()+1))
	}

	if truncates || len(added) > 0 || base < oldBase {
		save.From = base + raft.Index(keep) + 1
		save.Entries = slices.Clip(st.log[keep:])
	}
	return save
}

// moveSnapshot makes the snapshot end at another index. If the log has that index, it keeps the later
// entries. Otherwise it becomes empty. terms has the term of each snapshot so far: a server that compacts its
// log adds it, and one that receives the snapshot finds it there.
func (st *state) moveSnapshot(base raft.Index, terms map[raft.Index]raft.Term) {
	var kept []raft.Entry
	if base > st.snapshot.Index && base <= st.last() {
		kept = st.entriesBetween(base, st.last())
		if terms[base] == 0 {
			terms[base] = st.entryAt(base).Term
		}
	}
	st.snapshot = &raft.Snapshot{Index: base, Term: terms[base]}
	st.log = kept
}

func (b *builder) isSameEntry(have *raft.Entry, e tape.Entry) bool {
	return have.Term == toTerm(e.Term) && bytes.Equal(have.Data, b.commands.entry(e, have.Index).Data)
}

// changeIndexes follows changeLog. It keeps commit and applied within the new log.
func (b *builder) changeIndexes(st *state, to *tape.State) {
	if known := to.Commit >= 0; known {
		st.commit = toIndex(to.Commit)
	}
	st.commit = min(st.commit, st.last())
	st.applied = min(st.applied, st.last())
	st.next, st.match = to.Next, to.Match

	if st.applied < st.snapshot.Index { // the service takes over the snapshot
		st.applied = st.snapshot.Index
		b.highestApplied = max(b.highestApplied, st.applied)
		b.track.applies.add().Snapshot = st.snapshot
	}
}

// addSave adds the result of changeLog to the newest step, with the new term and vote, unless nothing has changed.
func (t *track) addSave(save raft.Save, before, after raft.HardState) (added bool) {
	logChanged := save.Snapshot != nil || save.From != 0
	if !logChanged && after == before {
		return false
	}
	save.State = after
	*t.saves.add() = save
	return true
}

// addApply adds the effect that applies the next entries of a log, up to last. It does not change st.
func (b *builder) addApply(st *state, last raft.Index) {
	b.track.applies.add().Entries = slices.Clip(st.entriesBetween(st.lastAppliedOrCompacted(), last))
	b.highestApplied = max(b.highestApplied, last)
}
