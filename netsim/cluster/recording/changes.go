package recording

import (
	"bytes"
	"slices"

	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// changes derives the effects of steps. The tape has only the states of a server, but the simulation also needs
// saves for the disk, and applies for the service. The methods change a state, and derive these effects from the
// difference. Their state must come from timeline.edit, which returns a copy that only the newest step has.
type changes struct {
	track    *track
	commands *commands
	budget   *budget

	highestApplied raft.Index               // of all servers so far
	snapshotTerms  map[raft.Index]raft.Term // the term of the last entry of each snapshot
}

// changeLog updates the snapshot and the log of st, and returns the save that does the same to a disk.
//
// For example, the log has a, b, c, d at the indexes 1 to 4, and the tape has Base 1, Keep 1 and the
// Entries c, x. The snapshot takes a, Keep covers b, and c is already there. So the log becomes b, c, x,
// and the save has the snapshot, From 4, and the entry x.
func (c *changes) changeLog(st *state, to *tape.State) (save raft.Save) {
	base, oldBase := toIndex(to.Base), st.snapshot.Index
	if base != oldBase {
		st.moveSnapshot(base, c.snapshotTerms)
		save.Snapshot = st.snapshot
	}

	// After a restart, the tape repeats the whole log. Entries that the log already has are no change.
	keep := min(to.Keep, len(st.log))
	added := to.Entries
	for len(added) > 0 && keep < len(st.log) && c.isSameEntry(&st.log[keep], added[0]) {
		keep++
		added = added[1:]
	}

	truncates := keep < len(st.log)
	if truncates {
		st.log = slices.Clip(st.log[:keep]) // earlier states share the array, so the next append must copy it
		c.budget.spend(keep)                // the cost of that copy
	}
	for _, e := range added {
		st.log = append(st.log, c.commands.entry(e, st.last()+1))
	}

	if truncates || len(added) > 0 || base < oldBase {
		save.From = base + raft.Index(keep) + 1
		save.Entries = slices.Clip(st.log[keep:])
	}
	return save
}

func (c *changes) isSameEntry(have *raft.Entry, e tape.Entry) bool {
	return have.Term == toTerm(e.Term) && bytes.Equal(have.Data, c.commands.entry(e, have.Index).Data)
}

// changeIndexes follows changeLog. It keeps commit and applied within the new log.
func (c *changes) changeIndexes(st *state, to *tape.State) {
	if known := to.Commit >= 0; known {
		st.commit = toIndex(to.Commit)
	}
	st.commit = min(st.commit, st.last())
	st.applied = min(st.applied, st.last())
	st.next, st.match = to.Next, to.Match

	if st.applied < st.snapshot.Index { // the service takes over the snapshot
		st.applied = st.snapshot.Index
		c.highestApplied = max(c.highestApplied, st.applied)
		c.track.applies.add().Snapshot = st.snapshot
	}
}

// addApply adds the effect that applies the next entries of a log, up to last. It does not change st.
func (c *changes) addApply(st *state, last raft.Index) {
	c.track.applies.add().Entries = slices.Clip(st.entriesBetween(st.lastAppliedOrCompacted(), last))
	c.highestApplied = max(c.highestApplied, last)
}
