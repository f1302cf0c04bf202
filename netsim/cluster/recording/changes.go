package recording

import (
	"bytes"
	"slices"

	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// stateDiffer derives a step's effects. The tape records only server states, but the simulation also needs saves for
// the disk and applies for the service, so these methods update a state and work out the effects from the difference.
// The state must come from timeline.edit, so that no earlier step shares it.
type stateDiffer struct {
	track    *track
	commands *commands
	budget   *budget

	highestApplied raft.Index               // across all servers so far
	snapshotTerms  map[raft.Index]raft.Term // maps a snapshot's last index to its term
}

// changeLog updates st's snapshot and log, and returns a save that makes the same change on disk.
//
// For example, suppose the log holds a, b, c, d at indexes 1 to 4, and the tape says Base 1, Keep 1, Entries c, x. The
// snapshot absorbs a, Keep covers b, and c is already there. The log becomes b, c, x, and the save contains the
// snapshot and entry x, with From set to 4.
func (d *stateDiffer) changeLog(st *state, to *tape.State) (save raft.Save) {
	base, oldBase := toIndex(to.Base), st.snapshot.Index
	if base != oldBase {
		st.moveSnapshot(base, d.snapshotTerms)
		save.Snapshot = st.snapshot
	}

	// After a restart the tape repeats the whole log, so skip entries that we already have.
	keep := min(to.Keep, len(st.log))
	added := to.Entries
	for len(added) > 0 && keep < len(st.log) && d.isSameEntry(&st.log[keep], added[0]) {
		keep++
		added = added[1:]
	}

	truncates := keep < len(st.log)
	if truncates {
		st.log = slices.Clip(st.log[:keep]) // earlier states share the array, so the next append must copy it
		d.budget.spend(keep)                // the cost of that copy
	}
	for _, e := range added {
		st.log = append(st.log, d.commands.entry(e, st.last()+1))
	}

	if truncates || len(added) > 0 || base < oldBase {
		save.From = base + raft.Index(keep) + 1
		save.Entries = slices.Clip(st.log[keep:])
	}
	return save
}

func (d *stateDiffer) isSameEntry(have *raft.Entry, e tape.Entry) bool {
	return have.Term == toTerm(e.Term) && bytes.Equal(have.Data, d.commands.entry(e, have.Index).Data)
}

// changeIndexes updates st's indexes, clamping commit and applied to the log. Call it after changeLog.
func (d *stateDiffer) changeIndexes(st *state, to *tape.State) {
	if known := to.Commit >= 0; known {
		st.commit = toIndex(to.Commit)
	}
	st.commit = min(st.commit, st.last())
	st.applied = min(st.applied, st.last())
	st.next, st.match = to.Next, to.Match

	if st.applied < st.snapshot.Index { // the service restores the snapshot
		st.applied = st.snapshot.Index
		d.highestApplied = max(d.highestApplied, st.applied)
		d.track.applies.add().Snapshot = st.snapshot
	}
}

// addApply adds an effect that applies st's unapplied entries up to the given index. It doesn't modify st.
func (d *stateDiffer) addApply(st *state, last raft.Index) {
	d.track.applies.add().Entries = slices.Clip(st.entriesBetween(st.lastAppliedOrCompacted(), last))
	d.highestApplied = max(d.highestApplied, last)
}
