package check

import (
	"sort"

	"raftarium/raft"
)

// A [raft.ConfigOnApply] uses a configuration once it has applied the entry. For such a
// machine, these majorities replace those of members.go:
//
//   - A candidate needs the last configuration in its log if it has applied that entry, and
//     otherwise the previous one.
//   - An entry needs the last configuration before its index. The previous one suffices if
//     its majority stored the entry before the leader applied the change.
//
// An older configuration never counts, because its majorities may not overlap with the
// present ones.
//
// Not detected: a leader that commits later entries with a committed configuration that it
// has not applied yet. This is safe.

// ConfigOnApply makes the judge count majorities as a [raft.ConfigOnApply] does.
func (j *Judge) ConfigOnApply() { j.onApply = true }

// noteOldMajority updates oldMajority after a write. The first application of an entry is too
// late for this: by then, its leader may have applied the change, or crashed.
func (j *Judge) noteOldMajority() {
	for k := range j.servers {
		l := &j.servers[k]
		n := len(l.configs) - 1
		if n == 0 || max(l.leads, l.claims) != l.term || l.applied >= raft.Index(l.configs[n].index) {
			continue
		}
		from := max(l.configs[n].index, j.oldMajority)
		at := from + sort.Search(max(l.asked.len()-from, 0), func(i int) bool {
			return !l.configs[n-1].decides(j.copies(&l.asked, from+i+1))
		})
		if at > from && j.termAt(at, j.chain(&l.asked, at)) == l.term { // section 5.4.2
			j.oldMajority = at
		}
	}
}

// copies returns the set of servers whose disks hold a log up to index at.
func (j *Judge) copies(log *mirror, at int) (set uint32) {
	for k := range j.servers {
		if disk := &j.servers[k].durable; disk.len() >= at && j.chain(disk, at) == j.chain(log, at) {
			set |= 1 << k
		}
	}
	return set
}

// inForceBefore returns the position in inForce of the last configuration before index at.
func (j *Judge) inForceBefore(at int) int {
	n := len(j.inForce) - 1
	for n > 0 && j.inForce[n].index >= at {
		n--
	}
	return n
}

// committableOnApply implements committable.
func (j *Judge) committableOnApply(at int, set uint32) (*electorate, bool) {
	n := j.inForceBefore(at)
	c := &j.inForce[n]
	return c, c.decides(set) || n > 0 && at <= j.oldMajority && j.inForce[n-1].decides(set)
}

// changesOnMajority checks the configurations within a batch of entries after index known, which
// id applies first. They need another majority than the last entry of the batch.
func (j *Judge) changesOnMajority(id raft.ID, known int) {
	for _, c := range j.inForce[j.inForceBefore(known+1)+1:] {
		if c.index < j.committed.n {
			j.onMajority(id, c.index)
		}
	}
}
